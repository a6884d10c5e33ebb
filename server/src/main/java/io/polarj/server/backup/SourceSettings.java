package io.polarj.server.backup;

import io.polarj.platform.disk.ByteSize;
import io.polarj.server.config.Keys;
import io.polarj.server.config.Setting;
import io.polarj.server.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings that a backup carries: sizes, retention and the binary log, but no secrets, paths or
 * addresses.
 */
public final class SourceSettings {
  private static final List<Setting<?>> KEPT =
      List.of(
          Keys.VOLUME_SIZE_MAX,
          Keys.CHUNK_SIZE,
          Keys.CHUNKSERVERS,
          Keys.DISK_SIZE,
          Keys.DISK_WAL_SIZE,
          Keys.REDO_FILE_SIZE,
          Keys.REDO_AGE_MAX,
          Keys.BUFFER_POOL_SIZE,
          Keys.REPLICA_BUFFER_POOL_SIZE);

  private SourceSettings() {}

  /** {@code volumeBytes} is the volume's current size, which may exceed its initial one. */
  public static Map<String, String> of(Settings settings, long volumeBytes) {
    Map<String, String> values = new TreeMap<>();
    KEPT.forEach(setting -> values.put(setting.name(), settings.text(setting)));
    values.put(Keys.VOLUME_SIZE.name(), String.valueOf(volumeBytes));
    // A restored cluster would otherwise remove its binary log. Release 0.2 knows none of these.
    if (settings.get(Keys.BINLOG)) {
      List.of(Keys.BINLOG, Keys.BINLOG_RETENTION, Keys.BINLOG_SIZE_MAX)
          .forEach(setting -> values.put(setting.name(), settings.text(setting)));
    }
    // Likewise for its history. Release 0.3 knows none of these.
    if (!settings.get(Keys.FLASHBACK_WINDOW).isZero()
        || !settings.get(Keys.RECYCLE_RETENTION).isZero()) {
      List.of(Keys.RECYCLE_RETENTION, Keys.FLASHBACK_WINDOW, Keys.FLASHBACK_SIZE_MAX)
          .forEach(setting -> values.put(setting.name(), settings.text(setting)));
    }
    return values;
  }

  /** Adds a margin for the file system's journal and partly used blocks. */
  static long volumeBytesFor(long fileBytes) {
    return fileBytes + fileBytes / 4;
  }

  /**
   * The text of a settings file, with a larger volume if the database has outgrown the backup's.
   */
  static String file(Map<String, String> stored, long fileBytes) {

    long chunk = ByteSize.parse(stored.get(Keys.CHUNK_SIZE.name()));
    long volume =
        Math.max(ByteSize.parse(stored.get(Keys.VOLUME_SIZE.name())), volumeBytesFor(fileBytes));
    long disk =
        Math.max(
            ByteSize.parse(stored.get(Keys.DISK_SIZE.name())),
            volumeBytesFor(fileBytes) + ByteSize.parse(stored.get(Keys.DISK_WAL_SIZE.name())));
    Map<String, String> values = new TreeMap<>(stored);
    // A limit that the volume has reached would be refused, and without one it does not grow.
    values.computeIfPresent(
        Keys.VOLUME_SIZE_MAX.name(), (_, max) -> ByteSize.parse(max) < volume + chunk ? null : max);
    values.put(Keys.VOLUME_SIZE.name(), mebibytes(Math.ceilDiv(volume, chunk) * chunk));
    if (ByteSize.parse(stored.get(Keys.DISK_SIZE.name())) != 0) {
      values.put(Keys.DISK_SIZE.name(), mebibytes(disk));
    }
    StringBuilder text =
        new StringBuilder("# Settings of the cluster that the backup was taken from.\n");
    values.forEach((name, value) -> text.append(name).append(" = ").append(value).append('\n'));
    return text.toString();
  }

  private static String mebibytes(long bytes) {
    return Math.ceilDiv(bytes, 1 << 20) + "M";
  }
}
