package io.polarj.logstore.node;

import io.polarj.logstore.LogSettings;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.LogProbe;
import io.polarj.platform.loop.EventLoop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/** Loads stored batches for peers and readers: recent ones from the cache, others from the ring. */
final class BatchLoader {
  /** Further loads return nothing, and their callers ask another node. */
  private static final int MAX_QUEUED = 32;

  private record Load(List<BatchIndex.Entry> entries, Consumer<List<Batch>> done) {}

  private final EventLoop loop;
  private final long nodeId;
  private final LocalLog log;
  private final Ring ring;
  private final int maxBytes;
  private final Consumer<IOException> failed;

  /** The first load is in progress. */
  private final Queue<Load> queue = new ArrayDeque<>();

  BatchLoader(
      EventLoop loop,
      long nodeId,
      LocalLog log,
      Ring ring,
      LogSettings settings,
      Consumer<IOException> failed) {
    this.loop = loop;
    this.nodeId = nodeId;
    this.log = log;
    this.ring = ring;
    this.maxBytes = Batch.HEADER_BYTES + settings.maxBatchBytes();
    this.failed = failed;
  }

  /** Loads the first batches that end after {@code fromLsn} and not after {@code toLsn}. */
  void load(long fromLsn, long toLsn, Consumer<List<Batch>> done) {
    List<BatchIndex.Entry> entries = select(fromLsn, toLsn);
    if (entries.isEmpty() || log.index().cached(entries.getFirst()) != null) {
      done.accept(entries.stream().map(log.index()::cached).toList());
    } else if (queue.size() == MAX_QUEUED) {
      done.accept(List.of());
    } else {
      queue.add(new Load(entries, done));
      if (queue.size() == 1) {
        readNext();
      }
    }
  }

  /** As many entries as fit into one message and one read. */
  private List<BatchIndex.Entry> select(long fromLsn, long toLsn) {
    List<BatchIndex.Entry> entries = new ArrayList<>();
    long bytes = 0;
    for (BatchIndex.Entry entry : log.index().after(fromLsn)) {
      bytes += entry.bytes();
      boolean fits =
          entries.isEmpty()
              || (bytes <= maxBytes && span(entries.getFirst(), entry) <= ring.maxReadBytes());
      if (entry.endLsn() > toLsn || !fits) {
        break;
      }
      entries.add(entry);
    }
    return entries;
  }

  private static long span(BatchIndex.Entry first, BatchIndex.Entry last) {
    return last.frameOffset() + last.frameBytes() - first.frameOffset();
  }

  private void readNext() {
    loop.reached(LogProbe.READ_FROM_DISK);
    Load load = queue.element();
    long offset = load.entries.getFirst().frameOffset();
    int bytes = (int) span(load.entries.getFirst(), load.entries.getLast());
    ring.read(
        offset,
        bytes,
        window -> {
          load.done.accept(
              log.isReclaimed(offset) ? List.of() : extract(load.entries, window, offset));
          queue.remove();
          if (!queue.isEmpty()) {
            readNext();
          }
        });
  }

  private List<Batch> extract(List<BatchIndex.Entry> entries, ByteBuffer window, long offset) {
    List<Batch> batches = new ArrayList<>();
    while (batches.size() < entries.size()) {
      long frameOffset = entries.get(batches.size()).frameOffset();
      Frame frame = Frame.decode(window, (int) (frameOffset - offset), nodeId, frameOffset);
      int before = batches.size();
      for (Batch batch : frame == null ? List.<Batch>of() : frame.batches()) {
        if (batches.size() < entries.size() && matches(entries.get(batches.size()), batch)) {
          batches.add(batch);
        }
      }
      if (batches.size() == before) {
        failed.accept(ring.damaged(frameOffset));
        return List.of();
      }
    }
    return batches;
  }

  private static boolean matches(BatchIndex.Entry entry, Batch batch) {
    return entry.startLsn() == batch.startLsn() && entry.epoch() == batch.epoch();
  }
}
