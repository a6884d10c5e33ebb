package io.polarj.logstore.node;

import io.polarj.logstore.LogSettings;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.LogProbe;
import io.polarj.logstore.protocol.View;
import io.polarj.platform.loop.EventLoop;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A node's copy of the log, with its promise and its view. Changes take effect in memory at once
 * and reach the disk in order, one write at a time. Batches that arrive during a write share the
 * next.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Every indexed or received batch belongs to the view's history.
 *   <li>A new promise, view or skip is stored before any later frame, and the log is not {@link
 *       #isSettled settled} until then.
 *   <li>Ring space is reused only after a stored state has moved the head past it.
 * </ul>
 */
final class LocalLog {
  /**
   * The head is stored when it has advanced by this share of the ring, or when the ring is full.
   */
  private static final int HEAD_STEPS = 8;

  private final EventLoop loop;
  private final StateSlots slots;
  private final Ring ring;
  private final BatchIndex index;
  private final Inbox inbox;
  private final int maxRunBytes;
  private final Runnable written;
  private final Consumer<IOException> failed;
  private NodeState stored;
  private long promisedEpoch;
  private Optional<View> view;
  private long durableLsn;
  private long tailOffset;
  private long changes;
  private long storedChanges;
  private boolean writing;
  private boolean closed;

  /**
   * {@code written} runs after each write to the disk. After {@code failed}, nothing is written.
   */
  LocalLog(
      EventLoop loop,
      StateSlots slots,
      Ring ring,
      NodeState state,
      LogSettings settings,
      Runnable written,
      Consumer<IOException> failed) {
    this.loop = loop;
    this.slots = slots;
    this.ring = ring;
    this.stored = state;
    this.promisedEpoch = state.promisedEpoch();
    this.view = state.view();
    this.durableLsn = state.startLsn();
    this.index = new BatchIndex(state.startLsn(), settings.cacheBytes());
    this.maxRunBytes = Batch.HEADER_BYTES + settings.maxBatchBytes();
    this.inbox = new Inbox(settings.maxLeadBytes() + 2L * maxRunBytes);
    this.written = written;
    this.failed = failed;
  }

  /** Rebuilds the index from the ring. Then stores the state, whose two copies may differ. */
  void recover(Runnable done) {
    ring.scan(
        stored.headOffset(),
        this::indexFrame,
        end -> {
          if (end < stored.tailOffset()) {
            failed.accept(ring.damaged(end));
          } else if (!closed) {
            tailOffset = end;
            storeState(done);
          }
        });
  }

  private void indexFrame(Frame frame) {
    index.add(frame, view.orElseThrow().history());
    learnDurable(frame.durableLsn());
  }

  BatchIndex index() {
    return index;
  }

  long promisedEpoch() {
    return promisedEpoch;
  }

  Optional<View> view() {
    return view;
  }

  long viewEpoch() {
    return view.isPresent() ? view.get().epoch() : 0;
  }

  long epochAt(long lsn) {
    return view.isPresent() ? view.get().history().epochAt(lsn) : 0;
  }

  long durableLsn() {
    return durableLsn;
  }

  /** The end of the redo that is both durable and on this node. */
  long readableLsn() {
    return Math.min(durableLsn, index.completeLsn());
  }

  /** The start of the first batch that the node has not received. */
  long missingLsn() {
    return inbox.gapAfter(index.completeLsn());
  }

  /** Whether a restart would find the present promise, view and complete LSN. */
  boolean isSettled() {
    return storedChanges == changes;
  }

  /** Whether the frame at the offset may have been overwritten. */
  boolean isReclaimed(long frameOffset) {
    return frameOffset < stored.headOffset();
  }

  void promise(long epoch) {
    if (epoch > promisedEpoch) {
      promisedEpoch = epoch;
      changes++;
      write();
    }
  }

  /** Follows the view, unless it is known or fenced. Returns whether it was adopted. */
  boolean adopt(View next) {
    if (next.epoch() < promisedEpoch || next.epoch() <= viewEpoch()) {
      return false;
    }
    promisedEpoch = next.epoch();
    view = Optional.of(next);
    changes++;
    inbox.clear();
    if (index.truncateTo(next.history())) {
      loop.reached(LogProbe.LOG_TRUNCATED);
    }
    startAt(next.history().startLsn());
    return true;
  }

  /** The LSN must have become durable in the view's epoch or an earlier one. */
  void learnDurable(long lsn) {
    durableLsn = Math.max(durableLsn, lsn);
  }

  /** Accepts those of the batches that the log lacks and the history contains. */
  void receive(List<Batch> batches) {
    for (Batch batch : batches) {
      if (batch.startLsn() >= index.completeLsn() && epochAt(batch.startLsn()) == batch.epoch()) {
        inbox.add(batch);
      }
    }
    write();
  }

  int usedPercent() {
    return (int) (100 * (tailOffset - index.headOffset(tailOffset)) / stored.ringBytes());
  }

  /** Releases the redo that all holders have stored, as far as it is known to be durable. */
  void release(long lsn) {
    index.release(Math.min(lsn, readableLsn()));
    write();
  }

  /** Releases all redo below the start of another node's log, even if this log ends before it. */
  void startAt(long lsn) {
    learnDurable(lsn);
    if (lsn > index.completeLsn()) {
      loop.reached(LogProbe.LOG_SKIPPED);
      index.skipTo(lsn);
      inbox.removeBelow(lsn);
      changes++;
    }
    release(lsn);
  }

  void close() {
    closed = true;
  }

  private void write() {
    if (writing || closed) {
      return;
    }
    long reclaimable = index.headOffset(tailOffset) - stored.headOffset();
    if (!isSettled() || reclaimable >= stored.ringBytes() / HEAD_STEPS) {
      storeState(written);
      return;
    }
    List<Batch> batches = inbox.run(index.completeLsn(), maxRunBytes);
    if (batches.isEmpty()) {
      return;
    }
    int batchBytes = 0;
    for (Batch batch : batches) {
      batchBytes += batch.encodedBytes();
    }
    Frame frame = new Frame(tailOffset, Frame.sizeFor(batchBytes), durableLsn, batches);
    if (frame.endOffset() - stored.headOffset() <= stored.ringBytes()) {
      storeFrame(frame);
    } else if (reclaimable > 0) {
      storeState(written);
    } else {
      loop.reached(LogProbe.RING_FULL);
    }
  }

  private void storeFrame(Frame frame) {
    writing = true;
    ring.write(
        frame,
        () -> {
          tailOffset = frame.endOffset();
          indexFrame(frame);
          inbox.removeBelow(index.completeLsn());
          finishWrite(written);
        });
  }

  private void storeState(Runnable done) {
    writing = true;
    long included = changes;
    NodeState state =
        new NodeState(
            stored.nodeId(),
            stored.ringBytes(),
            stored.maxFrameBytes(),
            promisedEpoch,
            index.startLsn(),
            index.headOffset(tailOffset),
            tailOffset,
            view);
    slots.store(
        state,
        error -> {
          if (error != null) {
            failed.accept(error);
            return;
          }
          stored = state;
          storedChanges = included;
          finishWrite(done);
        });
  }

  private void finishWrite(Runnable done) {
    writing = false;
    if (!closed) {
      done.run();
      write();
    }
  }
}
