package io.polarj.server.config;

import io.polarj.platform.disk.ByteSize;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses the sizes with which a new volume could not take its first table. They are not checked
 * later, because an existing volume or disk may have grown beyond its setting.
 */
@NullMarked
public record VolumeNeeds(Settings settings) {
  /** The file system's metadata, the dictionary, undo, the reserve and a few small tables. */
  private static final long BASE_BYTES = 16 << 20;

  /** Throws {@link ConfigurationException}. */
  public void check() {
    boolean redoOnVolume = settings.get(VolumeKeys.STORAGE_MODE) != StorageMode.LOG;
    long redoBytes = redoOnVolume ? settings.get(DatabaseKeys.REDO_FILE_SIZE) : 0;
    // The file after the current one is allocated ahead.
    long needed = BASE_BYTES + 2 * Math.min(redoBytes, Long.MAX_VALUE / 4);
    String contents =
        "a new database needs %s%s"
            .formatted(
                ByteSize.format(needed),
                redoOnVolume
                    ? ", with two files of " + assignment(DatabaseKeys.REDO_FILE_SIZE)
                    : "");
    String orLower = redoOnVolume ? ", or lower redo.file.size" : "";
    if (settings.volumeBytes() < BASE_BYTES) {
      throw new ConfigurationException(
          "%s is too small for a database; raise it to at least %s"
              .formatted(assignment(VolumeKeys.VOLUME_SIZE), ByteSize.format(needed)));
    }
    long maxBytes = settings.get(VolumeKeys.VOLUME_SIZE_MAX);
    if (Math.max(settings.volumeBytes(), maxBytes - maxBytes % settings.chunkBytes()) < needed) {
      Setting<Long> limit = maxBytes == 0 ? VolumeKeys.VOLUME_SIZE : VolumeKeys.VOLUME_SIZE_MAX;
      throw new ConfigurationException(
          "%s is too small: %s. Raise %s%s"
              .formatted(assignment(limit), contents, limit.name(), orLower));
    }
    // Chunks spread over the disks, so only the first one must fit on a single disk.
    long share =
        Math.max(
            Math.min(needed, settings.chunkBytes()),
            needed / settings.chunkServers() * settings.copies());
    long walBytes = settings.get(VolumeKeys.DISK_WAL_DIRECTORY).isEmpty() ? settings.walBytes() : 0;
    if (settings.get(VolumeKeys.DISK_SIZE) != 0 && settings.diskBytes() - walBytes < share) {
      throw new ConfigurationException(
          "%s is too small: beside the log of %s, %s. Raise disk.size%s"
              .formatted(
                  assignment(VolumeKeys.DISK_SIZE),
                  assignment(VolumeKeys.DISK_WAL_SIZE),
                  contents,
                  orLower));
    }
  }

  /** The settings that shape the volume, for an error from PolarCtrl. */
  public String describe() {
    return assignment(VolumeKeys.VOLUME_SIZE) + " and " + assignment(VolumeKeys.CHUNK_SIZE);
  }

  private String assignment(Setting<?> setting) {
    return setting.name() + " = " + settings.text(setting);
  }
}
