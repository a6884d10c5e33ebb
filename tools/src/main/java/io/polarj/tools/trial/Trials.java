package io.polarj.tools.trial;

import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/**
 * The common options, setup and cleanup of multi-process benchmarks. By default, a benchmark uses
 * three ChunkServers and default settings.
 */
public final class Trials {
  static final int SERVERS = 3;
  static final List<String> JVM =
      List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:MaxDirectMemorySize=896m");

  @Option(
      names = "--port",
      defaultValue = "24300",
      paramLabel = "PORT",
      description = "First of the ports to use (default: ${DEFAULT-VALUE}).")
  private int port;

  @Option(
      names = "--in",
      defaultValue = ".",
      paramLabel = "DIR",
      description =
          "Parent of the temporary data directory, on the disk to measure (default: ${DEFAULT-VALUE}).")
  private Path in;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "A setting of the cluster; repeatable.")
  private Map<String, String> set = new TreeMap<>();

  /** The code that runs while the processes are up. */
  interface Body {
    void run(StorageProcesses processes, Path data) throws InterruptedException, IOException;
  }

  int run(Map<String, String> settings, Body body) throws IOException, InterruptedException {
    return run(SERVERS, settings, body);
  }

  int run(int servers, Map<String, String> settings, Body body)
      throws IOException, InterruptedException {
    if (!Files.isDirectory(in)) {
      throw new StartException("there is no directory " + in);
    }
    Path data = Files.createTempDirectory(in.toAbsolutePath(), "polarj-trial");
    Map<String, String> all = new TreeMap<>(settings);
    all.putAll(set);
    try (StorageProcesses processes = StorageProcesses.start(data, servers, port, all, JVM)) {
      body.run(processes, data);
    } finally {
      StorageProcesses.delete(data);
    }
    return 0;
  }

  /** Formats the one-minute load average, which is needed to interpret the results. */
  static String load() {
    double load =
        java.lang.management.ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    return String.format(
        "load average %.1f on %d cores", load, Runtime.getRuntime().availableProcessors());
  }
}
