package io.polarj.bench.process;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * What the processes of one role have consumed.
 *
 * @param cpuNanos by thread name, without its numbers
 * @param switches how often a thread was given a processor
 */
@NullMarked
public record Usage(Map<String, Long> cpuNanos, long switches, long readBytes, long writtenBytes) {
  public static final Usage NONE = new Usage(Map.of(), 0, 0, 0);

  public long totalCpuNanos() {
    return cpuNanos.values().stream().mapToLong(Long::longValue).sum();
  }

  public Usage plus(Usage other) {
    return add(other, 1);
  }

  Usage minus(Usage other) {
    return add(other, -1);
  }

  private Usage add(Usage other, int sign) {
    Map<String, Long> cpu = new TreeMap<>(cpuNanos);
    other.cpuNanos.forEach((thread, nanos) -> cpu.merge(thread, sign * nanos, Long::sum));
    return new Usage(
        cpu,
        switches + sign * other.switches,
        readBytes + sign * other.readBytes,
        writtenBytes + sign * other.writtenBytes);
  }
}
