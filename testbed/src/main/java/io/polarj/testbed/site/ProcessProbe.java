package io.polarj.testbed.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures a JVM and its files from outside. Not thread-safe.
 *
 * @param scratch a file for the output of the programs that measure
 */
public record ProcessProbe(ProcessHandle process, Path scratch) {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Pattern HISTOGRAM_ROW =
      Pattern.compile("(?m)^ *\\d+: +(\\d+) +(\\d+) +(\\S+)");

  /** Collects all garbage, and returns the bytes of the remaining objects by class. */
  public Map<String, Long> liveHeap() throws IOException, InterruptedException {
    return histogram(2);
  }

  /** Likewise, the numbers of objects. */
  public Map<String, Long> liveInstances() throws IOException, InterruptedException {
    return histogram(1);
  }

  private Map<String, Long> histogram(int column) throws IOException, InterruptedException {
    String output = jcmd("GC.class_histogram");
    Map<String, Long> values =
        HISTOGRAM_ROW
            .matcher(output)
            .results()
            .filter(row -> !row.group(3).contains("jdk.internal.vm.Filler"))
            .collect(
                Collectors.toMap(
                    row -> row.group(3), row -> Long.parseLong(row.group(column)), Long::sum));
    if (values.isEmpty()) {
      throw new IOException("jcmd returned no class histogram: " + output);
    }
    return values;
  }

  /** Runs a diagnostic command in the JVM, and returns its output. */
  public String jcmd(String... command) throws IOException, InterruptedException {
    String program = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    return run(
        Stream.concat(
                Stream.of(program, "-J-XX:TieredStopAtLevel=1", Long.toString(process.pid())),
                Stream.of(command))
            .toArray(String[]::new));
  }

  public long residentBytes() throws IOException {
    return number("VmRSS:\\s*(\\d+)", Files.readString(proc("status"))) << 10;
  }

  public long threads() throws IOException {
    return number("Threads:\\s*(\\d+)", Files.readString(proc("status")));
  }

  public long descriptors() throws IOException {
    try (Stream<Path> open = Files.list(proc("fd"))) {
      return open.count();
    }
  }

  /** Excludes the holes of sparse files, and the files that are deleted during the count. */
  public long allocatedBytes(Path directory) throws IOException, InterruptedException {
    return number("(?m)^(\\d+)\\t", run("du", "-sk", directory.toString())) << 10;
  }

  private Path proc(String name) {
    return Path.of("/proc", Long.toString(process.pid()), name);
  }

  private static long number(String pattern, String text) throws IOException {
    Matcher match = Pattern.compile(pattern).matcher(text);
    if (!match.find()) {
      throw new IOException("cannot find " + pattern + " in: " + text);
    }
    return Long.parseLong(match.group(1));
  }

  private String run(String... command) throws IOException, InterruptedException {
    Process program =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(scratch.toFile())
            .start();
    if (!program.waitFor(LIMIT)) {
      program.destroyForcibly();
      throw new IOException(command[0] + " did not finish within " + LIMIT.toSeconds() + " s");
    }
    return Files.readString(scratch);
  }
}
