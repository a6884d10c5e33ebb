package io.polarj.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.backup.restore.RestoredFiles;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredDatabaseTest {
  @Test
  void anUnfinishedRestoreAndATooSmallVolumeAreRefused(@TempDir Path data) throws IOException {
    RestoredDatabase restored = new RestoredDatabase(data);
    assertThat(restored.pending()).isFalse();

    Files.createDirectory(data.resolve(RestoredFiles.PARTIAL));
    try (FileSystem files = restored.open()) {
      StoredDatabase.create(files, EngineConfig.small()).close();
    }
    assertThatThrownBy(restored::pending).hasMessageContaining("did not finish");
    assertThat(restored.describeFailure()).contains("`polarj up` refuses");

    new RestoredFiles(data).finish();
    assertThat(restored.pending()).isTrue();
    assertThatThrownBy(() -> restored.requireFits(1 << 20)).hasMessageContaining("volume.size");
  }
}
