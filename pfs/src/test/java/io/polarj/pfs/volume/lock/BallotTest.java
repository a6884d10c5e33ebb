package io.polarj.pfs.volume.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Model-checks that at most one owner is chosen.
 *
 * <p>Explores every interleaving of two hosts that run two ballots each. A third block was left by
 * an earlier host that died at any point of its ballots. A step starts a write, applies it, reads
 * one block, or kills a host.
 */
final class BallotTest {
  private static final int HOSTS = 2;
  private static final int BLOCKS = 3;
  private static final int BALLOTS = 2;
  private static final int EXPECTED_STATES = 14_655;

  private enum Phase {
    IDLE,
    WRITING,
    READING,
    DONE
  }

  /**
   * One host's phase, the blocks it has read in this round, and the number of ballots it started.
   */
  private record HostState(
      Phase at,
      Ballot ballot,
      LockBlock known,
      List<LockBlock> read,
      int begun,
      LockOwner chosen) {}

  /** The global state. */
  private record State(List<LockBlock> volume, List<HostState> hosts) {}

  /** The bug to inject, if any. */
  private enum Mutant {
    NONE,
    READ_BEFORE_DURABLE,
    IGNORE_ACCEPTED
  }

  private record Result(int states, List<Set<LockOwner>> broken) {}

  @Test
  void oneOwnerAtMostIsChosenInEveryInterleaving() {
    Result result = explore(Mutant.NONE);
    assertThat(result.broken()).isEmpty();
    assertThat(result.states()).isEqualTo(EXPECTED_STATES);
  }

  @Test
  void readingBeforeTheOwnBlockIsDurableIsFound() {
    assertThat(explore(Mutant.READ_BEFORE_DURABLE).broken()).isNotEmpty();
  }

  @Test
  void ignoringWhatOthersAcceptedIsFound() {
    assertThat(explore(Mutant.IGNORE_ACCEPTED).broken()).isNotEmpty();
  }

  private static Result explore(Mutant mutant) {
    Set<State> seen = new HashSet<>();
    ArrayDeque<State> open = new ArrayDeque<>();
    List<Set<LockOwner>> broken = new ArrayList<>();
    for (LockBlock third : thirdHostBlocks()) {
      List<LockBlock> volume = List.of(LockBlock.unused(1), LockBlock.unused(2), third);
      HostState[] hosts = new HostState[HOSTS];
      for (int h = 0; h < HOSTS; h++) {
        LockBlock mine = LockBlock.unused(h + 1).claimedBy("h", 100 + h, 1);
        hosts[h] = new HostState(Phase.IDLE, null, mine, List.of(), 0, null);
      }
      open.add(new State(volume, List.of(hosts)));
    }
    seen.addAll(open);
    while (!open.isEmpty()) {
      State state = open.poll();
      Set<LockOwner> chosen = new HashSet<>();
      state.hosts().forEach(host -> chosen.add(host.chosen()));
      chosen.remove(null);
      LockBlock third = state.volume().get(2);
      if (third.vote().accepted() > 0) {
        chosen.add(third.vote().value()); // it ran alone, so its ballot may have succeeded
      }
      if (chosen.size() > 1) {
        broken.add(chosen);
        continue;
      }
      for (int h = 0; h < HOSTS; h++) {
        for (State next : steps(state, h, mutant)) {
          if (seen.add(next)) {
            open.add(next);
          }
        }
      }
    }
    return new Result(seen.size(), broken);
  }

  /** Returns the blocks of a host that died before, between or after the phases of its ballot. */
  private static List<LockBlock> thirdHostBlocks() {
    LockBlock empty = LockBlock.unused(3).claimedBy("h", 102, 1);
    long early = Ballot.numberAbove(0, 3);
    long late = Ballot.numberAbove(early, 3);
    LockOwner third = new LockOwner(3, 102);
    return List.of(
        empty,
        empty.voting(1, early, 0, LockOwner.NONE),
        empty.voting(1, early, early, third),
        empty.voting(1, late, 0, LockOwner.NONE),
        empty.voting(1, late, early, third),
        empty.voting(1, late, late, third));
  }

  private static List<State> steps(State state, int h, Mutant mutant) {
    HostState host = state.hosts().get(h);
    List<State> next = new ArrayList<>();
    switch (host.at()) {
      case IDLE -> {
        if (host.begun() < BALLOTS) {
          next.add(with(state, h, begin(host, state.volume())));
        }
      }
      case WRITING -> {
        List<LockBlock> volume = new ArrayList<>(state.volume());
        volume.set(h, host.ballot().block());
        HostState reading =
            new HostState(
                Phase.READING, host.ballot(), host.ballot().block(), List.of(), host.begun(), null);
        if (mutant == Mutant.READ_BEFORE_DURABLE && host.read().size() < BLOCKS - 1) {
          next.add(with(state, h, readOne(state, h, host)));
        } else if (mutant == Mutant.READ_BEFORE_DURABLE) {
          State durable = new State(List.copyOf(volume), state.hosts());
          next.add(with(durable, h, count(host, mutant)));
        } else {
          next.add(with(new State(List.copyOf(volume), state.hosts()), h, reading));
        }
      }
      case READING -> {
        HostState after = readOne(state, h, host);
        next.add(with(state, h, after.read().size() == BLOCKS - 1 ? count(after, mutant) : after));
      }
      case DONE -> {
        return next;
      }
    }
    // The host may also die here, and its writes remain.
    next.add(
        with(
            state,
            h,
            new HostState(Phase.DONE, null, host.known(), List.of(), BALLOTS, host.chosen())));
    return next;
  }

  private static HostState begin(HostState host, List<LockBlock> volume) {
    long highest = 0;
    for (LockBlock block : volume) {
      highest = Math.max(highest, block.vote().ballot());
    }
    int slot = host.known().slot();
    Ballot ballot =
        Ballot.begin(host.known(), 1, Ballot.numberAbove(highest, slot), host.known().identity());
    return new HostState(Phase.WRITING, ballot, host.known(), List.of(), host.begun() + 1, null);
  }

  /** Reads the next block of another host, in volume order. */
  private static HostState readOne(State state, int h, HostState host) {
    List<LockBlock> read = new ArrayList<>(host.read());
    int at = read.size() < h ? read.size() : read.size() + 1;
    read.add(state.volume().get(at));
    return new HostState(
        host.at(), host.ballot(), host.known(), List.copyOf(read), host.begun(), null);
  }

  private static HostState count(HostState host, Mutant mutant) {
    List<LockBlock> others = new ArrayList<>(host.read());
    if (mutant == Mutant.IGNORE_ACCEPTED) {
      others.replaceAll(o -> o.voting(o.vote().term(), o.vote().ballot(), 0, LockOwner.NONE));
    }
    LockBlock durable = host.ballot().block();
    return switch (host.ballot().read(others)) {
      case Ballot.Continue more ->
          new HostState(Phase.WRITING, more.next(), durable, List.of(), host.begun(), null);
      case Ballot.Preempted preempted ->
          new HostState(Phase.IDLE, null, durable, List.of(), host.begun(), null);
      case Ballot.Over over -> new HostState(Phase.DONE, null, durable, List.of(), BALLOTS, null);
      case Ballot.Chosen chosen ->
          new HostState(Phase.DONE, null, durable, List.of(), BALLOTS, chosen.owner());
    };
  }

  private static State with(State state, int h, HostState host) {
    HostState[] hosts = state.hosts().toArray(HostState[]::new);
    hosts[h] = host;
    return new State(state.volume(), Arrays.asList(hosts));
  }
}
