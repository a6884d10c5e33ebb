package io.polarj.backup;

import io.polarj.backup.repository.BlockWriter;
import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import java.io.IOException;
import java.util.Optional;

/** The newest readable backup in a repository, whose blocks the next one reuses. */
record PreviousBackup(Manifest manifest, Contents contents) {
  static Optional<PreviousBackup> find(BlockWriter blocks) throws IOException {
    Repository repository = blocks.repository();
    for (String key : Manifest.keys(repository).reversed()) {
      try {
        Manifest manifest = repository.readJson(key, Manifest.class);
        return Optional.of(new PreviousBackup(manifest, Contents.read(repository, manifest)));
      } catch (DamagedObjectException e) {
        blocks.warn(e);
      }
    }
    return Optional.empty();
  }
}
