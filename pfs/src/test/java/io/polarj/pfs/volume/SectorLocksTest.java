package io.polarj.pfs.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.volume.meta.SectorLocks;
import io.polarj.pfs.volume.meta.SectorLocks.Write;
import org.junit.jupiter.api.Test;

/** Tests which writes to a file block each other. */
final class SectorLocksTest {
  private static final int SECTOR = 4096;

  private final SectorLocks locks = new SectorLocks(SECTOR);

  @Test
  void partialWriteExcludesOtherWritesToItsSector() {
    Write part = locks.tryLock(SECTOR + 10, 20);
    assertThat(locks.tryLock(SECTOR + 500, 1)).as("another part").isNull();
    assertThat(locks.tryLock(0, 2 * SECTOR)).as("all of it").isNull();
    assertThat(locks.tryLock(SECTOR - 1, 2)).as("the end of a range").isNull();
    assertThat(locks.tryLock(2 * SECTOR - 1, 2)).as("the beginning of a range").isNull();
    assertThat(locks.tryLock(SECTOR - 1, 1)).as("a part of the sector before").isNotNull();
    assertThat(locks.tryLock(2 * SECTOR, SECTOR)).as("the sector after").isNotNull();
    part.close();
    assertThat(locks.tryLock(SECTOR + 500, 1)).isNotNull();
  }

  @Test
  void wholeSectorWritesExcludeOnlyPartialWrites() {
    Write one = locks.tryLock(0, 2 * SECTOR);
    Write other = locks.tryLock(SECTOR, 2 * SECTOR);
    assertThat(locks.tryLock(SECTOR, 1)).isNull();
    one.close();
    assertThat(locks.tryLock(SECTOR, 1)).isNull();
    other.close();
    assertThat(locks.tryLock(SECTOR, 1)).isNotNull();
  }

  @Test
  void waitersAreServedInOrder() throws Exception {
    Write small = locks.tryLock(0, 1);
    Background large = Background.start(() -> locks.lock(0, 10 * SECTOR + 1).close());
    assertThat(large.waitsIn(SectorLocks.class)).isTrue();
    assertThat(locks.tryLock(5 * SECTOR, 1)).as("the large write would starve").isNull();
    assertThat(locks.tryLock(11 * SECTOR, 1)).isNotNull();
    small.close();
    large.join();
    assertThat(locks.tryLock(5 * SECTOR, 1)).isNotNull();
  }

  @Test
  void interruptDoesNotEndTheWaitAndIsKept() throws Exception {
    Write held = locks.tryLock(0, 1);
    Background waits =
        Background.start(() -> {
          Thread.currentThread().interrupt();
          locks.lock(0, 1).close();
          assertThat(Thread.interrupted()).isTrue();
        });
    assertThat(waits.waitsIn(SectorLocks.class)).isTrue();
    held.close();
    waits.join();
  }
}
