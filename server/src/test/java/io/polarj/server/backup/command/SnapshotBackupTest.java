package io.polarj.server.backup.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.RepositoryLock;
import io.polarj.backup.store.ObjectStore;
import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.server.admin.SnapshotOwner;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which temporary snapshots a backup deletes. */
@NullMarked
class SnapshotBackupTest {
  private final Path data;
  private final Repository target;
  private final String prefix;
  @AutoClose private final SnapshotOwner owner;

  SnapshotBackupTest(@TempDir Path data) throws IOException {
    this.data = data;
    target = new Repository(BackupTargets.open(data + "/target", Settings.defaults()));
    target.writeJson(ObjectStore.MARKER, "a database");
    prefix = SnapshotBackup.labelPrefix(target);
    owner = new SnapshotOwner(data, "localhost");
  }

  @Test
  void aLocalSnapshotFollowsItsLockAndNotItsPid() throws IOException {
    try (SnapshotOwner running = new SnapshotOwner(data, "localhost")) {
      assertThat(abandoned(running.label(prefix).replaceFirst("process \\d+", "process 0"), 0))
          .isFalse();
    }
    Path ofKilled = Files.createFile(data.resolve("snapshot-0000abcd.lock"));
    assertThat(abandoned(prefix + " by process 1 on localhost (0000abcd)", 0)).isTrue();
    assertThat(ofKilled).doesNotExist();
    assertThat(abandoned("kept by process 1 on localhost (0000abcd)", 0)).isFalse();
  }

  @Test
  void anotherHostsSnapshotFollowsTheLockOfItsTarget() throws IOException {
    String by = " by process 1 on h2 (0000abcd)";
    try (RepositoryLock _ = RepositoryLock.acquire(target, "backup")) {
      assertThat(abandoned(prefix + by, 0)).isFalse();
    }
    assertThat(abandoned(prefix + by, 0)).isTrue();
    assertThat(abandoned(prefix + by, System.currentTimeMillis())).isFalse();
    assertThat(abandoned("temporary: backup to target other" + by, 0)).isFalse();
  }

  private boolean abandoned(String label, long createdMillis) throws IOException {
    return SnapshotBackup.isAbandoned(
        new SnapshotView("db", 1, label, "READY", 0, createdMillis, 0, 0, ""), owner, target);
  }
}
