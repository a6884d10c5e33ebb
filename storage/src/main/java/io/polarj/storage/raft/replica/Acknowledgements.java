package io.polarj.storage.raft.replica;

import io.polarj.storage.raft.log.Slot;
import io.polarj.storage.raft.message.RaftMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells the leader of one term which of its entries are durable on this replica. Entries are
 * acknowledged in any order, unless the settings require index order.
 *
 * <p>All entries that become durable in one loop iteration share a message. It also repeats earlier
 * acknowledgements of entries not known to be committed, whose message may be late or lost.
 */
final class Acknowledgements {
  private static final int MAX_REPEATED = 64;

  private final Core core;
  private final int leader;
  private final long term;
  private final List<Long> fresh = new ArrayList<>();

  /** Indexes already acknowledged, oldest first. */
  private final ArrayDeque<Long> sent = new ArrayDeque<>();

  private long acknowledgedInOrder;

  Acknowledgements(Core core, int leader) {
    this.core = core;
    this.leader = leader;
    this.term = core.term();
  }

  /** Acknowledges an entry that has become durable, or that the leader has sent again. */
  void add(long index) {
    if (core.term() != term) {
      return;
    }
    if (!core.settings.inOrder()) {
      enqueue(index);
      return;
    }
    acknowledgedInOrder = Math.max(acknowledgedInOrder, core.journal.committed());
    if (index <= acknowledgedInOrder) {
      enqueue(index);
    }
    Slot next = core.journal.slot(acknowledgedInOrder + 1);
    while (next != null && next.durable) {
      enqueue(++acknowledgedInOrder);
      next = core.journal.slot(acknowledgedInOrder + 1);
    }
  }

  /** Acknowledges again every durable entry above the leader's committed prefix. */
  void repeat(long leaderCommitted) {
    long from = Math.max(leaderCommitted, core.journal.hard().barrierStart() - 1) + 1;
    for (long i = from; i <= core.journal.last(); i++) {
      Slot slot = core.journal.slot(i);
      if (slot != null && slot.durable && slot.header.segment() == term) {
        add(i);
      }
    }
  }

  private void enqueue(long index) {
    if (fresh.isEmpty()) {
      core.loop.execute(this::send);
    }
    fresh.add(index);
  }

  private void send() {
    if (core.term() == term && core.roles.alive()) {
      sent.removeIf(this::settled);
      sent.addAll(fresh);
      while (sent.size() > Math.max(MAX_REPEATED, fresh.size())) {
        sent.removeFirst();
      }
      long[] indices = sent.stream().mapToLong(Long::longValue).toArray();
      core.send(leader, new RaftMessage.AppendAck(core.group, core.self, term, indices));
    }
    fresh.clear();
  }

  private boolean settled(long index) {
    Slot slot = core.journal.slot(index);
    return slot == null || slot.committed;
  }
}
