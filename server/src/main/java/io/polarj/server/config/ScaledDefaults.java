package io.polarj.server.config;

import io.polarj.platform.disk.ByteSize;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The sizes whose defaults follow other settings. The default in {@link Keys} is their minimum. */
final class ScaledDefaults {
  private static final long MAX_REDO_AGE = 1L << 30;
  private static final long REBUILD_SECONDS = 16_384;
  private static final long MAX_COPY_RATE = 512L << 20;
  private static final long MIN_AUTOMATIC_DISK = 24L << 30;
  private static final long MAX_WAL = 2L << 30;

  private static final Map<Setting<Long>, ToLongFunction<SettingValues>> RULES =
      Map.of(
          DatabaseKeys.COLUMN_CACHE_SIZE,
          values ->
              values.get(DatabaseKeys.BUFFER_POOL_SIZE) / (MemoryLimit.CURRENT.isPresent() ? 8 : 2),
          DatabaseKeys.REDO_AGE_MAX,
          ScaledDefaults::redoAge,
          DatabaseKeys.REDO_PENDING_MEMORY,
          values -> Math.min(values.get(DatabaseKeys.REDO_AGE_MAX), MAX_REDO_AGE) / 4 * 5,
          VolumeKeys.COPY_RATE,
          values -> Math.min(diskBytes(values) / REBUILD_SECONDS, MAX_COPY_RATE),
          VolumeKeys.DISK_WAL_SIZE,
          values -> Math.min(diskBytes(values) / 128, MAX_WAL));

  private ScaledDefaults() {}

  /** The default of any setting, spelled as in the file. */
  static String text(Setting<?> setting, SettingValues values) {
    ToLongFunction<SettingValues> rule = RULES.get(setting);
    if (rule == null) {
      return MemoryLimit.CURRENT
          .flatMap(limit -> limit.defaultText(setting))
          .orElse(setting.defaultText());
    }
    return (Math.max(ByteSize.parse(setting.defaultText()), rule.applyAsLong(values)) >> 20) + "M";
  }

  /** Log mode flushes no pages, so it gains nothing from a longer age. */
  private static long redoAge(SettingValues values) {
    if (values.get(VolumeKeys.STORAGE_MODE) == StorageMode.LOG) {
      return 0;
    }
    long space = Math.min(values.get(VolumeKeys.VOLUME_SIZE), diskBytes(values));
    return Math.min(values.get(DatabaseKeys.BUFFER_POOL_SIZE), Math.min(space / 16, MAX_REDO_AGE));
  }

  /** The size of a new disk, or its minimum if it follows the file system. */
  static long diskBytes(SettingValues values) {
    long bytes = values.get(VolumeKeys.DISK_SIZE);
    return bytes == 0 ? MIN_AUTOMATIC_DISK : bytes;
  }
}
