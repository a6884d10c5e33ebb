package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.Extent;
import io.polarj.backup.repository.KnownStores;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Region;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.Step;
import io.polarj.backup.restore.PageRestore;
import io.polarj.backup.restore.Restore;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.backup.restore.RestorePreview;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands on a synthetic database of {@code polarj.backup.gib}, in a process with a small
 * heap. The source returns only the page id for each MiB of a sparse file, so every block, list and
 * key of a real backup exists, but takes little time.
 */
@Tag("heavy")
@Tag("nightly")
class LargeBackupTest {
  private static final int GIB =
      Integer.getInteger("polarj.backup.gib", Boolean.getBoolean("polarj.campaign") ? 1024 : 64);
  private static final int EXTENTS = GIB << 10;
  private static final int BASE_HEAP_MIB = 32;
  private static final int HEAP_MIB_PER_TIB = 12;
  private static final int SPACE = 1000;

  @Test
  void backupVerifyPruneAndRestoreFitInASmallHeap(@TempDir Path root) throws Exception {
    Path volume = Files.createDirectory(root.resolve("volume"));
    try (FileSystem files = new LocalFileSystem(volume, false)) {
      StoredDatabase.create(files, EngineConfig.small(), FormatLevel.NEWEST).close();
    }
    Path output = root.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + (BASE_HEAP_MIB + HEAP_MIB_PER_TIB * GIB / 1024) + "m",
                "-Xmn6m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "--enable-native-access=ALL-UNNAMED",
                "-Dpolarj.backup.gib=" + GIB,
                "-cp",
                System.getProperty("java.class.path"),
                LargeBackupTest.class.getName(),
                volume.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor()).as("%s", Files.readString(output)).isZero();
      System.out.print(Files.readString(output));
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void pagesOnBothSidesOfARegionBoundaryAreRestored(
      @TempDir(factory = Mounts.InMemory.class) Path root) throws IOException {
    Mounts mounts = new Mounts(root);
    Repository repository = mounts.repository(mounts.targets.getFirst());
    long firstPageId = PageId.of(SPACE, Region.PAGES - 70);
    int count = 140;
    try (FileSystem files =
        new LocalFileSystem(Files.createDirectory(root.resolve("volume")), false)) {
      StoredDatabase.create(files, EngineConfig.small(), FormatLevel.NEWEST).close();
      byte[] template = BaseCopy.read(files, PageId.of(Tablespaces.DICTIONARY, 0), 1);
      MemorySegment page = MemorySegment.ofArray(template);
      for (long pageId = firstPageId; pageId < firstPageId + count; pageId++) {
        page.set(PageBytes.INT, PageLayout.SPACE, SPACE);
        page.set(PageBytes.INT, PageLayout.PAGE_NO, PageId.pageNo(pageId));
        PageBytes.seal(page);
        BaseCopy.write(files, pageId, template);
      }
      Manifest backup = backUp(DatabaseStorage.onVolume(files), repository);
      try (FileSystem restored =
          new LocalFileSystem(Files.createDirectory(root.resolve("restored")), false)) {
        new Restore(
                RestorePlan.of(new Inventory(repository), backup.id()),
                DatabaseStorage.onVolume(restored),
                _ -> {})
            .run();
        assertThat(BaseCopy.list(restored)).isEqualTo(BaseCopy.list(files));
        assertThat(BaseCopy.read(restored, firstPageId, count))
            .isEqualTo(BaseCopy.read(files, firstPageId, count));
      }
    }
  }

  public static void main(String[] arguments) throws IOException {
    try (FileSystem files = new LocalFileSystem(Path.of(arguments[0]), false);
        PolarFile table =
            files.open(Tablespaces.path(SPACE), Set.of(OpenMode.WRITE, OpenMode.CREATE));
        ObjectStore store = new SyntheticStore(EXTENTS)) {
      Repository repository = new Repository(store);
      StoreAccess access = new StoreAccess(Optional.empty(), _ -> store);
      table.truncate((long) EXTENTS * Extent.BYTES);
      assertThat(backUp(files, repository)).isEqualTo(EXTENTS);

      int removed = 1500;
      table.truncate((long) (EXTENTS - removed) * Extent.BYTES);
      assertThat(backUp(files, repository)).isZero();
      int removedLists = 3; // Two regions, and the contents.
      assertThat(
              new Retention(1, System.currentTimeMillis())
                  .prune(repository, access, false, true)
                  .objects())
          .isEqualTo(removed + removedLists);
      assertThat(Verification.run(new Inventory(repository), access, System.out::println))
          .isEmpty();
      assertThat(restore(repository)).isEqualTo(EXTENTS - removed);
    }
  }

  private static byte[] content(long pageId) {
    return ByteBuffer.allocate(Long.BYTES).putLong(pageId).array();
  }

  /** Returns the number of synthetic extents that were read. */
  private static int backUp(FileSystem files, Repository repository) throws IOException {
    AtomicInteger reads = new AtomicInteger();
    PageBackup.Source source =
        (pageId, count) -> {
          if (PageId.space(pageId) != SPACE) {
            return BaseCopy.read(files, pageId, count);
          }
          reads.incrementAndGet();
          return content(pageId);
        };
    backUp(SnapshotReads.from(files, source), repository);
    return reads.get();
  }

  private static Manifest backUp(DatabaseStorage storage, Repository repository)
      throws IOException {
    return new BackupWriter(
            repository,
            storage,
            KnownStores.on(storage.volume()),
            Optional.empty(),
            new BackupWriter.Options(0, true, false, false, false),
            System.out::println)
        .write(System.currentTimeMillis(), Map.of());
  }

  /** Returns the number of synthetic extents that arrived with their content. */
  private static int restore(Repository repository) throws IOException {
    Inventory inventory = new Inventory(repository);
    Manifest backup = inventory.backups().getLast();
    assertThat(new RestorePreview(RestorePlan.of(inventory, backup.id()), _ -> {}).peakBytes())
        .isGreaterThan(backup.dataBytes());
    BitSet restored = new BitSet();
    PageRestore.Sink sink =
        (pageId, pages) -> {
          if (Arrays.equals(pages, content(pageId))) {
            restored.set(PageId.pageNo(pageId) / Extent.PAGES);
          }
        };
    try (Step step = Step.ofBytes("restoring pages", 0, _ -> {})) {
      new PageRestore(repository, Contents.read(repository, backup), step).intoCopy(sink);
    }
    return restored.cardinality();
  }
}
