package io.polarj.logstore.sim;

import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.PageMessage.Outcome;
import io.polarj.platform.random.RandomStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Generates all redo and judges what the roles report. Every batch gets an end LSN that no other
 * has, so the batches of all writers form a tree, and the durable log must be one path in it.
 */
final class Oracle {
  static final long FIRST_LSN = 32;
  private static final int PERMANENT_PAGES = 8;
  private static final int DROPPABLE_PAGES = 4;

  /**
   * A batch and the database after it.
   *
   * @param spaceId the droppable tablespace
   * @param created a bit for each page that exists
   */
  private record Written(Batch batch, long writerEpoch, int spaceId, int created) {}

  private record Recovery(long writerEpoch, long endLsn) {}

  private final RandomStream random;
  private final Map<Long, Written> byEndLsn = new HashMap<>();
  private final NavigableMap<Long, Written> durableByEndLsn = new TreeMap<>();
  private final List<Recovery> recoveries = new ArrayList<>();
  private final NavigableMap<Long, NavigableMap<Long, Long>> hashesByPageId = new TreeMap<>();
  private int durableSpaceId = 1;
  private long durableLsn = FIRST_LSN;
  private long horizonLsn;
  private long checkedPages;

  Oracle(RandomStream random) {
    this.random = random;
    byEndLsn.put(FIRST_LSN, new Written(null, 0, 1, 0));
  }

  long durableLsn() {
    return durableLsn;
  }

  int durableBatches() {
    return durableByEndLsn.size();
  }

  long checkedPages() {
    return checkedPages;
  }

  Set<Long> pageIds() {
    return hashesByPageId.keySet();
  }

  /** A page that may exist, may have been dropped, or may not have been created yet. */
  long somePageId(RandomStream from) {
    return from.chance(0.7)
        ? ModelFormat.pageId(0, from.nextInt(PERMANENT_PAGES))
        : ModelFormat.pageId(1 + from.nextInt(durableSpaceId), from.nextInt(DROPPABLE_PAGES));
  }

  /** The LSN of the page's last change up to the given one, or 0. */
  long lastChangeLsn(long pageId, long lsn) {
    Map.Entry<Long, Long> version = version(pageId, lsn);
    return version == null ? 0 : version.getKey();
  }

  private Map.Entry<Long, Long> version(long pageId, long lsn) {
    return hashesByPageId.getOrDefault(pageId, Collections.emptyNavigableMap()).floorEntry(lsn);
  }

  /** Generates up to three groups that continue a writer's log. */
  Batch nextBatch(long writerEpoch, long startLsn, int maxBytes) {
    Written previous = byEndLsn.get(startLsn);
    int groups = 1 + random.nextInt(3);
    int bytes = random.chance(0.3) ? maxBytes : 2 * groups * ModelFormat.RECORD_BYTES;
    long endLsn = startLsn + bytes;
    while (byEndLsn.containsKey(endLsn)) {
      endLsn++;
    }
    ByteBuffer redo = ByteBuffer.allocate(bytes);
    int spaceId = previous.spaceId;
    int created = previous.created;
    for (int left = groups - 1; left >= 0; left--) {
      long groupLsn = endLsn - (long) left * ModelFormat.RECORD_BYTES;
      if (random.chance(0.03)) {
        redo.putLong(ModelFormat.DROP).putLong(groupLsn).putLong(spaceId++).putLong(0);
        created &= (1 << PERMANENT_PAGES) - 1;
        continue;
      }
      int first = random.nextInt(PERMANENT_PAGES + DROPPABLE_PAGES - 1);
      for (int page = first + random.nextInt(2); page >= first; page--) {
        boolean init = (created & 1 << page) == 0 || random.chance(0.05);
        created |= 1 << page;
        long pageId =
            page < PERMANENT_PAGES ? page : ModelFormat.pageId(spaceId, page - PERMANENT_PAGES);
        redo.putLong(init ? ModelFormat.INIT : ModelFormat.UPDATE);
        redo.putLong(groupLsn).putLong(pageId).putLong(random.nextLong());
      }
    }
    // Padding of zeros would survive a torn write on a new disk.
    Arrays.fill(
        redo.array(), Math.min(bytes, redo.position() + Long.BYTES), bytes, (byte) (endLsn | 1));
    Batch batch = new Batch(writerEpoch, startLsn, endLsn, redo.array());
    byEndLsn.put(endLsn, new Written(batch, writerEpoch, spaceId, created));
    return batch;
  }

  /** A writer or a reader has treated the log up to the LSN as durable. */
  void durable(long lsn) {
    if (!byEndLsn.containsKey(lsn)) {
      throw new Violation("L3", "LSN %d is not the end of a batch", lsn);
    }
    Deque<Written> added = new ArrayDeque<>();
    long at = lsn;
    while (at > durableLsn) {
      added.addFirst(byEndLsn.get(at));
      at = added.getFirst().batch.startLsn();
    }
    boolean onPath =
        added.isEmpty() ? at == FIRST_LSN || durableByEndLsn.containsKey(at) : at == durableLsn;
    if (!onPath) {
      throw new Violation("L1/L2", "the durable logs up to %d and %d diverge", lsn, durableLsn);
    }
    added.forEach(this::commit);
  }

  private void commit(Written written) {
    durableLsn = written.batch.endLsn();
    for (Recovery recovery : recoveries) {
      if (recovery.writerEpoch > written.writerEpoch && recovery.endLsn < durableLsn) {
        throw new Violation(
            "L2", "LSN %d became durable after %s had cut it", durableLsn, recovery);
      }
    }
    durableByEndLsn.put(durableLsn, written);
    durableSpaceId = written.spaceId;
    ByteBuffer in = ByteBuffer.wrap(written.batch.redo());
    for (int at = 0; at < in.limit() && in.getLong(at) != 0; at += ModelFormat.RECORD_BYTES) {
      if (in.getLong(at) != ModelFormat.DROP) {
        var hashes = hashesByPageId.computeIfAbsent(in.getLong(at + 16), _ -> new TreeMap<>());
        long before = in.getLong(at) == ModelFormat.INIT ? 0 : hashes.lastEntry().getValue();
        hashes.put(in.getLong(at + 8), ModelFormat.mix(before, in.getLong(at + 24)));
      }
    }
  }

  void recovered(long writerEpoch, long endLsn) {
    Map.Entry<Long, Written> next = durableByEndLsn.higherEntry(endLsn);
    if (next != null && next.getValue().writerEpoch < writerEpoch) {
      throw new Violation(
          "L1", "writer %d recovered up to %d and lost %d", writerEpoch, endLsn, next.getKey());
    }
    durable(endLsn);
    recoveries.add(new Recovery(writerEpoch, endLsn));
  }

  /** A reader at that position has received the batch. */
  void read(long positionLsn, Batch batch) {
    durable(batch.endLsn());
    Batch expected = durableByEndLsn.get(batch.endLsn()).batch;
    if (batch.startLsn() != positionLsn
        || expected.startLsn() != positionLsn
        || !Arrays.equals(batch.redo(), expected.redo())) {
      throw new Violation(
          "L3", "a reader at %d received other redo up to %d", positionLsn, batch.endLsn());
    }
  }

  void releasedVersionsBelow(long lsn) {
    horizonLsn = Math.max(horizonLsn, lsn);
  }

  void pageRead(long pageId, long atLsn, Outcome outcome, byte[] page) {
    Map.Entry<Long, Long> expected = version(pageId, atLsn);
    int spaceId = ModelFormat.INSTANCE.spaceId(pageId);
    boolean right =
        switch (outcome) {
          case FOUND ->
              expected != null
                  && expected.getKey() == ModelFormat.INSTANCE.lsn(page)
                  && expected.getValue() == ModelFormat.hash(page);
          case ABSENT -> expected == null || (spaceId != 0 && spaceId < durableSpaceId);
          case TOO_OLD -> atLsn < horizonLsn;
          case UNAVAILABLE -> true;
        };
    if (!right) {
      throw new Violation(
          outcome == Outcome.TOO_OLD ? "P2" : "P1",
          "page %x at LSN %d is wrong: %s, but its LSN and hash are %s",
          pageId,
          atLsn,
          outcome,
          expected);
    }
    checkedPages += outcome == Outcome.FOUND ? 1 : 0;
  }

  /** Whether the page's tablespace is dropped in the durable log. */
  boolean isDropped(long pageId) {
    int spaceId = ModelFormat.INSTANCE.spaceId(pageId);
    return spaceId != 0 && spaceId < durableSpaceId;
  }
}
