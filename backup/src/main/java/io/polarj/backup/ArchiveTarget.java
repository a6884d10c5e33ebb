package io.polarj.backup;

import io.polarj.backup.store.MissingTargetException;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.replay.ControlFile;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Records on the volume which target the database archives to. A primary that starts while that
 * target is not mounted can thus tell it from a new one, and does not create a second repository.
 */
final class ArchiveTarget {
  private static final ControlFile FILE = new ControlFile("/archive-target", 1);

  private ArchiveTarget() {}

  /** Claims the repository for the archiver. */
  static void claim(Repository repository, Checkpoint checkpoint, FileSystem volume)
      throws IOException {
    requirePresentIfRecorded(repository, volume);
    repository.claim(checkpoint);
    if (!isRecorded(repository, volume)) {
      FILE.write(volume, new MessageWriter().putString(id(repository)));
    }
  }

  static void requirePresentIfRecorded(Repository repository, FileSystem volume)
      throws IOException {
    if (isRecorded(repository, volume) && !repository.exists()) {
      throw new MissingTargetException(repository.location());
    }
  }

  private static boolean isRecorded(Repository repository, FileSystem volume) throws IOException {
    return FILE.read(volume).filter(in -> in.getString().equals(id(repository))).isPresent();
  }

  private static String id(Repository repository) {
    return Repository.hash(repository.location().getBytes(StandardCharsets.UTF_8));
  }
}
