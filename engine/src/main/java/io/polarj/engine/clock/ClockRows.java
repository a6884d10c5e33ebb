package io.polarj.engine.clock;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.TreeCursor;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.clock.ClockHistory;
import io.polarj.platform.clock.ClockPeriod;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The {@link ClockPeriod}s in the dictionary's tree, from format level 0.6. Extending a period does
 * not change its row's size. Big-endian. Thread-safe.
 *
 * <pre>
 * 'K' u64 first time    u8 version (1), u8 origin, u64 LSN, u64 last time, i64 offset
 * </pre>
 */
@NullMarked
public record ClockRows(BTree tree) {
  private static final byte KIND = 'K';
  private static final byte VERSION = 1;
  private static final int ROW_BYTES = 2 + 3 * Long.BYTES;

  private static byte[] key(long firstMicros) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(KIND).putLong(firstMicros).array();
  }

  /** The newest period ends at the last stored reading, although its primary may still run. */
  public ClockHistory read() {
    List<ClockPeriod> periods = new ArrayList<>();
    TreeCursor rows = tree.ascending(key(0), key(Long.MAX_VALUE));
    while (rows.next()) {
      periods.add(decode(ByteBuffer.wrap(rows.key()).getLong(1), ByteBuffer.wrap(rows.value())));
    }
    return new ClockHistory(periods);
  }

  private static ClockPeriod decode(long firstMicros, ByteBuffer in) {
    if (in.remaining() != ROW_BYTES
        || in.get() != VERSION
        || Byte.toUnsignedInt(in.get(1)) >= ClockPeriod.Origin.values().length) {
      throw new EngineException.Corruption(
          "dictionary: a row of the clock's history is damaged, or from a later release");
    }
    return new ClockPeriod(
        ClockPeriod.Origin.values()[in.get()],
        in.getLong(),
        firstMicros,
        in.getLong(),
        in.getLong());
  }

  void put(ClockPeriod period) {
    ByteBuffer out = ByteBuffer.allocate(ROW_BYTES).put(VERSION);
    out.put((byte) period.origin().ordinal()).putLong(period.lsn());
    out.putLong(period.lastMicros()).putLong(period.offsetMicros());
    tree.put(key(period.firstMicros()), out.array());
  }

  void remove(ClockPeriod period) {
    tree.modify(key(period.firstMicros()), _ -> null);
  }
}
