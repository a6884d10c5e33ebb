package io.polarj.pfs.volume.lock;

import io.polarj.pfs.file.Errno;
import io.polarj.platform.random.RandomStream;
import java.util.ArrayList;
import java.util.List;

/**
 * One host's attempt to acquire a volume, and its ownership afterwards. Sans-I/O and
 * single-threaded. Commands go out through {@link Host}, and at most one {@link Host#readAll},
 * {@link Host#write} or {@link Host#raiseEpoch} is in flight.
 *
 * <p>A volume's owners are numbered by terms, and {@link Ballot} decides each term once. A host
 * competes for the term after the newest decided one if that term's owner has released it or is
 * dead.
 *
 * <p>INV-LOCK-2: a host is dead if its block has not changed for 1.25 leases on the observer's
 * clock, if a later incarnation has its slot, or if it wrote under an epoch below one that is
 * vacant or granted only to the observer. In the last case the chunks reject its writes.
 *
 * <p>INV-LOCK-3: where epochs are enforced, ownership is reported only after the host was granted
 * an epoch, either after its term was decided or before its first ballot. No former owner can write
 * by then. Without epochs, the winner waits until the loser's lease has expired on the loser's
 * clock.
 */
final class LockMachine {
  /** The machine's commands and notifications. */
  interface Host {
    /** Reads the Paxos file. Answered by {@link #blocksRead}. */
    void readAll();

    /** Writes the block durably. Answered by {@link #written}. */
    void write(LockBlock block);

    /** Answered by {@link #epochRaised} or {@link #epochRefused}. */
    void raiseEpoch(long from);

    /** Calls {@link #woken} at that time. Replaces any earlier request. */
    void wakeAt(long nanos);

    void acquired(long term, long epoch);

    /** The attempt has failed. */
    void refused(Errno errno, String why);

    /** Another host has taken over the volume. */
    void lost(String why);

    void released();
  }

  private enum Phase {
    OBSERVING,
    PAUSING,
    FENCING,
    CLAIMING,
    CONFIRMING,
    VOTING,
    COUNTING,
    DECIDING,
    RAISING,
    RENEWING,
    VERIFYING,
    HOLDING,
    GIVING_UP,
    RELEASING,
    ENDED
  }

  /**
   * The fraction of a renewal interval within which hosts with one ID overwrite each other's
   * claims.
   */
  private static final int CLAIM_PART = 25;

  private final Host host;
  private final HostIdentity me;
  private final LockSettings settings;
  private final boolean enforced;
  private final boolean takeOver;
  private final RandomStream random;
  private final LockOwner identity;
  private final LockWatch watch = new LockWatch();
  private Phase phase = Phase.ENDED;
  private Phase afterPause = Phase.OBSERVING;
  private long epoch;
  private boolean newestEpochIsMine;
  private long deadBelow;
  private boolean claimed;
  private boolean contested;
  private boolean announced;
  private boolean releaseWanted;
  private LockBlock mine;
  private Ballot ballot;
  private long term;
  private long highestBallot;
  private long deadlineNanos;
  private long writeBegunNanos;
  private long usableAtNanos;
  private volatile long validUntilNanos;
  private Errno refusal;
  private String reason;

  /** {@code enforced}, {@code epoch} and {@code vacant} come from the {@link EpochFence}. */
  LockMachine(
      Host host,
      LockRequest request,
      boolean enforced,
      long epoch,
      boolean vacant,
      RandomStream random) {
    this.host = host;
    this.me = request.host();
    this.settings = request.settings();
    this.enforced = enforced;
    this.epoch = epoch;
    this.newestEpochIsMine = request.newestEpochIsMine();
    this.deadBelow = enforced && (newestEpochIsMine || vacant) ? epoch : 0;
    this.takeOver = request.takeOver();
    this.random = random;
    this.identity = new LockOwner(me.id(), random.nextLong() | 1);
    this.mine = LockBlock.unused(me.id());
  }

  void start(long nowNanos) {
    deadlineNanos = nowNanos + settings.acquireMillis() * 1_000_000L;
    if (enforced && takeOver && !newestEpochIsMine) {
      phase = Phase.FENCING;
      host.raiseEpoch(epoch);
    } else {
      observe();
    }
  }

  /** When the lease expires on this host's clock unless it is renewed. Thread-safe. */
  long validUntilNanos() {
    return validUntilNanos;
  }

  /** Releases the volume, or abandons the attempt, once no command is in flight. */
  void release(long nowNanos) {
    releaseWanted = true;
    if (phase == Phase.HOLDING) {
      beginRelease();
    } else if (phase == Phase.PAUSING) {
      giveUp(Errno.EAGAIN, "the attempt was abandoned");
    } else if (phase == Phase.ENDED) {
      host.released();
    }
  }

  // ---- command results

  void blocksRead(List<LockBlock> blocks, long nowNanos) {
    watch.saw(blocks, nowNanos);
    switch (phase) {
      case OBSERVING -> observed(blocks, nowNanos);
      case CONFIRMING -> confirmed(blocks, nowNanos);
      case COUNTING -> counted(blocks, nowNanos);
      case VERIFYING -> verified(blocks, nowNanos);
      default -> throw new IllegalStateException("blocks were read in phase " + phase);
    }
  }

  void written(long nowNanos) {
    if (phase != Phase.GIVING_UP && phase != Phase.RELEASING) {
      validUntilNanos = writeBegunNanos + settings.leaseMillis() * 1_000_000L;
    }
    switch (phase) {
      case CLAIMING -> pauseFor(Phase.CONFIRMING, claimNanos(), nowNanos);
      case VOTING -> readFor(Phase.COUNTING);
      case DECIDING -> decisionWritten(nowNanos);
      case RENEWING -> readFor(Phase.VERIFYING);
      case GIVING_UP -> endRefused();
      case RELEASING -> endReleased();
      default -> throw new IllegalStateException("a block was written in phase " + phase);
    }
  }

  /** Called when the read or write in flight has failed. */
  void ioFailed(Errno errno, String message, long nowNanos) {
    if (phase == Phase.GIVING_UP) {
      endRefused();
    } else if (phase == Phase.RELEASING) {
      endReleased();
    } else if (errno == Errno.ESTALE) {
      fencedOff(message);
    } else if (announced) {
      hold(nowNanos); // the lease is still running, and the next renewal retries
    } else {
      giveUp(errno, message);
    }
  }

  void epochRaised(long granted, long nowNanos) {
    epoch = granted;
    newestEpochIsMine = true;
    deadBelow = granted;
    if (phase == Phase.FENCING) {
      observe();
    } else {
      renew(nowNanos);
    }
  }

  void epochRefused(Errno errno, String message) {
    giveUp(errno, message);
  }

  void woken(long nowNanos) {
    if (phase == Phase.PAUSING) {
      readFor(afterPause);
    } else if (phase == Phase.HOLDING) {
      renew(nowNanos);
    }
  }

  // ---- observing

  private void observe() {
    readFor(Phase.OBSERVING);
  }

  private void readFor(Phase next) {
    phase = next;
    host.readAll();
  }

  private void pauseFor(Phase afterwards, long nanos, long nowNanos) {
    afterPause = afterwards;
    phase = Phase.PAUSING;
    if (releaseWanted) {
      giveUp(Errno.EAGAIN, "the attempt was abandoned");
    } else {
      host.wakeAt(nowNanos + nanos);
    }
  }

  private void pauseAndRetry(long nanos, long nowNanos, String waitingFor) {
    if (nowNanos - deadlineNanos >= 0) {
      giveUp(Errno.EAGAIN, "timed out waiting for the volume's lock: " + waitingFor);
    } else {
      pauseFor(Phase.OBSERVING, nanos, nowNanos);
    }
  }

  private void observed(List<LockBlock> blocks, long nowNanos) {
    LockBlock slot = blocks.get(me.id() - 1);
    if (claimed && slot.generation() != mine.generation()) {
      refuseDuplicateId(slot);
      return;
    }
    if (!claimed && !slotIsFree(slot, nowNanos)) {
      return;
    }
    LockBlock newest = newestDecision(blocks);
    LockOwner owner = newest.decision().owner();
    if (newest.decision().term() > 0 && owner.equals(identity)) {
      term = newest.decision().term(); // another host completed this host's ballot
      mine = mine.decided(term, identity);
      won(nowNanos);
      return;
    }
    if (newest.decision().term() > 0 && !ownerIsGone(newest, blocks, nowNanos)) {
      return;
    }
    if (!claimed) {
      mine = slot.claimedBy(me.name(), identity.incarnation(), settings.leaseMillis());
    }
    mine = mine.decided(newest.decision().term(), owner);
    if (claimed || newestEpochIsMine) {
      claimed = true;
      vote(blocks, nowNanos);
    } else {
      claimed = true;
      write(Phase.CLAIMING, nowNanos);
    }
  }

  /** If the slot is not free, starts to wait or refuses, and returns false. */
  private boolean slotIsFree(LockBlock slot, long nowNanos) {
    if (slot.incarnation() == 0 || refusedByChunks(slot) || watch.isQuiet(slot, nowNanos)) {
      return true;
    }
    if (watch.hasChanged(slot.slot())) {
      refuseDuplicateId(slot);
    } else {
      pauseAndRetry(pollNanos(), nowNanos, "host id " + me.id() + " is '" + slot.name() + "'");
    }
    return false;
  }

  /** If the owner may be alive, starts to wait or refuses, and returns false. */
  private boolean ownerIsGone(LockBlock newest, List<LockBlock> blocks, long nowNanos) {
    LockOwner owner = newest.decision().owner();
    LockBlock block = blocks.get(owner.slot() - 1);
    boolean released = block.releasedTerm() >= newest.decision().term();
    boolean gone =
        released
            || block.incarnation() != owner.incarnation()
            || refusedByChunks(block)
            || watch.isQuiet(block, nowNanos);
    if (gone) {
      // An owner that wrote under this epoch may be about to raise it, so this host must raise it
      // too.
      newestEpochIsMine &= released || refusedByChunks(block);
      return true;
    }
    if (takeOver && !enforced) {
      contested = true;
      return true;
    }
    if (takeOver || watch.hasChanged(owner.slot())) {
      giveUp(
          Errno.EBUSY,
          "the volume is mounted read-write by '"
              + block.name()
              + "' (host id "
              + owner.slot()
              + ")");
    } else {
      pauseAndRetry(pollNanos(), nowNanos, "its owner is '" + block.name() + "'");
    }
    return false;
  }

  private boolean refusedByChunks(LockBlock block) {
    return block.epoch() < deadBelow;
  }

  /**
   * A later claim by a host with the same ID is detected when votes are counted. If that misses it
   * too, only one of the two is granted the epoch. Without epochs, a longer wait is the only guard.
   */
  private long claimNanos() {
    return enforced ? pollNanos() / CLAIM_PART : pollNanos();
  }

  private long pollNanos() {
    return settings.renewMillis() * 1_000_000L;
  }

  private static LockBlock newestDecision(List<LockBlock> blocks) {
    LockBlock newest = blocks.getFirst();
    for (LockBlock block : blocks) {
      newest = block.decision().term() > newest.decision().term() ? block : newest;
    }
    return newest;
  }

  private void refuseDuplicateId(LockBlock other) {
    claimed = false; // the slot belongs to the other host and must not be written
    giveUp(
        Errno.EBUSY, "host id " + me.id() + " is in use by another host, '" + other.name() + "'");
  }

  private void confirmed(List<LockBlock> blocks, long nowNanos) {
    if (blocks.get(me.id() - 1).generation() != mine.generation()
        || blocks.get(me.id() - 1).incarnation() != mine.incarnation()) {
      refuseDuplicateId(blocks.get(me.id() - 1));
    } else {
      observed(blocks, nowNanos);
    }
  }

  // ---- voting

  private void vote(List<LockBlock> blocks, long nowNanos) {
    term = mine.decision().term() + 1;
    for (LockBlock block : blocks) {
      if (block.vote().term() == term) {
        highestBallot = Math.max(highestBallot, block.vote().ballot());
      }
    }
    ballot = Ballot.begin(mine, term, Ballot.numberAbove(highestBallot, me.id()), identity);
    mine = ballot.block();
    write(Phase.VOTING, nowNanos);
  }

  private void counted(List<LockBlock> blocks, long nowNanos) {
    LockBlock slot = blocks.get(me.id() - 1);
    if (slot.generation() != mine.generation() || slot.incarnation() != mine.incarnation()) {
      refuseDuplicateId(slot);
      return;
    }
    List<LockBlock> others = new ArrayList<>(blocks);
    others.remove(me.id() - 1);
    switch (ballot.as(mine).read(others)) {
      case Ballot.Continue more -> {
        ballot = more.next();
        mine = ballot.block();
        write(Phase.VOTING, nowNanos);
      }
      case Ballot.Preempted preempted -> {
        highestBallot = Math.max(highestBallot, preempted.ballot());
        long backOff = 1 + random.nextLong(pollNanos());
        pauseAndRetry(backOff, nowNanos, "other hosts are competing for it");
      }
      case Ballot.Over over -> observe();
      case Ballot.Chosen chosen -> {
        mine = mine.decided(term, chosen.owner());
        write(Phase.DECIDING, nowNanos);
      }
    }
  }

  private void decisionWritten(long nowNanos) {
    if (mine.decision().owner().equals(identity)) {
      won(nowNanos);
    } else {
      observe();
    }
  }

  // ---- owning

  private void won(long nowNanos) {
    usableAtNanos =
        contested ? nowNanos + LockSettings.quietNanos(settings.leaseMillis()) : nowNanos;
    if (enforced && !newestEpochIsMine) {
      phase = Phase.RAISING;
      host.raiseEpoch(epoch);
    } else {
      renew(nowNanos);
    }
  }

  private void renew(long nowNanos) {
    if (releaseWanted) {
      beginRelease();
    } else {
      write(Phase.RENEWING, nowNanos);
    }
  }

  private void verified(List<LockBlock> blocks, long nowNanos) {
    LockBlock slot = blocks.get(me.id() - 1);
    LockBlock newest = newestDecision(blocks);
    if (slot.generation() != mine.generation() || slot.incarnation() != mine.incarnation()) {
      lose("host id " + me.id() + " is in use by another host too, '" + slot.name() + "'");
    } else if (newest.decision().term() > term) {
      LockBlock owner = blocks.get(newest.decision().owner().slot() - 1);
      lose("'" + owner.name() + "' (host id " + owner.slot() + ") took the volume over");
    } else {
      if (!announced && nowNanos - usableAtNanos >= 0) {
        announced = true;
        host.acquired(term, epoch);
      }
      hold(nowNanos);
    }
  }

  private void hold(long nowNanos) {
    phase = Phase.HOLDING;
    if (releaseWanted) {
      beginRelease();
    } else {
      host.wakeAt(nowNanos + pollNanos());
    }
  }

  private void write(Phase next, long nowNanos) {
    phase = next;
    mine = mine.written(epoch);
    writeBegunNanos = nowNanos;
    host.write(mine);
  }

  // ---- release

  private void fencedOff(String message) {
    claimed = false;
    if (announced) {
      lose(message);
    } else {
      giveUp(Errno.EBUSY, "another host is taking the volume: " + message);
    }
  }

  private void lose(String why) {
    phase = Phase.ENDED;
    if (announced) {
      host.lost(why);
    } else {
      host.refused(Errno.EBUSY, why);
    }
  }

  private void giveUp(Errno errno, String why) {
    refusal = errno;
    reason = why;
    phase = Phase.GIVING_UP;
    if (claimed && mine.generation() > 0) {
      mine = mine.released(decidedForMe() ? term : 0).written(epoch);
      host.write(mine);
    } else {
      endRefused();
    }
  }

  private boolean decidedForMe() {
    return mine.decision().term() == term && mine.decision().owner().equals(identity);
  }

  private void endRefused() {
    phase = Phase.ENDED;
    host.refused(refusal, reason);
  }

  private void beginRelease() {
    phase = Phase.RELEASING;
    mine = mine.released(term).written(epoch);
    host.write(mine);
  }

  private void endReleased() {
    phase = Phase.ENDED;
    host.released();
  }
}
