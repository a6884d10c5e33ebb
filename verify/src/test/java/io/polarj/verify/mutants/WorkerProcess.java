package io.polarj.verify.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.polarj.platform.disk.Directories;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.platform.launcher.Launcher;

/** Keeps a {@link Worker} of one module alive, and replaces it after it hangs or ends. */
@NullMarked
final class WorkerProcess implements TestRunner, AutoCloseable {
  private static final String ENDED = "ended";
  private static final Duration START_LIMIT = Duration.ofMinutes(10);

  private final Path module;
  private final Path mutatedClasses;
  private final Path log;
  private final Path scratch = Files.createTempDirectory("mutants");
  private final Switches switches = new Switches(scratch.resolve("switches"));
  private BlockingQueue<String> replies = new LinkedBlockingQueue<>();
  private @Nullable Process process;

  WorkerProcess(Path module, Path mutatedClasses, Path log) throws IOException {
    this.module = module;
    this.mutatedClasses = mutatedClasses;
    this.log = log;
  }

  /** Returns {@code CLASS#METHOD TAGS} for each test method of the module. */
  List<String> list() throws IOException, InterruptedException {
    List<String> lines = request("list", START_LIMIT);
    if (!lines.removeLast().equals("done")) {
      throw new IOException("cannot list the tests of " + module + "; see " + log);
    }
    return lines;
  }

  @Override
  public Result run(List<String> methods, Set<Integer> mutants, Duration limit)
      throws IOException, InterruptedException {
    Result result = attempt(methods, mutants, limit);
    if (result.passed() || process == null) {
      return result;
    }
    // An earlier mutant may have damaged a static field, and so have caused this failure.
    List<String> failed = List.of(result.failed(methods));
    if (attempt(failed, Set.of(), limit).passed()) {
      return result;
    }
    stop();
    result = attempt(methods, mutants, limit);
    stop();
    return result;
  }

  private Result attempt(List<String> methods, Set<Integer> mutants, Duration limit)
      throws IOException, InterruptedException {
    switches.enableOnly(mutants);
    long start = System.nanoTime();
    List<String> lines = request(String.join("\t", methods), limit);
    Result result =
        new Result(
            lines.getLast().equals("done") && !lines.contains("failed"),
            lines.stream()
                .filter(line -> line.startsWith("start "))
                .map(line -> line.substring("start ".length()))
                .filter(methods::contains)
                .distinct()
                .toList(),
            switches.reached(),
            Duration.ofNanos(System.nanoTime() - start));
    Files.writeString(log, result + " " + lines.getLast() + "\n", StandardOpenOption.APPEND);
    return result;
  }

  private List<String> request(String request, Duration silence)
      throws IOException, InterruptedException {
    if (process == null) {
      process = start();
    }
    process.outputWriter(UTF_8).append(request).append('\n').flush();
    List<String> lines = new ArrayList<>();
    while (true) {
      String line = replies.poll(silence.toMillis(), MILLISECONDS);
      lines.add(line == null ? ENDED : line);
      if (lines.getLast().equals(ENDED)) {
        stop();
        return lines;
      } else if (lines.getLast().equals("done")) {
        return lines;
      }
    }
  }

  /** The worker gets the options of this JVM, which are those of the tests. */
  private Process start() throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.add("-Djava.io.tmpdir=" + Files.createDirectories(scratch.resolve("t")));
    command.addAll(List.of("-cp", classPath(), Worker.class.getName()));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(module.toFile())
            .redirectError(Redirect.appendTo(log.toFile()));
    builder.environment().put(Switches.FILE, scratch.resolve("switches").toString());
    Process started = builder.start();
    BlockingQueue<String> queue = new LinkedBlockingQueue<>();
    replies = queue;
    Thread.startVirtualThread(() -> {
      try (Stream<String> lines = started.inputReader(UTF_8).lines()) {
        lines.forEach(queue::add);
      } finally {
        queue.add(ENDED);
      }
    });
    return started;
  }

  private String classPath() throws IOException {
    return String.join(
        ":",
        mutatedClasses.toString(),
        module.resolve("target/test-classes").toString(),
        module.resolve("target/classes").toString(),
        Files.readString(module.resolve("target/test-classpath")).strip(),
        locationOf(Launcher.class),
        locationOf(Worker.class));
  }

  private static String locationOf(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation().getPath();
  }

  private void stop() throws IOException {
    if (process != null) {
      Stream.concat(process.descendants(), Stream.of(process.toHandle()))
          .toList()
          .forEach(ProcessHandle::destroyForcibly);
      process.onExit().join();
      process = null;
      Directories.delete(scratch.resolve("t"));
    }
  }

  @Override
  public void close() throws IOException {
    stop();
    Directories.delete(scratch);
  }
}
