package io.polarj.logstore.node;

import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.LogMessage.Hold;
import io.polarj.logstore.protocol.LogMessage.Read;
import io.polarj.logstore.protocol.LogMessage.ReadReply;
import io.polarj.platform.net.Link;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Serves the durable log to readers, and releases the redo that all holders have stored. A read at
 * the end of the log waits for more redo until the next tick.
 */
final class ReadService {
  private static final int MAX_WAITING = 256;

  private record Waiting(Link reader, Read read) {}

  private final LocalLog log;
  private final BatchLoader loader;
  private final Map<Long, Long> storedLsnByHolder = new HashMap<>();
  private List<Waiting> waiting = new ArrayList<>();
  private List<Long> holderIds = List.of();
  private long holdersEpoch;
  private long appliedLsn;

  ReadService(LocalLog log, BatchLoader loader) {
    this.log = log;
    this.loader = loader;
  }

  /** The highest LSN that a page server has reported. */
  long appliedLsn() {
    return Math.max(appliedLsn, log.index().startLsn());
  }

  void onRead(Link reader, Read read) {
    if (mustWait(read) && waiting.size() < MAX_WAITING) {
      waiting.add(new Waiting(reader, read));
    } else {
      answer(reader, read);
    }
  }

  /** Answers the waiting reads for which there is redo now. */
  void wake() {
    if (!waiting.isEmpty()) {
      takeWaiting().forEach(entry -> onRead(entry.reader, entry.read));
    }
  }

  void tick() {
    takeWaiting().forEach(entry -> answer(entry.reader, entry.read));
  }

  private List<Waiting> takeWaiting() {
    List<Waiting> taken = waiting;
    waiting = new ArrayList<>();
    return taken;
  }

  private boolean mustWait(Read read) {
    return read.fromLsn() >= log.readableLsn();
  }

  private void answer(Link reader, Read read) {
    long startLsn = log.index().startLsn();
    Consumer<List<Batch>> reply =
        batches -> reader.send(new ReadReply(read.requestId(), startLsn, batches));
    if (read.fromLsn() < startLsn) {
      reply.accept(List.of());
    } else {
      loader.load(read.fromLsn(), log.readableLsn(), reply);
    }
  }

  /** A holder that has not reported since this node started holds everything. */
  void onHold(Hold hold) {
    if (log.viewEpoch() != holdersEpoch) {
      holdersEpoch = log.viewEpoch();
      holderIds = log.view().orElseThrow().grant().layout().holderIds();
      storedLsnByHolder.keySet().retainAll(holderIds);
    }
    if (!holderIds.contains(hold.holderId())) {
      return;
    }
    appliedLsn = Math.max(appliedLsn, hold.appliedLsn());
    if (hold.epoch() > log.viewEpoch()) {
      return; // The holder may have seeded a page server that this node does not know yet.
    }
    storedLsnByHolder.merge(hold.holderId(), hold.storedLsn(), Math::max);
    long storedByAll = Long.MAX_VALUE;
    for (long id : holderIds) {
      storedByAll = Math.min(storedByAll, storedLsnByHolder.getOrDefault(id, 0L));
    }
    log.release(storedByAll);
  }
}
