package io.polarj.pfs.volume.lock;

import io.polarj.platform.Hashes;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.Arrays;

/**
 * One host's block in the Paxos file. Only that host writes it, each time with a higher generation
 * and alternating between two sectors, so a torn write leaves the previous state. The layout is:
 *
 * <pre>
 * u64 magic, u64 volume ID, u64 own offset, u32 slot, u64 incarnation (0 if the slot is unused),
 * u64 generation, u64 epoch, u32 lease in ms, u64 term, u64 ballot, u64 accepted ballot,
 * u32 + u64 accepted owner, u64 decided term, u32 + u64 decided owner, u64 released term,
 * string name, u32 crc32c of all before
 * </pre>
 *
 * @param decision the newest outcome that the host knows
 * @param releasedTerm the newest term that the host held and released
 */
record LockBlock(
    int slot,
    long incarnation,
    long generation,
    long epoch,
    int leaseMillis,
    String name,
    Vote vote,
    Decision decision,
    long releasedTerm) {
  private static final long MAGIC = 0x3130584150534650L; // "PFSPAX01"

  /** A host's promise and accepted value in a term. Each change of owner has its own term. */
  record Vote(long term, long ballot, long accepted, LockOwner value) {
    static final Vote NONE = new Vote(0, 0, 0, LockOwner.NONE);
  }

  record Decision(long term, LockOwner owner) {
    static final Decision NONE = new Decision(0, LockOwner.NONE);
  }

  /** The block of a slot that has never been used. */
  static LockBlock unused(int slot) {
    return new LockBlock(slot, 0, 0, 0, 0, "", Vote.NONE, Decision.NONE, 0);
  }

  LockOwner identity() {
    return new LockOwner(slot, incarnation);
  }

  /** Assigns the slot to a host. Its earlier promises stay in force. */
  LockBlock claimedBy(String host, long newIncarnation, int lease) {
    return new LockBlock(
        slot, newIncarnation, generation, epoch, lease, host, vote, decision, releasedTerm);
  }

  /** The next generation of the block, to be written to the volume. */
  LockBlock written(long underEpoch) {
    return new LockBlock(
        slot,
        incarnation,
        generation + 1,
        underEpoch,
        leaseMillis,
        name,
        vote,
        decision,
        releasedTerm);
  }

  LockBlock voting(long term, long ballot, long accepted, LockOwner value) {
    Vote next = new Vote(term, ballot, accepted, value);
    return new LockBlock(
        slot, incarnation, generation, epoch, leaseMillis, name, next, decision, releasedTerm);
  }

  LockBlock decided(long term, LockOwner owner) {
    Decision next = new Decision(term, owner);
    return new LockBlock(
        slot, incarnation, generation, epoch, leaseMillis, name, vote, next, releasedTerm);
  }

  /** Releases the slot. {@code heldTerm} is the term that was held, or 0. */
  LockBlock released(long heldTerm) {
    return new LockBlock(
        slot,
        0,
        generation,
        epoch,
        leaseMillis,
        name,
        vote,
        decision,
        Math.max(releasedTerm, heldTerm));
  }

  byte[] encode(long volumeId) {
    MessageWriter out = new MessageWriter(LockArea.SECTOR);
    out.putLong(MAGIC).putLong(volumeId).putLong(LockArea.offsetOf(slot, generation)).putInt(slot);
    out.putLong(incarnation).putLong(generation).putLong(epoch).putInt(leaseMillis);
    out.putLong(vote.term()).putLong(vote.ballot()).putLong(vote.accepted());
    putOwner(out, vote.value());
    out.putLong(decision.term());
    putOwner(out, decision.owner());
    out.putLong(releasedTerm).putString(name);
    out.putInt(Hashes.crc32c(out.array(), 0, out.length()));
    return Arrays.copyOf(out.toByteArray(), LockArea.SECTOR);
  }

  /** Returns null if the sector is torn, or is not a block of that volume and offset. */
  static LockBlock decode(byte[] sector, long volumeId, long offset) {
    MessageReader in = new MessageReader(sector);
    if (in.getLong() != MAGIC || in.getLong() != volumeId || in.getLong() != offset) {
      return null;
    }
    try {
      int slot = in.getInt();
      long incarnation = in.getLong();
      long generation = in.getLong();
      long epoch = in.getLong();
      int lease = in.getInt();
      Vote vote = new Vote(in.getLong(), in.getLong(), in.getLong(), getOwner(in));
      Decision decision = new Decision(in.getLong(), getOwner(in));
      long releasedTerm = in.getLong();
      String name = in.getString();
      boolean intact =
          in.getInt() == Hashes.crc32c(sector, 0, in.position() - 4)
              && slot >= 1
              && slot <= LockArea.SLOTS
              && LockArea.offsetOf(slot, generation) == offset;
      return intact
          ? new LockBlock(
              slot, incarnation, generation, epoch, lease, name, vote, decision, releasedTerm)
          : null;
    } catch (MalformedMessageException torn) {
      return null;
    }
  }

  private static void putOwner(MessageWriter out, LockOwner owner) {
    out.putInt(owner.slot()).putLong(owner.incarnation());
  }

  private static LockOwner getOwner(MessageReader in) {
    return new LockOwner(in.getInt(), in.getLong());
  }
}
