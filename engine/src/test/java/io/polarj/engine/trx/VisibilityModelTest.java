package io.polarj.engine.trx;

import static io.polarj.engine.trx.TransactionTable.WINDOW_STEP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.polarj.engine.lock.LockOwner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables of a primary and a replica, against an oracle that keeps every end LSN. */
@Tag("slow")
final class VisibilityModelTest {
  private static final int TRANSACTIONS = 150 * WINDOW_STEP;

  private record Reader(int slot, long lsn) {}

  private final TransactionTable primary = new TransactionTable(1, List.of(), 10);
  private final TransactionTable replica = new TransactionTable(1, List.of(), 10);
  private final long[] endLsns = new long[TRANSACTIONS + 1];
  private final List<Long> active = new ArrayList<>();
  private final List<Reader> readers = new ArrayList<>();
  private long lsn = 10;
  private long durableLsn = 10;
  private long horizon = 10;
  private final Snapshots snapshots = new Snapshots(() -> durableLsn);

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2})
  void snapshotsOfAnyAgeAreAnsweredExactlyInBoundedMemory(long seed) {
    Random random = new Random(seed);
    Arrays.fill(endLsns, 1, endLsns.length, Long.MAX_VALUE);
    while (primary.nextId() < TRANSACTIONS) {
      active.add(primary.begin());
      while (active.size() > 20 + random.nextInt(20)) {
        // The first few stay active for several steps of the window.
        end(active.remove(random.nextInt(random.nextInt(1000) == 0 ? 0 : 5, active.size())));
      }
      if (random.nextInt(WINDOW_STEP) == 0) {
        durableLsn = random.nextLong(durableLsn, lsn + 1);
        replaceAReader(random);
        prune(random);
      }
    }
    readers.forEach(this::verify);
    verify(primary, horizon);
    for (int i = 0; i < 10; i++) {
      long remoteSnapshot = random.nextLong(horizon, lsn);
      assertThat(remoteSnapshot - primary.knownLsn(remoteSnapshot)).isBetween(0L, lsn / 10);
      verify(primary, remoteSnapshot);
    }
    durableLsn = lsn;
    prune(random);
    assertThat(RetainedSlots.of(primary)).isLessThan(3 * WINDOW_STEP);
    assertThat(RetainedSlots.of(replica)).isLessThan(3 * WINDOW_STEP);
    assertThat(LongStream.range(0, lsn - 6 * WINDOW_STEP).map(primary::knownLsn).distinct().count())
        .isLessThanOrEqualTo(ReadViews.MAX_SPARES + readers.size() + 3);
  }

  private void end(long id) {
    lsn += 3;
    endLsns[(int) id] = lsn;
    primary.end(id, lsn);
    replica.end(id, lsn);
  }

  /** The first reader stays until the end. */
  private void replaceAReader(Random random) {
    int slot = snapshots.acquireSlot(new LockOwner());
    readers.add(new Reader(slot, snapshots.open(slot)));
    if (readers.size() > 6) {
      Reader leaving = readers.remove(random.nextInt(1, readers.size()));
      if (random.nextInt(8) == 0) {
        verify(leaving);
      }
      snapshots.releaseSlot(leaving.slot);
    }
  }

  private void prune(Random random) {
    TransactionTable.State state = primary.state();
    assertThat(state.activeIds()).isEqualTo(active);
    replica.reconcile(state.nextId(), state.activeIds(), lsn);
    assertThat(replica.state()).isEqualTo(state);
    horizon = Math.max(horizon, random.nextLong(durableLsn / 10));
    long known = primary.knownLsn(horizon);
    primary.prune(snapshots, horizon);
    replica.prune(snapshots, Long.MAX_VALUE);
    assertThat(primary.knownLsn(horizon)).isEqualTo(known);
  }

  private void verify(Reader reader) {
    for (TransactionTable table : List.of(primary, replica)) {
      assertThat(table.knownLsn(reader.lsn)).isEqualTo(reader.lsn);
      verify(table, reader.lsn);
    }
  }

  private void verify(TransactionTable table, long asked) {
    long known = table.knownLsn(asked);
    for (int id = 0; id < endLsns.length; id++) {
      if (table.endedBy(id, asked) != (endLsns[id] <= known)) {
        fail("wrong answer at LSN %d for id %d, which ended at %d", asked, id, endLsns[id]);
      }
    }
  }
}
