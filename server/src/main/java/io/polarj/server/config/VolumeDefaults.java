package io.polarj.server.config;

import java.util.Optional;

/** The defaults of the volume and its repair that depend on which other settings are given. */
final class VolumeDefaults {
  /** A failover fences every chunk, and a repair takes several steps for each. */
  private static final long MAX_CHUNKS = 2048;

  private static final int MAX_CHUNK_GIB = 100;

  private VolumeDefaults() {}

  /** The default as spelled in the file, or empty if this class has no rule for the setting. */
  static Optional<String> text(Setting<?> setting, SettingValues values) {
    if (setting == VolumeKeys.VOLUME_SIZE_MAX && values.isGiven(VolumeKeys.VOLUME_SIZE)) {
      return Optional.of("0");
    }
    if (setting == CtrlKeys.CTRL_MOVES_DISK_MAX && values.isGiven(CtrlKeys.CTRL_MOVES_MAX)) {
      return Optional.of(String.valueOf(Math.max(1, values.get(CtrlKeys.CTRL_MOVES_MAX))));
    }
    return setting == VolumeKeys.CHUNK_SIZE
        ? Optional.of(chunkGib(values) + "G")
        : Optional.empty();
  }

  private static long chunkGib(SettingValues values) {
    long gib = 1;
    while (gib < MAX_CHUNK_GIB && expectedBytes(values) > MAX_CHUNKS * (gib << 30)) {
      gib *= 10;
    }
    return gib;
  }

  /** A volume that grows is expected to reach the given limit, or to fill the given disks. */
  private static long expectedBytes(SettingValues values) {
    long limit = values.get(VolumeKeys.VOLUME_SIZE_MAX);
    long grown =
        values.isGiven(VolumeKeys.VOLUME_SIZE_MAX)
            ? limit
            : Math.min(limit, values.get(VolumeKeys.DISK_SIZE));
    return Math.max(values.get(VolumeKeys.VOLUME_SIZE), grown);
  }
}
