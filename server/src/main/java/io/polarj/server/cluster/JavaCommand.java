package io.polarj.server.cluster;

import io.polarj.server.config.MemoryLimit;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the command line of a child JVM that runs this program. */
public final class JavaCommand {
  /**
   * The system property that names the directory of the {@code bin/class-caches} output, if any.
   */
  private static final String CACHES = "polarj.caches";

  private JavaCommand() {}

  /** The command line of a short-lived {@code polarj} command. */
  public static List<String> tool(List<String> arguments) {
    return of(List.of("-XX:+UseSerialGC"), arguments);
  }

  /** The command line of a command that runs at low priority and ends with this process. */
  static List<String> job(List<String> arguments) {
    List<String> options =
        new ArrayList<>(
            List.of(
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
                "-D" + Background.OWN_GROUP + "=true",
                "-D" + Background.ENDS_WITH_PARENT + "=true"));
    MemoryLimit.CURRENT.ifPresent(limit -> options.add("-Xmx" + limit.backupHeapMib() + "m"));
    List<String> command = new ArrayList<>(List.of("nice"));
    command.addAll(of(options, arguments));
    return command;
  }

  /** This JVM's -X and -D options. */
  static List<String> inheritedOptions() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-X") || option.startsWith("-D"))
        .toList();
  }

  /**
   * Uses this process's JDK and class path. {@code jvmOptions} precede the main class, and {@code
   * arguments} follow it.
   */
  public static List<String> of(List<String> jvmOptions, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--add-exports",
            "java.base/jdk.internal.misc=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:-UsePerfData",
            // These two save a tenth of the startup time: reflection generates no method handles,
            // and Netty creates no JFR events.
            "-Djdk.reflect.useNativeAccessorOnly=true",
            "-Dio.netty.jfr.enabled=false",
            "-Dio.netty.leakDetection.level=disabled"));
    command.addAll(classCache(arguments.contains("chunkserver") ? "chunkserver" : "up"));
    // Under test or on a small machine, a limit on the JIT compiler is meant for all roles.
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-XX:TieredStopAtLevel="))
        .forEach(command::add);
    command.addAll(networkOptions());
    command.addAll(jvmOptions);
    command.add("-cp");
    command.add(System.getProperty("java.class.path"));
    command.add("io.polarj.server.PolarJ");
    command.addAll(arguments);
    return command;
  }

  /**
   * This JVM's proxy and trust store, without which a child could not reach S3. The child inherits
   * JAVA_TOOL_OPTIONS anyway, and a password in there must not reach a command line.
   */
  private static List<String> networkOptions() {
    String inherited = System.getenv().getOrDefault("JAVA_TOOL_OPTIONS", "");
    return inheritedOptions().stream()
        .filter(option -> option.matches("(?s)-D(https?\\.|javax\\.net\\.ssl\\.).*"))
        .filter(option -> !inherited.contains(option.split("=", 2)[0] + "="))
        .toList();
  }

  /** A JVM that cannot use the cache runs without it. The log option suppresses its warning. */
  private static List<String> classCache(String name) {
    String caches = System.getProperty(CACHES, "");
    Path cache = Path.of(caches, name + ".aot");
    return caches.isEmpty() || !Files.isRegularFile(cache)
        ? List.of()
        : List.of("-D" + CACHES + "=" + caches, "-XX:AOTCache=" + cache, "-Xlog:aot*=off,cds*=off");
  }
}
