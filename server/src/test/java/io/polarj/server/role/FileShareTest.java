package io.polarj.server.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.backup.store.ObjectStore;
import io.polarj.platform.disk.LocalSpace;
import io.polarj.platform.spill.MappedLongs;
import io.polarj.platform.spill.SpillFile;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.sql.audit.AuditFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real writers, beside a disk whose headroom exceeds the free space of the test's directory.
 */
@NullMarked
final class FileShareTest {
  private static final String REFUSAL = "'db' has used up its share of the file system";

  private final ClusterIdentity cluster = new ClusterIdentity(1, "127.0.0.1", 4000, 3);
  private final Path data;
  private final Path instance;
  private final SpillSpace spill;
  private final long free;

  FileShareTest(@TempDir Path data) throws IOException {
    this.data = data;
    instance = Files.createDirectories(new InstanceDirectory(data, "shop").path());
    spill = new SpillSpace(data.resolve("tmp"), Long.MAX_VALUE);
    free = Files.getFileStore(data).getUsableSpace();
    Files.createDirectories(KnownDisks.diskFile(data, 1).getParent());
    publish(2 * free);
  }

  private void publish(long bytes) {
    try (HeadroomFile file = new HeadroomFile(KnownDisks.diskFile(data, 1))) {
      file.publish(bytes);
    }
  }

  private void spillRows() {
    try (SpillFile file = spill.newFile()) {
      file.writeBytes(new byte[1 << 20]);
    }
  }

  private void spillLongs() {
    try (MappedLongs longs = spill.newLongs()) {
      longs.grow(100_000);
    }
  }

  @Test
  void writersWithoutAShareAreRefusedUntilTheLimitIsLifted() throws Throwable {
    try (ObjectStore store =
        BackupTargets.open(data.resolve("store").toString(), Settings.defaults())) {
      List<ThrowingCallable> writers =
          List.of(
              this::spillRows,
              this::spillLongs,
              () -> new AuditFiles(data.resolve("audit"), "node", 1 << 20).write(new byte[] {'\n'}),
              () -> store.put(ObjectStore.MARKER, new byte[1]),
              () ->
                  LocalSpace.claiming(data.resolve("out"), OutputStream.nullOutputStream())
                      .write(1));
      for (ThrowingCallable writer : writers) {
        try (var _ = FileShare.imposeCommonSpace(data, cluster)) {
          assertThatThrownBy(writer).hasMessageContainingAll(REFUSAL, "another file system");
        }
        writer.call();
      }
    }
    assertThat(spill.usedBytes()).isZero();
  }

  @Test
  void nodeRegainsTheShareThatItsTemporaryFilesHeld() throws IOException {
    long headroom = HeadroomFile.read(KnownDisks.diskFile(data, 1));
    try (var _ = FileShare.imposeOnNode(data, cluster)) {
      LocalSpace.claim(data, headroom * 3 / 32 - (1 << 20), LocalSpace.Use.BULK);
      for (int round = 0; round < 3; round++) {
        spillRows();
        spillLongs();
      }
      Path export = data.resolve("export");
      try (OutputStream out = LocalSpace.claiming(export, Files.newOutputStream(export))) {
        out.write(new byte[1 << 19]);
      }
      LocalSpace.delete(Files.createLink(data.resolve("second-name"), export));
      assertThatThrownBy(this::spillRows).hasMessageContainingAll(REFUSAL, "spill.directory");
      LocalSpace.delete(export);
      spillRows();
    }
  }

  @Test
  void otherFileSystemsAndPoolsWithoutInstancesHaveNoLimit() throws IOException {
    assertUnlimited(Path.of("/dev"));
    publish(0);
    assertUnlimited(data);
    publish(2 * free);
    Files.delete(instance);
    assertUnlimited(data);
  }

  private void assertUnlimited(Path directory) {
    try (var _ = FileShare.imposeCommonSpace(data, cluster)) {
      assertThatCode(() -> LocalSpace.claim(directory, free, LocalSpace.Use.BULK))
          .doesNotThrowAnyException();
    }
  }
}
