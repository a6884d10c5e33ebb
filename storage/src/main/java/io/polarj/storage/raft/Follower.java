package io.polarj.storage.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Follows one leader of one term: takes its entries, and pulls from it whatever it lacks.
 *
 * <p>INV-RAFT-2: entries of the leader's own segment are taken only once this replica holds
 * everything below the segment's start, has dropped everything older at or above it, and has stored
 * the barrier. Before that it only takes decided entries and what it needs to close the older
 * segment.
 */
final class Follower {
  private static final int NEED_LIMIT = 64;
  private static final int STATUS_EVERY = 32;

  /**
   * For so many heartbeats a lost entry is looked for in the logs of others, and a block on the
   * disk.
   */
  private static final int STUCK_BEATS = 10;

  /**
   * For so many heartbeats after the leader has missed its acknowledgement, a copy logs entries.
   */
  private static final int NEEDED_BEATS = 20;

  private final Core core;
  private final int leader;
  private final long term;
  private final TreeSet<Long> asked = new TreeSet<>();
  private final Acknowledgements acknowledgements;
  private final CopyReceiver copies;
  private RaftMessage.Close close;
  private long start;
  private Membership members = Membership.NONE;
  private long round;
  private long knownLast;
  private long previousLast;
  private long reported;
  private boolean refused;

  /**
   * An entry found no room on the disk since the last heartbeat: until the next one none is asked
   * for.
   */
  private boolean full;

  /** The same for the log, which had none for the very entry that all others wait for. */
  private boolean crowded;

  /** The highest entry that came too early, so far above the decided prefix that it was dropped. */
  private long dropped;

  private int stuckBeats;
  private int neededBeats;

  Follower(Core core, int leader) {
    this.core = core;
    this.leader = leader;
    this.term = core.term();
    this.acknowledgements = new Acknowledgements(core, leader);
    this.copies = new CopyReceiver(core, leader, this::copyInstalled);
  }

  int leader() {
    return leader;
  }

  void onHeartbeat(RaftMessage.Heartbeat beat) {
    round = Math.max(round, beat.round());
    if (beat.start() > 0) {
      start = beat.start();
      members = beat.members();
    }
    learn(beat.decided(), beat.decidedBits());
    asked.clear();
    copies.tick(beat.decided());
    helpIfNeeded(beat);
    askForCopyIfStuck();
    sync();
    if (synced()) {
      requestHoles(previousLast, full || crowded ? 1 : NEED_LIMIT);
      full = false;
      crowded = false;
      acknowledgements.repeat(beat.decided());
    }
    previousLast = beat.last();
    knownLast = Math.max(knownLast, beat.last());
    core.journal.record(1);
    sendStatus(beat.awaited());
  }

  /**
   * During a copy, entries cannot be applied from the log or trimmed. They would fill the WAL that
   * other groups share, so they are logged only while the leader has no majority without them.
   */
  private boolean bypassesLog() {
    return copies.active() && neededBeats == 0;
  }

  private void helpIfNeeded(RaftMessage.Heartbeat beat) {
    boolean needed = copies.active() && synced() && beat.decided() < previousLast;
    neededBeats = needed ? NEEDED_BEATS : Math.max(0, neededBeats - 1);
    if (needed) {
      copies.uncommitted().forEach(entry -> take(entry, beat.decided()));
    }
  }

  /** Requests the entries above the copy at once, before the leader trims them. */
  private void copyInstalled() {
    report();
    if (core.term() == term && core.roles.follower() == this) {
      asked.clear();
      sync();
      if (synced()) {
        requestHoles(knownLast, NEED_LIMIT);
      }
    }
  }

  /**
   * For an entry that can not be read here the leader sends one when it has trimmed that. Where the
   * disk has no room for one, whatever the log holds, a copy may need less.
   */
  private void askForCopyIfStuck() {
    boolean lacksRoom = full || core.applies.lacksRoom();
    boolean waits = (lacksRoom || core.applies.stuck()) && !copies.active();
    stuckBeats = waits ? stuckBeats + 1 : 0;
    if (stuckBeats > STUCK_BEATS && synced()) {
      long[] lost = lacksRoom ? new long[0] : new long[] {core.applies.applied() + 1};
      core.send(leader, new RaftMessage.Need(core.group, core.self, term, lost));
    }
  }

  void onAppend(RaftMessage.Append append) {
    knownLast = Math.max(knownLast, append.last());
    boolean waited = !asked.isEmpty() || refused || core.journal.decided() < dropped;
    refused = false;
    sync();
    for (LogEntry entry : append.entries()) {
      take(entry, append.decided());
    }
    copies.onEntries(append);
    learn(append.decided(), append.decidedBits());
    core.journal.record(Leader.RECORD_EVERY);
    if (core.journal.decided() - reported >= STATUS_EVERY) {
      sendStatus(false); // a leader short of log space waits to hear how far this one is
    }
    if (waited) {
      sync();
      if (asked.isEmpty() && synced() && !full && !crowded) {
        requestHoles(knownLast, refused ? 1 : NEED_LIMIT);
      }
    }
  }

  void onClose(RaftMessage.Close message) {
    close = message;
    sync();
  }

  void onCopyPiece(RaftMessage.CopyPiece piece) {
    copies.onPiece(piece);
  }

  /** The leader is followed no longer. */
  void abandon() {
    copies.abandon();
  }

  private boolean synced() {
    return core.journal.hard().barrierTerm() == term;
  }

  private void take(LogEntry entry, long decidedByLeader) {
    EntryHeader header = entry.header();
    Journal journal = core.journal;
    long index = header.index();
    asked.remove(index);
    if (index <= journal.snapshot().index()) {
      return;
    }
    if (synced() && header.segment() == term) {
      takeNew(entry);
    } else if (synced()
        || header.segment() == term
        || index <= journal.decided()
        || !journal.admits(header, true)) {
      return;
    } else if (index == journal.decided() + 1 && index <= decidedByLeader) {
      journal.append(entry, () -> {});
      journal.decide(index);
      journal.advance();
    } else if (wantedToClose(header)) {
      journal.append(new LogEntry(header.withBallot(term), entry.payload()), () -> {});
    }
  }

  private boolean wantedToClose(EntryHeader header) {
    Slot held = core.journal.slot(header.index());
    return close != null
        && core.journal.hard().closeBallot() != term
        && ofClosedSegment(header)
        && header.index() > close.base()
        && header.index() <= close.end()
        && header.kind() != EntryKind.NOOP
        && (held == null || !held.decided);
  }

  private void takeNew(LogEntry entry) {
    Journal journal = core.journal;
    long index = entry.index();
    Slot slot = journal.slot(index);
    if (slot != null) {
      Invariant.check(
          slot.header.segment() == term && slot.header.crc() == entry.header().crc(),
          "INV-RAFT-1",
          "two entries of term " + term + " at " + index);
      if (slot.durable) {
        acknowledgements.add(index);
      }
    } else if (index > journal.decided() + core.settings.acceptWindow()) {
      core.loop.reached(RaftProbe.ENTRY_TOO_EARLY);
      dropped = Math.max(dropped, index);
    } else if (index > journal.decided() && !bypassesLog()) {
      boolean lowest = lacking(index);
      if (!journal.admits(entry.header(), lowest)) {
        core.loop.reached(RaftProbe.ENTRY_REFUSED);
        refused = true;
        crowded |= lowest;
      } else if (!core.store.admit(entry.header())) {
        core.loop.reached(RaftProbe.NO_ROOM_FOR_ENTRY);
        full = true;
      } else {
        journal.append(entry, () -> acknowledgements.add(index));
        if (core.plants(PlantedBug.ACKNOWLEDGE_BEFORE_DURABLE)) {
          acknowledgements.add(index);
        }
      }
    }
  }

  /** Whether it is the lowest one missing while higher ones are held. */
  private boolean lacking(long index) {
    Journal journal = core.journal;
    for (long i = journal.decided() + 1; i < index; i++) {
      if (journal.slot(i) == null) {
        return false;
      }
    }
    return true;
  }

  private void learn(long decided, long[] bits) {
    Journal journal = core.journal;
    if (!synced()) {
      core.applies.poke();
      return;
    }
    boolean news = false;
    for (long i = journal.decided() + 1; i <= Math.min(decided, journal.last()); i++) {
      news |= decidesHeld(i);
    }
    for (int b = 0; b < bits.length * 64; b++) {
      if ((bits[b >> 6] >>> (b & 63) & 1) != 0) {
        news |= decidesHeld(decided + 1 + b);
      }
    }
    if (news) {
      journal.advance();
      core.applies.poke();
    }
  }

  /** Whether that is news. */
  private boolean decidesHeld(long index) {
    Slot slot = core.journal.slot(index);
    if (slot == null || slot.decided || slot.header.segment() != term) {
      return false;
    }
    slot.decided = true;
    return true;
  }

  private void sync() {
    if (synced() || copies.active()) {
      return;
    }
    if (start > 0) {
      raiseBarrier();
    } else if (close != null && core.journal.hard().closeBallot() != term) {
      closeSegment();
    }
  }

  private void raiseBarrier() {
    Journal journal = core.journal;
    HardState hard = journal.hard();
    if (hard.closeBallot() == term && hard.closeEnd() == start - 1) {
      for (long i = journal.decided() + 1; i < start; i++) {
        Slot slot = journal.slot(i);
        if (slot != null && closes(slot.header, hard.barrierTerm())) {
          journal.decide(i);
        }
      }
      journal.advance();
    }
    if (journal.decided() < start - 1) {
      requestRange(journal.decided() + 1, start - 1);
      return;
    }
    if (!core.plants(PlantedBug.REVIVE_GHOST)) {
      journal.truncateFrom(journal.decided() + 1);
    }
    journal.save(journal.hard().withBarrier(term, start, members), this::report);
    core.applies.poke();
  }

  private void closeSegment() {
    Journal journal = core.journal;
    HardState hard = journal.hard();
    recogniseServed();
    if (journal.decided() < close.base() && !agreesBeforeCopy()) {
      requestRange(journal.decided() + 1, close.base());
      return;
    }
    if (journal.decided() < close.base()) {
      core.loop.reached(RaftProbe.CLOSED_WITH_HOLES);
    }
    HardState next = hard;
    if (hard.barrierTerm() < close.segment()) {
      journal.truncateFrom(Math.max(journal.decided() + 1, close.segmentStart()));
      next = hard.withBarrier(close.segment(), close.segmentStart(), close.segmentMembers());
      journal.save(next, () -> {});
    }
    TreeSet<Long> empty = new TreeSet<>();
    for (long index : close.empty()) {
      empty.add(index);
    }
    List<Long> missing = new ArrayList<>();
    for (long i = Math.max(journal.decided(), close.base()) + 1; i <= close.end(); i++) {
      Slot slot = journal.slot(i);
      boolean noop = slot != null && slot.header.kind() == EntryKind.NOOP;
      boolean fits = slot != null && ofClosedSegment(slot.header);
      if (empty.contains(i)) {
        if (!noop || !fits) {
          journal.append(LogEntry.noop(i, close.segment(), term), () -> {});
        }
      } else if (!fits || noop) {
        missing.add(i);
      }
    }
    if (!missing.isEmpty()) {
      request(missing);
      return;
    }
    journal.truncateFrom(Math.max(close.end(), journal.decided()) + 1);
    journal.save(next.withClose(term, close.end()), this::report);
  }

  /** What it holds of the segment that its leader had decided in service needs no asking. */
  private void recogniseServed() {
    Journal journal = core.journal;
    if (journal.hard().barrierTerm() != close.segment()) {
      return;
    }
    for (long i = journal.decided() + 1; i <= close.served(); i++) {
      if (servedEntry(journal.slot(i))) {
        journal.decide(i);
      }
    }
    journal.advance();
  }

  /**
   * Whether the segment's end may be agreed upon though decided entries below it are missing here:
   * the leader has trimmed them, and can send a copy only once the segment is closed. They are held
   * by the majority that decided them, to which this replica does not belong; so nothing is lost by
   * its agreement, as long as it claims to hold nothing there that it can not vouch for. Who agrees
   * vouches for its entries of the segment, so an undecided one below the base is in the way. What
   * it has of older segments stays, and counts for nothing until the copy, or the leader's log,
   * says what it is: it may be the only other copy of a decided entry.
   */
  private boolean agreesBeforeCopy() {
    Journal journal = core.journal;
    if (journal.decided() >= close.trimmed()) {
      return false;
    }
    for (long i = journal.decided() + 1; i <= close.base(); i++) {
      Slot slot = journal.slot(i);
      if (slot != null && !slot.decided && slot.header.segment() == close.segment()) {
        return false;
      }
    }
    return true;
  }

  private boolean servedEntry(Slot slot) {
    return slot != null
        && slot.header.segment() == close.segment()
        && slot.header.kind() != EntryKind.NOOP;
  }

  private boolean ofClosedSegment(EntryHeader header) {
    return closes(header, close.segment());
  }

  private boolean closes(EntryHeader header, long segment) {
    return header.segment() == segment || core.plants(PlantedBug.REVIVE_GHOST);
  }

  private void requestHoles(long upTo, int count) {
    if (bypassesLog()) {
      return;
    }
    List<Long> missing = new ArrayList<>();
    long most = Math.min(upTo, core.journal.decided() + core.settings.acceptWindow());
    for (long i = core.journal.decided() + 1; i <= most && missing.size() < count; i++) {
      if (core.journal.slot(i) == null) {
        missing.add(i);
      }
    }
    if (!missing.isEmpty()) {
      core.loop.reached(RaftProbe.HOLES_REQUESTED);
    }
    request(missing);
  }

  private void requestRange(long from, long to) {
    List<Long> missing = new ArrayList<>();
    for (long i = from; i <= to && missing.size() < NEED_LIMIT; i++) {
      missing.add(i);
    }
    request(missing);
  }

  private void request(List<Long> missing) {
    if (missing.isEmpty() || !asked.isEmpty()) {
      return; // one request at a time; the next heartbeat clears what never came
    }
    asked.addAll(missing.subList(0, Math.min(NEED_LIMIT, missing.size())));
    long[] indices = asked.stream().mapToLong(Long::longValue).toArray();
    core.send(leader, new RaftMessage.Need(core.group, core.self, term, indices));
  }

  /** Something is durable that the leader waits for. */
  private void report() {
    sendStatus(true);
  }

  private void sendStatus(boolean awaited) {
    if (core.term() != term || !core.roles.alive()) {
      return;
    }
    reported = core.journal.decided();
    HardState durable = core.journal.durableHard();
    core.send(
        leader,
        new RaftMessage.Status(
            core.group,
            core.self,
            term,
            round,
            durable.barrierTerm(),
            durable.closeBallot(),
            core.journal.decided(),
            core.applies.applied(),
            awaited));
  }
}
