package io.polarj.server.migrate;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The key ranges whose rows have been copied, by the table's qualified name.
 *
 * <p>A row in these ranges equals the source's unless the source has changed it since the first
 * snapshot, whose position the primary stores. A later attempt therefore copies the other ranges
 * and the changed rows from its own snapshot. The changed rows only ever grow in number, so that
 * attempt can be interrupted too. Thread-safe.
 */
final class CopyProgress {
  private final Map<String, RangeSet<BigInteger>> copied = new HashMap<>();

  /** Reads the result of {@link #encode}. */
  CopyProgress(Map<String, List<List<BigInteger>>> stored) {
    stored.forEach((table, ranges) ->
        ranges.forEach(ends -> of(table).add(Range.closedOpen(ends.get(0), ends.get(1)))));
  }

  private RangeSet<BigInteger> of(String table) {
    return copied.computeIfAbsent(table, _ -> TreeRangeSet.create());
  }

  synchronized void add(SourceTable.Chunk chunk) {
    of(chunk.table().qualifiedName()).addAll(chunk.keys());
  }

  synchronized Map<String, List<List<BigInteger>>> encode() {
    return Map.copyOf(
        Maps.transformValues(
            copied,
            keys ->
                keys.asRanges().stream()
                    .map(range -> List.of(range.lowerEndpoint(), range.upperEndpoint()))
                    .toList()));
  }

  /** The keys that remain to be copied. {@code changed} is the result of {@link #changes}. */
  synchronized RangeSet<BigInteger> pending(
      SourceTable table, Map<String, RangeSet<BigInteger>> changed) {
    RangeSet<BigInteger> keys = TreeRangeSet.create(of(table.qualifiedName()).complement());
    keys.addAll(changed.getOrDefault(table.qualifiedName(), ImmutableRangeSet.of()));
    RangeSet<BigInteger> pending = keys.subRangeSet(SourceTable.ALL_KEYS);
    return table.key() == null && !pending.isEmpty()
        ? ImmutableRangeSet.of(SourceTable.ALL_KEYS)
        : pending;
  }

  /** Lets the primary find the keys that the source has changed, at least up to the position. */
  static Map<String, RangeSet<BigInteger>> changes(Client target, BinlogPosition position) {
    Map<String, RangeSet<BigInteger>> changed = new HashMap<>();
    target.scanLong(
        "MIGRATION CHANGES " + position.untilClause(),
        row ->
            changed
                .computeIfAbsent(
                    Client.name(row.getString(1)) + "." + Client.name(row.getString(2)),
                    _ -> TreeRangeSet.create())
                .add(
                    row.getString(3) == null
                        ? SourceTable.ALL_KEYS
                        : Range.closedOpen(
                            new BigInteger(row.getString(3)),
                            new BigInteger(row.getString(4)).add(BigInteger.ONE))));
    return changed;
  }
}
