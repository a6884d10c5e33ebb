package io.polarj.storage.repair;

import io.polarj.platform.Hashes;
import io.polarj.platform.loop.Timer;
import io.polarj.storage.raft.log.EntryHeader;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the payload of a log entry whose header is intact. Asks each member in turn for the entry
 * with that index and segment. This is safe because they identify one entry (INV-RAFT-1), and the
 * payload must match the checksum in the local header. Confined to one event loop.
 */
final class EntryRepair {
  private static final Logger LOG = LoggerFactory.getLogger(EntryRepair.class);
  private static final long FIRST_WAIT_NANOS = 50_000_000L;
  private static final long MAX_WAIT_NANOS = 5_000_000_000L;

  /** After this many rounds, all members are assumed to have trimmed the entry. */
  private static final int ROUNDS = 4;

  private final Repairs repairs;
  private final ReplicaHealth replica;
  private final EntryHeader header;
  private final BooleanSupplier wanted;
  private final Consumer<byte[]> found;
  private int asks;
  private long askedId;
  private Timer timer;

  EntryRepair(
      Repairs repairs,
      ReplicaHealth replica,
      EntryHeader header,
      BooleanSupplier wanted,
      Consumer<byte[]> found) {
    this.repairs = repairs;
    this.replica = replica;
    this.header = header;
    this.wanted = wanted;
    this.found = found;
  }

  /** Asks the next member. One that does not reply in time is asked again in the next round. */
  void ask() {
    repairs.forgetEntry(askedId);
    if (!wanted.getAsBoolean() || !repairs.tracks(replica)) {
      replica.entryRepairs.remove(this);
      return;
    }
    int[] members = replica.raft.members().nodes();
    if (members.length == 0) {
      return; // a new replica has no entries to repair
    }
    if (asks >= ROUNDS * members.length) {
      replica.raft.trimUpTo(header.index()); // an applied entry is no longer needed
    }
    int member = members[asks % members.length];
    long wait = Math.min(MAX_WAIT_NANOS, FIRST_WAIT_NANOS << Math.min(7, asks / members.length));
    asks++;
    if (member == repairs.self()) {
      timer = repairs.loop().schedule(1, this::ask);
      return;
    }
    askedId = repairs.nextId(this);
    repairs.send(
        member,
        new RepairMessage.FetchEntry(
            replica.chunk(),
            repairs.self(),
            askedId,
            header.index(),
            header.segment(),
            header.crc()));
    timer = repairs.loop().schedule(wait, this::ask);
  }

  void close() {
    if (timer != null) {
      timer.cancel();
    }
  }

  void onFound(RepairMessage.EntryFound answer) {
    boolean right =
        answer.index() == header.index()
            && answer.payload().length == header.payloadBytes()
            && Hashes.crc32c(answer.payload()) == header.crc();
    if (!right) {
      return; // the timer asks the next member
    }
    close();
    replica.entryRepairs.remove(this);
    LOG.info(
        "chunk {}: log entry {} repaired from node {}",
        replica.chunk(),
        header.index(),
        answer.from());
    found.accept(answer.payload());
  }
}
