package io.polarj.verify.sim;

import io.polarj.platform.disk.Directories;
import io.polarj.server.config.StartException;
import io.polarj.verify.sim.cluster.Plan;
import io.polarj.verify.sim.cluster.Simulation;
import io.polarj.verify.sim.coverage.BranchCoverage;
import io.polarj.verify.sim.os.SimOs;
import io.polarj.verify.sim.rewrite.JdkPatch;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs each seed in a new JVM, because static fields would carry one run's state into the next. The
 * JVMs share a temporary directory with the rewritten classes. Closing, or a signal, ends the JVMs
 * and deletes it. Thread-safe.
 */
@NullMarked
final class SeedJvms implements AutoCloseable {
  /** The sizes that PolarJ derives from its machine are the same everywhere. */
  private static final List<String> OPTIONS =
      List.of(
          "-Xmx2g",
          "-Xmn256m",
          "-Xms768m",
          "-Xss16m",
          "-XX:MaxDirectMemorySize=16g",
          "-XX:ActiveProcessorCount=2",
          "-XX:+UseSerialGC",
          "-XX:MetaspaceSize=256m",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:-UsePerfData",
          "-XX:ReservedCodeCacheSize=200m",
          "-XX:-OmitStackTraceInFastThrow",
          "--enable-native-access=ALL-UNNAMED",
          "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "-Duser.timezone=UTC",
          "-Duser.language=en",
          "-Duser.country=US",
          "-Djava.io.tmpdir=.",
          "-Dcom.mysql.cj.disableAbandonedConnectionCleanup=true",
          "-Dio.netty.allocator.type=unpooled",
          "-Dio.netty.jfr.enabled=false",
          "-Dio.netty.leakDetection.level=disabled");

  /** The optimizing compiler needs over a minute, and then halves the time of a round. */
  private static final int ROUNDS_FOR_OPTIMIZING = 300;

  private static final List<String> OPTIMIZING =
      List.of("-XX:FreqInlineSize=170", "-XX:InlineSmallCode=1000");
  private static final List<String> QUICK_START = List.of("-XX:TieredStopAtLevel=1");

  private static final long NEEDED_MIB = 200;

  private final Set<Process> running = new HashSet<>();
  private final Path directory;
  private final Path classes;
  private final List<String> patchOptions;
  private final @Nullable BranchCoverage coverage;
  private final List<Path> classPath = new ArrayList<>();
  private boolean closed;

  SeedJvms() throws IOException {
    this(null);
  }

  /** With {@code coverage}, each run records the branches that it takes there. */
  SeedJvms(@Nullable BranchCoverage coverage) throws IOException {
    this.coverage = coverage;
    Path temporary = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
    if (Files.getFileStore(temporary).getUsableSpace() < NEEDED_MIB << 20) {
      throw new StartException(
          "the simulation needs %d MiB in %s; free space there, or set java.io.tmpdir in POLARJ_JAVA_OPTS"
              .formatted(NEEDED_MIB, temporary));
    }
    directory = Files.createTempDirectory(temporary, "polarj-sim");
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "seed-cleanup"));
    classes = Files.createDirectories(directory.resolve("classes"));
    patchOptions = JdkPatch.write(directory.resolve("java.base"));
    if (coverage != null) {
      classPath.add(BranchCoverage.instrumentInto(directory.resolve("probed")));
    }
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      classPath.add(Path.of(entry).toAbsolutePath());
    }
  }

  /**
   * Runs a program, and passes each line of its output to {@code trace}.
   *
   * @param program has a static method like {@link Simulation#run}
   */
  Verdict run(Class<?> program, Plan plan, boolean debug, Consumer<String> trace)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    List<String> compiler = plan.rounds() < ROUNDS_FOR_OPTIMIZING ? QUICK_START : OPTIMIZING;
    Stream.of(OPTIONS, compiler, SimOs.JVM_OPTIONS, patchOptions).forEach(command::addAll);
    command.addAll(List.of("-cp", classPath(), SeedMain.class.getName(), program.getName()));
    command.addAll(List.of(plan.encode(), classes.toString(), String.valueOf(debug)));
    if (coverage != null) {
      command.add(coverage.newRecord(plan.seed()).toString());
    }
    Process jvm = start(command);
    try (BufferedReader output = jvm.inputReader()) {
      String last = "";
      for (String line; (line = output.readLine()) != null; ) {
        trace.accept(line);
        last = line.startsWith("\t") ? last : line; // Of a stack trace, the root cause counts.
      }
      int status = jvm.waitFor();
      return new Verdict(status == 0 ? last : "FAILED with exit status " + status + ": " + last);
    } finally {
      end(jvm);
    }
  }

  private synchronized Process start(List<String> command) throws IOException {
    if (closed) {
      throw new StartException("the simulation was stopped");
    }
    Path own = Files.createTempDirectory(directory, "run");
    Process jvm =
        new ProcessBuilder(command).directory(own.toFile()).redirectErrorStream(true).start();
    running.add(jvm);
    return jvm;
  }

  private synchronized void end(Process jvm) {
    jvm.destroyForcibly().onExit().join();
    running.remove(jvm);
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    List.copyOf(running).forEach(this::end);
    try {
      Directories.delete(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + directory, e);
    }
  }

  private String classPath() {
    return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }
}
