package io.polarj.testbed.site;

import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.StartException;
import io.polarj.testbed.support.Programs;
import io.polarj.testbed.support.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A {@code polarj up} or {@code polarj role} that a campaign or a benchmark runs, with the
 * processes that it starts in turn. Each start prints into a file of its own. One thread starts and
 * stops it.
 */
@NullMarked
public abstract class PolarjProcess {
  private static final Duration POLL = Duration.ofMillis(10);
  private static final Pattern READY = Pattern.compile("(?m)^ready[; ]");

  private final String name;
  private final Path directory;
  private final List<Path> outputFiles = new ArrayList<>();
  private volatile @Nullable Process process;

  PolarjProcess(String name, Path directory) {
    this.name = name;
    this.directory = directory;
  }

  public final String name() {
    return name;
  }

  final void launch(ProcessBuilder builder) throws IOException {
    if (outputFiles.isEmpty()) {
      // A frozen process would outlast Ctrl-C.
      Runtime.getRuntime().addShutdownHook(new Thread(this::kill, "kill-" + name));
    }
    outputFiles.add(directory.resolve(name + "-start-" + (outputFiles.size() + 1) + ".out"));
    process =
        builder.redirectErrorStream(true).redirectOutput(outputFiles.getLast().toFile()).start();
  }

  public final void awaitReady() {
    awaitReady(Waits.LIMIT);
  }

  public final void awaitReady(Duration limit) {
    await("become ready", limit, () -> READY.matcher(output()).find());
  }

  public final void awaitOutput(String text) {
    await("print '" + text.strip() + "'", Waits.LIMIT, () -> output().contains(text));
  }

  private void await(String action, Duration limit, BooleanSupplier done) {
    Waits.within(
        limit,
        () -> "%s does not %s; see %s".formatted(name, action, outputFiles.getLast()),
        POLL,
        () -> !isAlive() || done.getAsBoolean());
    if (!isAlive()) {
      throw new StartException(name + " has exited, and printed:\n" + output());
    }
  }

  /** What it has printed since its last start. */
  public final String output() {
    return read(outputFiles.getLast());
  }

  /** The lines that all its starts have printed. */
  public final Stream<String> allOutput() {
    return outputFiles.stream().flatMap(file -> read(file).lines());
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  final boolean isAlive() {
    return process != null && process.isAlive();
  }

  public final ProcessHandle handle() {
    return Objects.requireNonNull(process, name + " has not been started").toHandle();
  }

  /** Its running processes, the parent first. */
  public final List<ProcessHandle> processes() {
    return isAlive()
        ? Stream.concat(Stream.of(handle()), handle().descendants()).toList()
        : List.of();
  }

  /**
   * The child that runs one of these roles, such as "proxy" or "chunkserver --node 2". The roles of
   * further instances do not count.
   */
  public final ProcessHandle role(String... roles) {
    return handle()
        .children()
        .filter(child -> Stream.of(roles).anyMatch(role -> runs(child, role)))
        .findFirst()
        .orElseThrow(() -> new StartException(name + " runs no " + String.join(" or ", roles)));
  }

  private static boolean runs(ProcessHandle child, String role) {
    List<String> arguments = Programs.arguments(child);
    return Collections.indexOfSubList(arguments, List.of(("role " + role).split(" "))) >= 0
        && InstanceDirectory.at(Path.of(arguments.get(arguments.indexOf("--data") + 1))).isEmpty();
  }

  /** Stops it as a service manager would. */
  public final void stop() {
    handle().destroy();
    Waits.until(() -> name + " does not stop", () -> !isAlive());
  }

  /** Sends SIGKILL to all its processes, and waits for their end. */
  public final void kill() {
    List<ProcessHandle> running = processes();
    running.forEach(ProcessHandle::destroyForcibly);
    running.forEach(
        each -> each.onExit().orTimeout(Waits.LIMIT.toSeconds(), TimeUnit.SECONDS).join());
  }

  @Override
  public final String toString() {
    return name;
  }
}
