package io.polarj.engine.logservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.logstore.page.PageStore;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.platform.disk.NoSpaceException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The power fails at a random write, on a file system that tears pages and is often full. */
class PageFilesTest {
  private static byte[] page(long version) {
    byte[] page = new byte[PageLayout.PAGE_BYTES];
    LongBuffer words = ByteBuffer.wrap(page).asLongBuffer();
    while (words.hasRemaining()) {
      words.put(version);
    }
    return page;
  }

  @Test
  void everyPageIsWholeAndAtLeastAsNewAsTheCheckpoint() throws IOException {
    for (long seed = 1; seed <= 30; seed++) {
      Random random = new Random(seed * 1_000_003);
      FaultyFileSystem disk = new FaultyFileSystem();
      PageFiles files = new PageFiles(disk, new CountingQuota(), PageStore.Checkpoint.EMPTY);
      NavigableMap<Long, Long> writes = new TreeMap<>();
      disk.failAt(disk.changes() + 1 + random.nextInt(400));
      assertThatThrownBy(() -> write(disk, files, random, writes)).isInstanceOf(IOException.class);

      PageFiles after =
          new PageFiles(
              disk.afterPowerLoss(random), new CountingQuota(), PageStore.Checkpoint.EMPTY);
      long checkpoint = after.checkpoint().lsn();
      Map<Long, Long> stored = new TreeMap<>();
      writes.headMap(checkpoint, true).forEach((version, pageId) -> stored.put(pageId, version));
      List<Long> live =
          stored.keySet().stream().filter(id -> PageId.space(id) >= checkpoint / 100).toList();
      assertThat(after.pageCount()).as("seed %d", seed).isEqualTo(live.size());
      assertThat(after.lastPageId()).isEqualTo(live.isEmpty() ? -1 : live.getLast());
      for (long pageId : Set.copyOf(writes.values())) {
        Optional<byte[]> found = after.read(pageId);
        long version = found.map(page -> ByteBuffer.wrap(page).getLong()).orElse(0L);
        assertThat(found.orElse(page(0))).as("seed %d", seed).isEqualTo(page(version));
        if (PageId.space(pageId) < checkpoint / 100) {
          assertThat(version).as("seed %d", seed).isZero();
        } else {
          assertThat(version)
              .as("seed %d", seed)
              .isGreaterThanOrEqualTo(stored.getOrDefault(pageId, 0L));
        }
        assertThat(version == 0 || after.list(pageId, Long.MAX_VALUE, 1).contains(pageId)).isTrue();
      }
    }
  }

  @Test
  void quotaRefusesOnlyNewPagesAndRegainsDroppedOnes() throws IOException {
    int maxPages = 20;
    Random random = new Random(1);
    CountingQuota quota = new CountingQuota();
    quota.limitBytes = (long) maxPages * PageLayout.PAGE_BYTES;
    Map<Long, byte[]> expected = new TreeMap<>();
    try (PageFiles files =
        new PageFiles(new FaultyFileSystem(), quota, PageStore.Checkpoint.EMPTY)) {
      for (long version = 1; version <= 1000; version++) {
        int spaceId = 20 + random.nextInt(3);
        long pageId = PageId.of(spaceId, random.nextInt(12));
        byte[] page = page(version);
        if (version % 50 == 0) {
          if (random.nextBoolean()) {
            files.discard(Set.of(spaceId));
          }
          files.checkpoint(new PageStore.Checkpoint(version, true), Set.of(spaceId));
          expected.keySet().removeIf(id -> PageId.space(id) == spaceId);
        } else if (expected.size() < maxPages || expected.containsKey(pageId)) {
          files.write(pageId, page);
          expected.put(pageId, page);
        } else {
          assertThatThrownBy(() -> files.write(pageId, page)).isInstanceOf(NoSpaceException.class);
        }
        assertThat(files.read(pageId).orElse(null)).isEqualTo(expected.get(pageId));
        assertThat(quota.usedBytes).isEqualTo((long) expected.size() * PageLayout.PAGE_BYTES);
      }
    }
  }

  /** Records the page of each version. The checkpoint at 100 * n drops tablespace n - 1. */
  private static void write(
      FaultyFileSystem disk, PageFiles files, Random random, Map<Long, Long> writes)
      throws IOException {
    disk.observe((path, _, _) -> disk.full(path.startsWith("/pages") && random.nextInt(10) == 0));
    for (long version = 1; ; version++) {
      long pageId = PageId.of((int) (version / 100) + random.nextInt(3), random.nextInt(12));
      writes.put(version, pageId);
      byte[] page = page(version);
      repeatWhileFull(disk, () -> files.write(pageId, page));
      if (version % 20 == 0) {
        PageStore.Checkpoint next = new PageStore.Checkpoint(version, true);
        Set<Integer> dropped = version % 100 == 0 ? Set.of((int) (version / 100) - 1) : Set.of();
        repeatWhileFull(disk, () -> files.checkpoint(next, dropped));
      }
    }
  }

  private static void repeatWhileFull(FaultyFileSystem disk, PageFiles.Step step)
      throws IOException {
    while (true) {
      try {
        step.run();
        return;
      } catch (PfsException e) {
        if (e.errno() != Errno.ENOSPC) {
          throw e;
        }
        disk.full(false);
      }
    }
  }
}
