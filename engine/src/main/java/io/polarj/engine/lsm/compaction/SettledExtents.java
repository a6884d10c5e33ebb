package io.polarj.engine.lsm.compaction;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.Tombstone;
import io.polarj.engine.lsm.extent.Extent;
import io.polarj.engine.lsm.extent.RunCursor;
import io.polarj.engine.lsm.extent.SortedRun;
import io.polarj.engine.lsm.level.Levels;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Predicate;

/**
 * Decides which extents of L1 may move to the cold store. A record is <i>settled</i> if it is live
 * and every snapshot sees its writer. Rollback and purge change no such record. An extent moves
 * only when each of its records is settled or outdated, so they never need the store. Not
 * thread-safe.
 */
final class SettledExtents implements Predicate<Extent> {
  private final Levels levels;
  private final Predicate<byte[]> clearHeader;

  /** The record that held each extent back. Those before it cannot become unsettled again. */
  private final Map<Extent, byte[]> firstUnsettled = new WeakHashMap<>();

  /** {@code clearHeader} succeeds for the values of settled records. */
  SettledExtents(Levels levels, Predicate<byte[]> clearHeader) {
    this.levels = levels;
    this.clearHeader = clearHeader;
  }

  @Override
  public boolean test(Extent extent) {
    if (extent.info().withHeaders() == 0) {
      return true;
    }
    IndexCursor records =
        new RunCursor(
            new SortedRun(List.of(extent)), new KeyBounds(firstUnsettled.get(extent), null));
    while (records.next()) {
      byte[] value = records.value();
      if (!Tombstone.is(value)
          && !clearHeader.test(value)
          && Arrays.equals(levels.get(records.key()), value)) {
        firstUnsettled.put(extent, records.key());
        return false;
      }
    }
    return true;
  }
}
