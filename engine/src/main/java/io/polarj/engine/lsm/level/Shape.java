package io.polarj.engine.lsm.level;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.BloomFilter;
import io.polarj.engine.lsm.block.ExtentInfo;
import io.polarj.engine.lsm.block.Keys;
import io.polarj.engine.lsm.block.Tombstone;
import io.polarj.engine.lsm.cold.ColdObjects;
import io.polarj.engine.lsm.extent.Extent;
import io.polarj.engine.lsm.extent.RunCursor;
import io.polarj.engine.lsm.extent.SortedRun;
import io.polarj.engine.lsm.extent.TreeLocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The memtables and extents of a tree at one moment. For each key the newest source decides: the
 * active memtable, a frozen one, the runs of L0, L1 and then L2. Immutable, but the active memtable
 * changes until the next switch.
 */
public final class Shape {
  private static final int MAX_COUNTED = 64;

  private final ManifestContent content;
  private final List<Memtable> memtables = new ArrayList<>();

  private final List<SortedRun> level0;
  private final SortedRun level1;
  private final SortedRun level2;
  private final List<SortedRun> runs;
  private final List<ManifestEntry> retired = new ArrayList<>();
  private final TombstoneRanges tombstoneRanges;

  /** Decodes only the entries that differ from {@code previous}, which may be null. */
  public Shape(TreeLocation tree, ManifestContent content, Shape previous) {
    this.content = content;
    ShapeDelta delta =
        new ShapeDelta(tree, previous == null ? ManifestContent.EMPTY : previous.content, content);
    if (previous != null) {
      previous.memtables.stream()
          .filter(memtable -> delta.keeps(memtable.id()))
          .forEach(memtables::add);
      previous.retired.stream().filter(entry -> delta.keeps(entry.id())).forEach(retired::add);
    }
    delta
        .entering(state -> state == ManifestEntry.State.MEMTABLE)
        .forEach(entry -> memtables.add(new Memtable(tree, entry.id(), entry.pageNos()[0])));
    if (memtables.isEmpty()) {
      throw tree.corrupt("the manifest lists no memtable");
    }
    memtables.sort(Comparator.comparingLong(Memtable::id).reversed());
    delta.entering(ManifestEntry.State::isRetired).forEach(retired::add);
    level0 = delta.applyToLevel0(previous == null ? List.of() : previous.level0);
    level1 =
        delta.applyTo(
            ManifestEntry.State.LEVEL_1, previous == null ? SortedRun.EMPTY : previous.level1);
    level2 =
        delta.applyTo(
            ManifestEntry.State.LEVEL_2, previous == null ? SortedRun.EMPTY : previous.level2);
    runs =
        Stream.concat(level0.stream(), Stream.of(level1, level2))
            .filter(run -> !run.isEmpty())
            .toList();
    tombstoneRanges = inheritTombstoneRanges(tree, previous);
  }

  /** They survive compactions, which do not change the live records of the older sources. */
  private TombstoneRanges inheritTombstoneRanges(TreeLocation tree, Shape previous) {
    if (previous != null) {
      if (previous.active() == active()
          && previous.content.totals().flushedBytes() == content.totals().flushedBytes()
          && !previous.tombstoneRanges.isClosed()) {
        return previous.tombstoneRanges;
      }
      previous.tombstoneRanges.close();
    }
    return new TombstoneRanges(tree.watches());
  }

  public ManifestContent manifest() {
    return content;
  }

  public TombstoneRanges tombstoneRanges() {
    return tombstoneRanges;
  }

  public Memtable active() {
    return memtables.getFirst();
  }

  /** Newest first. */
  public List<Memtable> memtables() {
    return memtables;
  }

  /** Newest first. */
  public List<SortedRun> level0() {
    return level0;
  }

  public SortedRun level1() {
    return level1;
  }

  public SortedRun level2() {
    return level2;
  }

  /** The runs of all levels that have extents, newest first. */
  public List<SortedRun> runs() {
    return runs;
  }

  public List<ManifestEntry> retired() {
    return retired;
  }

  /** The names of the objects that have the blocks of live extents. */
  public List<String> coldObjects() {
    return level2.extents().stream()
        .map(Extent::info)
        .filter(ExtentInfo::isCold)
        .map(info -> ColdObjects.name(info.object()))
        .toList();
  }

  /** The highest key of any record or tombstone, or null. Reads no block. */
  public byte[] highestKey() {
    Stream<byte[]> ofMemtables = memtables.stream().map(memtable -> memtable.tree().highestKey());
    Stream<byte[]> ofRuns = runs.stream().map(run -> run.extents().getLast().lastKey());
    return Stream.concat(ofMemtables, ofRuns)
        .filter(Objects::nonNull)
        .max(Keys::compare)
        .orElse(null);
  }

  /** The size of the live memtables and extents. */
  public long storedBytes() {
    return memtableBytes() + runs.stream().mapToLong(SortedRun::bytes).sum();
  }

  /** Estimated from a few leaves, because only the primary counts. */
  public long memtableBytes() {
    return memtables.stream().mapToLong(Memtable::sampledBytes).sum();
  }

  /** The key's value, or null if it is absent. */
  public byte[] get(byte[] key, int valueBytes) {
    byte[] value = newest(key, runs, valueBytes);
    return value == null || Tombstone.is(value) ? null : value;
  }

  /** Whether {@link #get} would read a cold block. */
  public boolean needsColdStore(byte[] key) {
    return level2.hasColdExtents()
        && level2.mayContain(key, BloomFilter.hash(key))
        && newest(key, warmRuns(), Levels.KEYS_ONLY) == null;
  }

  /** The runs that are on the volume. */
  private List<SortedRun> warmRuns() {
    return level2.hasColdExtents() ? runs.subList(0, runs.size() - 1) : runs;
  }

  /**
   * A range that includes the keys from {@code first} to {@code last} and the gaps on both sides.
   * It reads no cold block, so its ends may be up to a block too far out. A null {@code last} is
   * the end of the index.
   */
  public KeyBounds withGaps(byte[] first, byte[] last) {
    byte[] below = liveKeyBelow(first);
    return new KeyBounds(
        below == null ? null : Keys.successor(below),
        last == null ? null : Keys.higherHigh(liveKeyFrom(last), Keys.successor(last)));
  }

  private byte[] liveKeyBelow(byte[] key) {
    byte[] indexed = level2.indexedKeyBelow(key);
    while (indexed != null && hasWarmTombstone(indexed)) {
      indexed = level2.indexedKeyBelow(indexed);
    }
    return firstWarmKey(new KeyBounds(indexed, key), /* reverse= */ true).orElse(indexed);
  }

  private byte[] liveKeyFrom(byte[] key) {
    byte[] indexed = level2.indexedKeyFrom(key);
    while (indexed != null && hasWarmTombstone(indexed)) {
      indexed = level2.indexedKeyFrom(Keys.successor(indexed));
    }
    return firstWarmKey(new KeyBounds(key, indexed), /* reverse= */ false).orElse(indexed);
  }

  private boolean hasWarmTombstone(byte[] key) {
    byte[] value = newest(key, warmRuns(), Levels.KEYS_ONLY);
    return value != null && Tombstone.is(value);
  }

  private Optional<byte[]> firstWarmKey(KeyBounds bounds, boolean reverse) {
    for (IndexCursor records = scan(warmRuns(), bounds, reverse, Levels.KEYS_ONLY);
        records.next(); ) {
      if (!Tombstone.is(records.value())) {
        return Optional.of(records.key());
      }
    }
    return Optional.empty();
  }

  /** The key's value or tombstone in the memtables and those runs, or null. */
  private byte[] newest(byte[] key, List<SortedRun> searched, int valueBytes) {
    byte[] value = null;
    for (int i = 0; value == null && i < memtables.size(); i++) {
      value = memtables.get(i).tree().getPrefix(key, valueBytes);
    }
    int hash = value == null ? BloomFilter.hash(key) : 0;
    for (int i = 0; value == null && i < searched.size(); i++) {
      value = searched.get(i).get(key, hash, valueBytes);
    }
    return value;
  }

  /** Whether a source other than the active memtable may have a record of the key. */
  boolean olderSourceMayContain(byte[] key) {
    int hash = BloomFilter.hash(key);
    return memtables.stream().skip(1).anyMatch(frozen -> frozen.tree().get(key) != null)
        || runs.stream().anyMatch(run -> run.mayContain(key, hash));
  }

  /** The newest record of each key in the range, tombstones included. */
  IndexCursor scan(KeyBounds bounds, boolean reverse, int valueBytes) {
    return scan(runs, bounds, reverse, valueBytes);
  }

  private IndexCursor scan(
      List<SortedRun> searched, KeyBounds bounds, boolean reverse, int valueBytes) {
    List<IndexCursor> sources = new ArrayList<>(memtables.size() + searched.size());
    memtables.forEach(
        memtable -> sources.add(memtable.tree().scanPrefixes(bounds, reverse, valueBytes)));
    searched.forEach(run -> sources.add(new RunCursor(run, bounds, reverse, valueBytes)));
    return new MergeCursor(sources, reverse);
  }

  /**
   * The number of live records in a range. It is exact for a few records, as in a B+tree, but never
   * reads the cold store.
   */
  public long estimate(byte[] low, byte[] high) {
    long rough = roughEstimate(low, high);
    if (rough > MAX_COUNTED || level2.hasColdExtents()) {
      return rough;
    }
    long live = 0;
    IndexCursor cursor = scan(new KeyBounds(low, high), false, Levels.KEYS_ONLY);
    for (int passed = 0; cursor.next(); passed++) {
      if (passed > MAX_COUNTED) {
        return Math.max(live, rough);
      }
      live += Tombstone.is(cursor.value()) ? 0 : 1;
    }
    return live;
  }

  /** A tombstone is no record and probably hides one. A key in several sources counts in each. */
  private long roughEstimate(byte[] low, byte[] high) {
    double records = 0;
    for (Memtable memtable : memtables) {
      records += memtable.tree().estimate(low, high);
    }
    for (SortedRun run : runs) {
      records += run.count(low, high) * (1 - 2.0 * run.tombstones() / run.records());
    }
    return Math.max(0, Math.round(records));
  }
}
