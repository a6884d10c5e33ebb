package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.repository.Repository;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.disk.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A third of the {@link StoreFaultHistory} runs are encrypted too. */
@NullMarked
class EncryptedBackupTest {
  private Mounts mounts;
  private String target;
  @AutoClose private LocalCluster cluster;

  @BeforeEach
  void create(@TempDir(factory = Mounts.InMemory.class) Path root) throws IOException {
    mounts = new Mounts(root);
    mounts.useKeys("5a".repeat(32));
    target = mounts.targets.getFirst();
    cluster = LocalCluster.create(mounts, FormatLevel.V0_3, Optional.of(target));
  }

  @Test
  void nothingIsWrittenBeforeTheUpgrade() throws IOException {
    assertThatThrownBy(cluster::archive).hasMessageContaining("upgrade finalize");
    assertThatThrownBy(cluster::register).hasMessageContaining("upgrade finalize");
    assertThatThrownBy(() -> cluster.backUp(target, false))
        .hasMessageContaining("upgrade finalize");
    assertThat(Path.of(target)).isEmptyDirectory();
    assertThat(Path.of(mounts.cold)).isEmptyDirectory();
    cluster.engine().raiseFormatLevel(FormatLevel.V0_4);
    cluster.backUp(target, false);
    cluster.archive();
    cluster.register();
  }

  @Test
  void noBlockIsNamedByItsHashOrAsInAnotherTarget() throws IOException {
    cluster.engine().raiseFormatLevel(FormatLevel.V0_4);
    cluster.backUp(target, false);
    cluster.backUp(mounts.targets.getLast(), false);
    assertThat(blocks(target))
        .filteredOn(key -> TargetFiles.kindOf(key).equals("blocks"))
        .isNotEmpty()
        .doesNotContainAnyElementsOf(blocks(mounts.targets.getLast()));
    for (String block : blocks(target)) {
      assertThat(block).doesNotContain(Repository.hash(mounts.repository(target).read(block)));
    }
  }

  @Test
  void theNextBackupReplacesDamagedBlocks() throws IOException {
    cluster.engine().raiseFormatLevel(FormatLevel.V0_4);
    String first = cluster.backUp(target, false).key();
    Files.write(Path.of(target, "last-merge"), new byte[100]);
    for (String block : blocks(target)) {
      Files.write(Path.of(target, block), new byte[100]);
    }
    assertThat(findings()).isNotEmpty().allMatch(finding -> finding.contains("is damaged"));
    Files.delete(Path.of(target, first));
    cluster.backUp(target, new BackupWriter.Options(0, true, false, false, false));
    assertThat(findings()).isEmpty();
  }

  @Test
  void anArchiveThatWasDeletedWithItsHeadIsMissedEvenWithoutTheCatalog() throws IOException {
    cluster.engine().raiseFormatLevel(FormatLevel.V0_4);
    cluster.backUp(target, false);
    cluster.archive();
    assertThat(new Inventory(mounts.repository(target)).damage()).isEmpty();
    Directories.delete(Path.of(target, "timelines"));
    Directories.delete(Path.of(target, "redo"));
    assertThat(new Inventory(mounts.repository(target)).damage())
        .anyMatch(damage -> damage.contains("timelines/"));
    Files.delete(Path.of(target, TargetFiles.CATALOG));
    Files.delete(Path.of(target, TargetFiles.CATALOG_FLAG));
    assertThat(new Inventory(mounts.repository(target)).damage()).isNotEmpty();
  }

  private List<String> blocks(String location) throws IOException {
    return mounts.open(location).list(Repository.BLOCKS);
  }

  private List<String> findings() throws IOException {
    return Verification.run(new Inventory(mounts.repository(target)), mounts.access(), _ -> {});
  }
}
