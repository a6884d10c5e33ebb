package io.polarj.engine.lsm.compaction;

import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.lsm.block.BloomFilter;
import io.polarj.engine.lsm.block.Keys;
import io.polarj.engine.lsm.block.Tombstone;
import io.polarj.engine.lsm.extent.Extent;
import io.polarj.engine.lsm.extent.ExtentWriter;
import io.polarj.engine.lsm.extent.RunCursor;
import io.polarj.engine.lsm.extent.SortedRun;
import io.polarj.engine.lsm.level.ManifestEntry;
import io.polarj.engine.lsm.level.MergeCursor;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Merges source runs into the next level. An extent of either level that overlaps no key of the
 * other is reused. Tombstones are dropped once nothing below may have their key.
 *
 * <p>The target's extents are replaced a few at a time, and the sources are retired last. In
 * between, a record is in both levels, which changes no result. A compaction therefore needs little
 * extra space, and can stop after any step. Used once, by one thread.
 */
final class Compaction {
  private static final int EXTENTS_PER_STEP = 8;

  /** Commits one step: new extents of the target level, and new states of existing ones. */
  @FunctionalInterface
  interface Steps {
    void commit(List<Extent> added, Map<Long, ManifestEntry.State> states);
  }

  private final CompactionPlan plan;
  private final CompactionPolicy policy;
  private final ExtentWriter writer;
  private final Steps steps;
  private final Runnable afterStep;
  private final Map<Long, ManifestEntry.State> states = new HashMap<>();
  private IndexCursor source;
  private boolean sourceEnded;

  Compaction(
      CompactionPlan plan,
      CompactionPolicy policy,
      ExtentWriter writer,
      Steps steps,
      Runnable afterStep) {
    this.afterStep = afterStep;
    this.plan = plan;
    this.policy = policy;
    this.writer = writer;
    this.steps = steps;
  }

  void run() {
    Set<Extent> reused = reusableSources();
    List<SortedRun> merged =
        plan.sources().stream()
            .map(run ->
                new SortedRun(
                    run.extents().stream().filter(extent -> !reused.contains(extent)).toList()))
            .toList();
    source = new MergeCursor(merged.stream().map(Compaction::cursor).toList(), false);
    sourceEnded = !source.next();
    List<Extent> placed =
        new SortedRun(Stream.concat(plan.target().extents().stream(), reused.stream()).toList())
            .extents();
    for (int i = 0; i < placed.size(); i++) {
      Extent extent = placed.get(i);
      copySourceBelow(extent.firstKey());
      if (needsRewrite(extent, i + 1 < placed.size() ? placed.get(i + 1).firstKey() : null)) {
        rewrite(extent);
      } else {
        writer.cut();
      }
    }
    copySourceBelow(null);
    reused.forEach(extent -> states.put(extent.id(), plan.level()));
    merged.forEach(run -> run.extents().forEach(this::retire));
    commitStep();
  }

  private Set<Extent> reusableSources() {
    Set<Extent> reusable = new HashSet<>();
    for (SortedRun run : plan.sources()) {
      for (Extent extent : run.extents()) {
        if (policy.isReusable(extent, plan.level())
            && plan.target().overlapping(extent).isEmpty()
            && plan.sources().stream()
                .allMatch(other -> other.equals(run) || other.overlapping(extent).isEmpty())) {
          reusable.add(extent);
        }
      }
    }
    return reusable;
  }

  private static IndexCursor cursor(SortedRun run) {
    return new RunCursor(run, KeyBounds.ALL);
  }

  /** A small extent absorbs the new records on either side, so that fragments do not pile up. */
  private boolean needsRewrite(Extent extent, byte[] nextExtent) {
    return sourceIsBelow(Keys.successor(extent.lastKey()))
        || (policy.isSmall(extent) && (writer.hasDraft() || sourceIsBelow(nextExtent)));
  }

  private boolean sourceIsBelow(byte[] high) {
    return !sourceEnded && Keys.below(source.key(), high);
  }

  private void rewrite(Extent extent) {
    for (IndexCursor older = cursor(new SortedRun(List.of(extent))); older.next(); ) {
      copySourceBelow(older.key());
      if (!sourceEnded && Arrays.equals(source.key(), older.key())) {
        copySourceRecord();
      } else {
        write(older);
      }
    }
    retire(extent);
    if (states.size() >= EXTENTS_PER_STEP) {
      commitStep();
    }
  }

  private void copySourceBelow(byte[] high) {
    while (sourceIsBelow(high)) {
      copySourceRecord();
    }
  }

  private void copySourceRecord() {
    write(source);
    sourceEnded = !source.next();
  }

  private void write(IndexCursor record) {
    byte[] key = record.key();
    byte[] value = record.value();
    if (!Tombstone.is(value) || plan.below().mayContain(key, BloomFilter.hash(key))) {
      writer.add(key, value);
    }
  }

  private void retire(Extent extent) {
    states.put(extent.id(), ManifestEntry.State.RETIRED_EXTENT);
  }

  private void commitStep() {
    writer.cut();
    writer.commit(added -> steps.commit(added, Map.copyOf(states)));
    states.clear();
    afterStep.run();
  }
}
