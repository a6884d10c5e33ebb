package io.polarj.server.backup;

import io.polarj.platform.disk.ByteSize;
import io.polarj.server.config.BinlogKeys;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.Setting;
import io.polarj.server.config.Settings;
import io.polarj.server.config.UndoKeys;
import io.polarj.server.config.VolumeKeys;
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
          VolumeKeys.VOLUME_SIZE_MAX,
          VolumeKeys.CHUNK_SIZE,
          VolumeKeys.CHUNKSERVERS,
          VolumeKeys.DISK_SIZE,
          VolumeKeys.DISK_WAL_SIZE,
          DatabaseKeys.REDO_FILE_SIZE,
          DatabaseKeys.REDO_AGE_MAX,
          DatabaseKeys.BUFFER_POOL_SIZE,
          DatabaseKeys.REPLICA_BUFFER_POOL_SIZE);

  private SourceSettings() {}

  /** {@code volumeBytes} is the volume's current size, which may exceed its initial one. */
  public static Map<String, String> of(Settings settings, long volumeBytes) {
    Map<String, String> values = new TreeMap<>();
    // Sizes that follow this host do not suit the one that restores the backup.
    KEPT.stream()
        .filter(setting ->
            settings.isGiven(setting) || !settings.hostSizes().texts().containsKey(setting.name()))
        .forEach(setting -> values.put(setting.name(), settings.text(setting)));
    values.put(VolumeKeys.VOLUME_SIZE.name(), String.valueOf(volumeBytes));
    // A restored cluster would otherwise remove its binary log. Release 0.2 knows none of these.
    if (settings.get(BinlogKeys.BINLOG)) {
      List.of(BinlogKeys.BINLOG, BinlogKeys.BINLOG_RETENTION, BinlogKeys.BINLOG_SIZE_MAX)
          .forEach(setting -> values.put(setting.name(), settings.text(setting)));
    }
    // Likewise for its history. Release 0.3 knows none of these.
    if (!settings.get(UndoKeys.FLASHBACK_WINDOW).isZero()
        || !settings.get(UndoKeys.RECYCLE_RETENTION).isZero()) {
      List.of(UndoKeys.RECYCLE_RETENTION, UndoKeys.FLASHBACK_WINDOW, UndoKeys.FLASHBACK_SIZE_MAX)
          .forEach(setting -> values.put(setting.name(), settings.text(setting)));
    }
    return values;
  }

  /** Adds a margin for the file system's journal and partly used blocks. */
  public static long volumeBytesFor(long fileBytes) {
    return fileBytes + fileBytes / 4;
  }

  /**
   * The text of a settings file, with a larger volume if the database has outgrown the backup's.
   */
  static String file(Map<String, String> stored, long fileBytes) {

    long chunk = ByteSize.parse(stored.get(VolumeKeys.CHUNK_SIZE.name()));
    long volume =
        Math.max(
            ByteSize.parse(stored.get(VolumeKeys.VOLUME_SIZE.name())), volumeBytesFor(fileBytes));
    long disk =
        Math.max(
            ByteSize.parse(stored.get(VolumeKeys.DISK_SIZE.name())),
            volumeBytesFor(fileBytes)
                + ByteSize.parse(stored.get(VolumeKeys.DISK_WAL_SIZE.name())));
    Map<String, String> values = new TreeMap<>(stored);
    // A limit that the volume has reached would be refused, and without one it does not grow.
    values.computeIfPresent(
        VolumeKeys.VOLUME_SIZE_MAX.name(),
        (_, max) -> ByteSize.parse(max) < volume + chunk ? null : max);
    values.put(VolumeKeys.VOLUME_SIZE.name(), mebibytes(Math.ceilDiv(volume, chunk) * chunk));
    if (ByteSize.parse(stored.get(VolumeKeys.DISK_SIZE.name())) != 0) {
      values.put(VolumeKeys.DISK_SIZE.name(), mebibytes(disk));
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
