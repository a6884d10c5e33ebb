package io.polarj.storage.raft.log;

import io.polarj.platform.Invariant;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * The in-memory view of a replica's log, kept in step with its {@link RaftLog}.
 *
 * <p>The log makes changes durable in call order, so a durable hard state implies that all earlier
 * changes are durable. Every entry up to {@link #committed()} is committed and held: in the log or,
 * once trimmed, in the blocks. A committed entry is never replaced or removed (INV-RAFT-4).
 * Confined to the replica's loop.
 */
public final class Journal {
  private final RaftLog log;
  private final SlotRing ring;
  private final Consumer<IOException> failed;
  private Runnable committedDurable = () -> {};
  private HardState hard;
  private HardState durableHard;
  private Snapshot snapshot;
  private long stored;
  private ClientTable clients;
  private long committed;
  private long served;
  private boolean closed;

  public Journal(
      RaftLog log, RecoveredLog recovered, Membership first, Consumer<IOException> failed) {
    this.log = log;
    this.failed = failed;
    boolean beginning = recovered.hardState().members().unknown();
    this.hard = beginning ? recovered.hardState().withMembers(first) : recovered.hardState();
    this.snapshot = recovered.snapshot();
    this.stored = snapshot.index();
    this.ring = new SlotRing(snapshot.index());
    this.clients = ClientTable.decode(snapshot.state());
    this.committed = snapshot.index();
    for (EntryHeader header : recovered.entries()) {
      if (header.index() > snapshot.index()) {
        Slot slot = new Slot(header, header.payloadBytes() == 0 ? LogEntry.EMPTY : null);
        slot.durable = true;
        ring.put(header.index(), slot);
        if (header.ballot() > hard.term()) {
          hard = hard.withTerm(header.ballot(), 0);
        }
      }
    }
    durableHard = hard;
    served = hard.committed();
    for (long i = committed + 1; i <= Math.max(served, recovered.applied().through()); i++) {
      Slot slot = ring.slot(i);
      Invariant.check(slot != null, "INV-RAFT-5", "committed entry " + i + " is not in the log");
      slot.committed = true;
    }
    markApplied(recovered.applied());
    advance();
  }

  /** Entries that were applied before the restart must have been committed. */
  private void markApplied(AppliedEntries inBlocks) {
    for (long i = committed + 1; i <= ring.last(); i++) {
      Slot slot = ring.slot(i);
      if (slot != null && inBlocks.contains(i)) {
        slot.committed = true;
        slot.applied = true;
      }
    }
  }

  /** Sets the callback for entries that become durable after they were committed. */
  public void onCommittedDurable(Runnable watcher) {
    committedDurable = watcher;
  }

  public HardState hard() {
    return hard;
  }

  public Membership members() {
    return hard.members();
  }

  /** The newest hard state known durable. */
  public HardState durableHard() {
    return durableHard;
  }

  public Snapshot snapshot() {
    return snapshot;
  }

  /** The index up to which the log is trimmed, including a trim that is not yet durable. */
  public long trimmed() {
    return stored;
  }

  public ClientTable clients() {
    return clients;
  }

  public long committed() {
    return committed;
  }

  /** The highest committed index, which may lie above uncommitted ones. */
  public long highestCommitted() {
    long index = ring.last();
    while (index > committed && (ring.slot(index) == null || !ring.slot(index).committed)) {
      index--;
    }
    return Math.max(index, committed);
  }

  /**
   * The end of the prefix that was committed while the current segment's leader was serving. It
   * holds that leader's entries and no no-ops. Never above {@link #committed()}.
   */
  public long served() {
    return served;
  }

  /** Whether entries below the barrier are missing, so that a full copy must start or finish. */
  public boolean incomplete() {
    return committed < Math.max(hard.barrierStart() - 1, stored);
  }

  /** Persists the commit index if it has advanced by at least {@code count} entries. */
  public void record(int count) {
    if (inService(hard) && served - Math.max(hard.committed(), snapshot.index()) >= count) {
      save(hard, () -> {});
    }
  }

  public long last() {
    return ring.last();
  }

  public Slot slot(long index) {
    return ring.slot(index);
  }

  /** The ballot under which this replica has accepted the slot's entry. */
  public long effectiveBallot(Slot slot) {
    return slot.header.index() <= hard.closeEnd()
        ? Math.max(slot.header.ballot(), hard.closeBallot())
        : slot.header.ballot();
  }

  /** Whether the log has space for the entry. The leader resends a rejected entry. */
  public boolean admits(EntryHeader header, boolean lacking) {
    return log.admits(header, lacking);
  }

  public boolean whole() {
    return log.whole();
  }

  /** See {@link RaftLog#checkpointedIndex}. */
  public long checkpointedIndex() {
    return log.checkpointedIndex();
  }

  public boolean readable(long index) {
    return log.readable(index);
  }

  /** Stores the entry, replacing any uncommitted one at its index. */
  public Slot append(LogEntry entry, Runnable durable) {
    Slot old = ring.slot(entry.index());
    Invariant.check(
        old == null || !old.committed,
        "INV-RAFT-4",
        () -> "entry " + entry.index() + " is committed");
    Slot slot = new Slot(entry.header(), entry.payload());
    ring.put(entry.index(), slot);
    log.append(
        entry,
        guarded(() -> {
          slot.durable = true;
          durable.run();
          if (slot.committed) {
            committedDurable.run();
          }
        }));
    return slot;
  }

  public void truncateFrom(long index) {
    if (index > ring.last()) {
      return;
    }
    for (long i = index; i <= ring.last(); i++) {
      Slot slot = ring.slot(i);
      Invariant.check(
          slot == null || !slot.committed,
          "INV-RAFT-4",
          "entry " + i + " is committed and cannot be removed");
    }
    ring.truncateFrom(index);
    log.truncateFrom(index, guarded(() -> {}));
  }

  public void save(HardState state, Runnable durable) {
    Invariant.check(
        state.term() >= hard.term() && state.barrierTerm() >= hard.barrierTerm(),
        "INV-RAFT-2",
        () -> "hard state regresses from " + hard + " to " + state);
    if (inService(state)) {
      served = committed;
    }
    HardState saved = state.withCommitted(served);
    hard = saved;
    log.saveHardState(
        saved,
        guarded(() -> {
          durableHard = saved;
          durable.run();
        }));
  }

  /** Marks the entry as committed, if it is held. */
  public void commit(long index) {
    Slot slot = ring.slot(index);
    if (slot != null) {
      slot.committed = true;
    }
  }

  /** Extends the committed prefix over the entries that are committed and held. */
  public void advance() {
    Slot slot = ring.slot(committed + 1);
    while (slot != null && slot.committed) {
      committed++;
      clients.fold(slot.header);
      slot = ring.slot(committed + 1);
    }
    if (inService(hard)) {
      served = committed;
    }
  }

  /** Trims the log; the blocks up to the index must be durable. */
  public void trim(long index, Runnable durable) {
    if (index <= stored) { // a newer full copy is being installed
      durable.run();
    } else {
      install(new Snapshot(index, clients.encode()), durable);
    }
  }

  /** Replaces the log up to the snapshot's index, which must exceed that of all earlier ones. */
  public void install(Snapshot newer, Runnable durable) {
    Invariant.check(
        newer.index() > stored, "INV-RAFT-9", "snapshot index regresses to " + newer.index());
    stored = newer.index();
    log.saveSnapshot(
        newer,
        guarded(() -> {
          snapshot = newer;
          ring.dropUpTo(newer.index());
          if (newer.index() > committed) {
            committed = newer.index();
            clients = ClientTable.decode(newer.state());
            advance();
          }
          durable.run();
        }));
  }

  /** Reads an entry from memory or from the log. */
  public void read(long index, Consumer<LogEntry> done) {
    Slot slot = ring.slot(index);
    if (slot != null && slot.payload != null) {
      done.accept(new LogEntry(slot.header, slot.payload));
      return;
    }
    log.read(
        index,
        (entry, error) -> {
          if (closed) {
            return;
          }
          if (ring.slot(index) != slot) {
            return; // trimmed or replaced meanwhile; the caller retries if it still needs the entry
          }
          if (error != null) {
            failed.accept(error);
          } else if (!entry.intact() || entry.header().crc() != slot.header.crc()) {
            failed.accept(new IOException("log entry " + index + " differs from what was written"));
          } else {
            done.accept(entry);
          }
        });
  }

  public void close() {
    closed = true;
  }

  /**
   * During an election, the committed prefix may include entries that only the next barrier makes
   * final.
   */
  private static boolean inService(HardState state) {
    return state.term() == state.barrierTerm();
  }

  private IoCallback guarded(Runnable durable) {
    return error -> {
      if (closed) {
        return;
      }
      if (error != null) {
        failed.accept(error);
      } else {
        try {
          durable.run();
        } catch (IllegalStateException broken) {
          failed.accept(new IOException("a replica invariant is violated", broken));
        }
      }
    };
  }
}
