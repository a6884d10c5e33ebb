package io.polarj.replication.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Fetches the primary's commit LSN for strict reads. A reader may only use a request that was first
 * sent after it arrived, which includes every later request. Several are in flight, so that a
 * reader need not wait for two round trips. A batch completes when its LSN has been applied.
 * Sans-I/O; confined to the replica's loop.
 */
final class StrictReads {
  private static final int MAX_IN_FLIGHT = 8;

  private record Answered(long commitLsn, Runnable completion) {}

  private final ReplicaPosition position;
  private final LongConsumer send;
  private final List<Answered> answered = new ArrayList<>();
  private long sequence;

  /** The batches of the requests up to {@link #sequence}, oldest first. */
  private final Queue<Runnable> inFlight = new ArrayDeque<>();

  private Supplier<Runnable> next;

  /** {@code send} transmits a request with the given sequence number, and may lose it. */
  StrictReads(ReplicaPosition position, LongConsumer send) {
    this.position = position;
    this.send = send;
  }

  /**
   * Registers the one open batch. {@code seal} runs just before its request is sent: it must close
   * the batch to further readers and return the action that releases them.
   */
  void open(Supplier<Runnable> seal) {
    next = seal;
    sendNext();
  }

  private void sendNext() {
    if (inFlight.size() < MAX_IN_FLIGHT && next != null) {
      inFlight.add(next.get());
      next = null;
      send.accept(++sequence);
    }
  }

  /** Repeats the newest request in flight, if there is one. */
  void resend() {
    if (!inFlight.isEmpty()) {
      send.accept(sequence);
    }
  }

  void onReply(long replySequence, long commitLsn) {
    long later = sequence - replySequence;
    if (later >= 0 && later < inFlight.size()) {
      // This reply is valid for earlier batches too. Their own LSN may never be reached: a
      // promoted standby lacks the last commits of its source.
      answered.replaceAll(earlier ->
          earlier.commitLsn > commitLsn ? new Answered(commitLsn, earlier.completion) : earlier);
      while (inFlight.size() > later) {
        answered.add(new Answered(commitLsn, inFlight.remove()));
      }
      sendNext();
      appliedLsnAdvanced();
    }
  }

  void appliedLsnAdvanced() {
    while (!answered.isEmpty() && answered.getFirst().commitLsn <= position.appliedLsn()) {
      answered.removeFirst().completion.run();
    }
  }
}
