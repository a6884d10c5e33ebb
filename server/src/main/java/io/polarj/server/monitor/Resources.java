package io.polarj.server.monitor;

import io.polarj.pfs.file.SpaceStat;
import io.polarj.pfs.volume.PfsVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a node's process and its volume use, named like status variables. */
public final class Resources {
  public static final String CPU_MICROS = "Polarj_process_cpu_micros";
  public static final String RESIDENT_BYTES = "Polarj_process_resident_bytes";
  public static final String VOLUME_BYTES = "Polarj_volume_bytes";
  public static final String VOLUME_USED_BYTES = "Polarj_volume_used_bytes";
  private static final String SHORT_CIRCUIT_READS = "Polarj_short_circuit_reads";

  private static final Logger LOG = LoggerFactory.getLogger(Resources.class);
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

  private Resources() {}

  /** Only the volume's writer reports the volume. */
  static Map<String, Long> read(Optional<PfsVolume> volume) throws IOException {
    Map<String, Long> values = new HashMap<>();
    ProcessHandle.current()
        .info()
        .totalCpuDuration()
        .ifPresent(time -> values.put(CPU_MICROS, TimeUnit.MICROSECONDS.convert(time)));
    Matcher resident = RESIDENT.matcher(Files.readString(Path.of("/proc/self/status")));
    if (resident.find()) {
      values.put(RESIDENT_BYTES, Long.parseLong(resident.group(1)) << 10);
    }
    try {
      if (volume.isPresent()) {
        values.put(SHORT_CIRCUIT_READS, volume.get().shortCircuitReads());
        SpaceStat space = volume.get().space();
        values.put(VOLUME_BYTES, space.totalBytes());
        values.put(VOLUME_USED_BYTES, space.totalBytes() - space.freeBytes());
      }
    } catch (IOException e) {
      LOG.debug("the volume's usage is unknown; its writer is stepping down", e);
    }
    return values;
  }
}
