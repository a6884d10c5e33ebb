package io.polarj.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The time of all processors, and the requests of all disks. The kernel counts requests only by
 * device, and not by process.
 *
 * @param idleTicks including the waits for I/O
 * @param stolenTicks the time in which the hypervisor ran something else
 */
@NullMarked
public record MachineUsage(
    long busyTicks, long idleTicks, long stolenTicks, long reads, long writes, long flushes) {
  public static final MachineUsage NONE = new MachineUsage(0, 0, 0, 0, 0, 0);

  /** Reads the counts since boot. */
  public static MachineUsage read() throws IOException {
    // A partition, or a volume on top of a disk, has no device, and would repeat the disk's counts.
    return parse(
        Files.readAllLines(Path.of("/proc/stat")).getFirst(),
        Files.readAllLines(Path.of("/proc/diskstats")),
        name -> Files.exists(Path.of("/sys/block", name, "device")));
  }

  static MachineUsage parse(String cpuLine, List<String> diskLines, Predicate<String> isDisk) {
    long[] cpu = Stream.of(cpuLine.split(" +")).skip(1).mapToLong(Long::parseLong).toArray();
    List<String[]> disks =
        diskLines.stream()
            .map(line -> line.strip().split(" +"))
            .filter(fields -> isDisk.test(fields[2]))
            .toList();
    return new MachineUsage(
        cpu[0] + cpu[1] + cpu[2] + cpu[5] + cpu[6],
        cpu[3] + cpu[4],
        cpu[7],
        sum(disks, 3),
        sum(disks, 7),
        sum(disks, 18));
  }

  /** Kernels before 5.5 have no column for flushes. */
  private static long sum(List<String[]> disks, int column) {
    return disks.stream()
        .filter(fields -> column < fields.length)
        .mapToLong(fields -> Long.parseLong(fields[column]))
        .sum();
  }

  public long ticks() {
    return busyTicks + idleTicks + stolenTicks;
  }

  MachineUsage plus(MachineUsage other) {
    return add(other, 1);
  }

  public MachineUsage minus(MachineUsage other) {
    return add(other, -1);
  }

  private MachineUsage add(MachineUsage other, int sign) {
    return new MachineUsage(
        busyTicks + sign * other.busyTicks,
        idleTicks + sign * other.idleTicks,
        stolenTicks + sign * other.stolenTicks,
        reads + sign * other.reads,
        writes + sign * other.writes,
        flushes + sign * other.flushes);
  }
}
