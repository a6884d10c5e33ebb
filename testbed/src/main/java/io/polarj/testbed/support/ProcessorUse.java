package io.polarj.testbed.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The machine's processor time so far, in clock ticks. It shows whether a pause was spent waiting
 * for other programs, or with processors to spare.
 *
 * @param own the time of this program's processes, and of their ended children
 */
@NullMarked
public record ProcessorUse(long total, long idle, long own) {
  private static final long SANDBOX_PID = 2;

  /** Percentages of all processors. */
  public record Shares(long own, long other, long idle) {
    @Override
    public String toString() {
      return "CPU %d%% campaign, %d%% other, %d%% idle".formatted(own, other, idle);
    }
  }

  public static ProcessorUse now() {
    // user, nice, system, idle, iowait, irq, softirq, steal
    long[] machine = numbers(machineLine(), 1, 8);
    return new ProcessorUse(
        Arrays.stream(machine).sum(),
        machine[3] + machine[4],
        ownProcesses().mapToLong(ProcessorUse::ticks).sum());
  }

  /**
   * A sandbox is a PID namespace whose first process starts only this one. That process also adopts
   * the roles of a killed supervisor.
   */
  private static Stream<ProcessHandle> ownProcesses() {
    ProcessHandle self = ProcessHandle.current();
    return self.pid() == SANDBOX_PID
        ? ProcessHandle.allProcesses()
        : Stream.concat(Stream.of(self), self.descendants());
  }

  /** The one-minute load average, which is needed to interpret a result. */
  public static String loadAverage() {
    return "load average %.1f on %d cores"
        .formatted(
            ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
            Runtime.getRuntime().availableProcessors());
  }

  private static String machineLine() {
    try {
      return Files.readAllLines(Path.of("/proc/stat")).getFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long ticks(ProcessHandle process) {
    try {
      String line = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
      // utime, stime, cutime, cstime
      return Arrays.stream(numbers(line.substring(line.lastIndexOf(')')), 12, 4)).sum();
    } catch (IOException _) {
      return 0; // It has ended.
    }
  }

  private static long[] numbers(String line, int first, int count) {
    return Stream.of(line.split(" +"))
        .skip(first)
        .limit(count)
        .mapToLong(Long::parseLong)
        .toArray();
  }

  /** The shares of the time between an earlier sample and this one. */
  public Shares since(ProcessorUse before) {
    long elapsed = Math.max(1, total - before.total);
    long idlePercent = 100 * (idle - before.idle) / elapsed;
    long ownPercent = Math.clamp(100 * (own - before.own) / elapsed, 0, 100 - idlePercent);
    return new Shares(ownPercent, 100 - ownPercent - idlePercent, idlePercent);
  }
}
