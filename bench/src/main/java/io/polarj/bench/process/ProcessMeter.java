package io.polarj.bench.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Measures one process from the moment of its creation. The kernel forgets a thread that ends, so
 * such a thread keeps the counts of its last {@link #sample}, and the rest of its CPU time appears
 * under {@link #ENDED_THREADS}. Not thread-safe.
 */
@NullMarked
public final class ProcessMeter {
  static final String ENDED_THREADS = "ended threads";

  /** USER_HZ is 100 on all supported architectures. */
  private static final long NANOS_PER_TICK = 10_000_000;

  private static final int NAME_LENGTH = 15;

  private static final Pattern NUMBERS = Pattern.compile("[-#_ ]*(?<![A-Z])\\d+|[-#_ ]+$");

  private final Path directory;
  private final Map<Path, Usage> threads = new HashMap<>();
  private final Usage origin;
  private final Map<Path, Usage> threadOrigins;

  public ProcessMeter(long pid) throws IOException {
    this(Path.of("/proc", Long.toString(pid)));
  }

  ProcessMeter(Path directory) throws IOException {
    this.directory = directory;
    origin = total();
    threadOrigins = Map.copyOf(threads);
  }

  /** A PolarJ process's command or role, and the name of any other program. */
  public String role() throws IOException {
    List<String> words = List.of(read(directory.resolve("cmdline")).split("\0"));
    int main = words.indexOf("io.polarj.server.PolarJ");
    if (main < 0) {
      return read(directory.resolve("comm")).strip();
    }
    return words.get(main + (words.get(main + 1).equals("role") ? 2 : 1));
  }

  /** The name under which a thread is counted: as the kernel truncates it, and without numbers. */
  public static String threadName(String name) {
    return NUMBERS
        .matcher(name.substring(0, Math.min(name.length(), NAME_LENGTH)).strip())
        .replaceAll("");
  }

  public void sample() throws IOException {
    try (DirectoryStream<Path> tasks = Files.newDirectoryStream(directory.resolve("task"))) {
      for (Path task : tasks) {
        try {
          String name = threadName(read(task.resolve("comm")));
          String[] counts = read(task.resolve("schedstat")).strip().split(" ", -1);
          threads.put(
              task,
              new Usage(Map.of(name, Long.parseLong(counts[0])), Long.parseLong(counts[2]), 0, 0));
        } catch (IOException e) {
          if (Files.exists(task)) {
            throw e;
          }
        }
      }
    }
  }

  public Usage usage() throws IOException {
    return total().minus(origin);
  }

  /** For each name, the most CPU time of any one thread, as of the last sample. */
  public Map<String, Long> busiestThreads() {
    Map<String, Long> busiest = new HashMap<>();
    threads.forEach((task, now) ->
        now.minus(threadOrigins.getOrDefault(task, Usage.NONE))
            .cpuNanos()
            .forEach((name, nanos) -> busiest.merge(name, nanos, Math::max)));
    return busiest;
  }

  private Usage total() throws IOException {
    sample();
    Usage seen = threads.values().stream().reduce(Usage.NONE, Usage::plus);
    String stat = read(directory.resolve("stat"));
    String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    long cpuNanos =
        (Long.parseLong(afterName[11]) + Long.parseLong(afterName[12])) * NANOS_PER_TICK;
    List<String> io = List.of(read(directory.resolve("io")).split("\\s+"));
    return seen.plus(
        new Usage(
            Map.of(ENDED_THREADS, cpuNanos - seen.totalCpuNanos()),
            0,
            Long.parseLong(io.get(io.indexOf("read_bytes:") + 1)),
            Long.parseLong(io.get(io.indexOf("write_bytes:") + 1))));
  }

  /** The kernel truncates names, possibly within a character. */
  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }
}
