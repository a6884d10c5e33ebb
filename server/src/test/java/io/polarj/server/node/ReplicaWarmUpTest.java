package io.polarj.server.node;

import static io.polarj.server.node.ReplicaWarmUp.REDO_BEFORE_START_BYTES;
import static io.polarj.server.node.ReplicaWarmUp.TRANSACTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.disk.LocalSpace;
import io.polarj.platform.disk.NoSpaceException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("slow")
final class ReplicaWarmUpTest {
  /** Limits the files of one directory. */
  private record Quota(Path limited, AtomicLong free) implements LocalSpace.Limit {
    @Override
    public void claim(Path directory, long bytes, LocalSpace.Use use) throws NoSpaceException {
      if (directory.equals(limited) && free.addAndGet(-bytes) < 0) {
        free.addAndGet(bytes);
        throw new NoSpaceException("the quota is used up");
      }
    }

    @Override
    public void release(Path directory, long bytes) {
      if (directory.equals(limited)) {
        free.addAndGet(bytes);
      }
    }
  }

  /** The first wait is for redo, and each later one precedes a transaction. */
  private static int runBesideWriters(Path data, int waitsUntilPromotion) {
    AtomicInteger waits = new AtomicInteger();
    return new ReplicaWarmUp(
            data.resolve("scratch"),
            () -> OptionalLong.of(waits.get() * REDO_BEFORE_START_BYTES),
            _ -> waits.incrementAndGet() <= waitsUntilPromotion)
        .run();
  }

  @Test
  void warmUpEndsByItselfAndReleasesItsSpace(@TempDir Path data) {
    Quota quota = new Quota(data, new AtomicLong(1 << 30));
    try (LocalSpace.Registration _ = LocalSpace.impose(quota)) {
      assertThat(runBesideWriters(data, 2 * TRANSACTIONS)).isEqualTo(TRANSACTIONS);
    }
    assertThat(quota.free()).hasValue(1 << 30);
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void promotionEndsTheWarmUp(@TempDir Path data) {
    assertThat(runBesideWriters(data, 1 + 3)).isEqualTo(3);
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void warmUpIsSkippedWhenSpaceIsLow(@TempDir Path data) {
    try (LocalSpace.Registration _ = LocalSpace.impose(new Quota(data, new AtomicLong(1 << 20)))) {
      assertThat(runBesideWriters(data, 1 + 3)).isZero();
    }
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void redoFromBeforeTheReplicaServedStartsNoWarmUp(@TempDir Path data) {
    long first = 10 * REDO_BEFORE_START_BYTES;
    Iterator<OptionalLong> lsns =
        List.of(
                OptionalLong.empty(),
                OptionalLong.of(first),
                OptionalLong.empty(),
                OptionalLong.of(first + REDO_BEFORE_START_BYTES - 1),
                OptionalLong.empty())
            .iterator();

    assertThat(new ReplicaWarmUp(data.resolve("scratch"), lsns::next, _ -> lsns.hasNext()).run())
        .isZero();
    assertThat(lsns).isExhausted();
  }
}
