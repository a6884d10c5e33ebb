package io.polarj.testbed.campaign;

import io.polarj.testbed.campaign.Round.Role;
import io.polarj.testbed.campaign.Round.Victim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Deals one endless sequence of rounds, which the seed determines. Except in {@link #chained},
 * every fault leads a round before any leads another. Not thread-safe.
 */
@NullMarked
public final class FaultDeck {
  /** The primary's host is the victim twice as often as each of the others. */
  private static final List<Victim> VICTIMS =
      List.of(Victim.PRIMARY, Victim.PRIMARY, Victim.ACTIVE_POLARCTRL, Victim.REPLICA);

  private static final List<Integer> LOSS_PERCENTS = List.of(1, 3, 5, 10);

  private final List<Fault> allowed;
  private final List<Role> roles;
  private final List<Fault> leaders = new ArrayList<>();
  private final Random random;
  private final SplittableRandom storageRandom;

  public FaultDeck(Set<Fault> allowed, long seed) {
    this(allowed, List.of(Role.values()), seed);
  }

  /** {@code roles}: those that have a process of their own. */
  public FaultDeck(Collection<Fault> allowed, List<Role> roles, long seed) {
    this.allowed = allowed.stream().sorted().toList();
    this.roles = roles;
    random = new Random(seed);
    storageRandom = new SplittableRandom(seed);
  }

  /** One fault per round, in the order of their declaration. */
  public Stream<Round> inTurn() {
    return deal(number -> List.of(allowed.get((number - 1) % allowed.size())));
  }

  /** One fault per round, in random order. */
  public Stream<Round> shuffled() {
    return deal(_ -> List.of(nextLeader()));
  }

  /** Faults with other targets join each round's leader at random. */
  public Stream<Round> overlapping() {
    return deal(_ -> join(nextLeader()));
  }

  /**
   * Draws each fault independently, so one that is allowed twice comes twice as often. In three
   * cases of ten, a further fault follows in the same round.
   */
  public Stream<Round> chained() {
    return deal(_ -> {
      List<Fault> faults = new ArrayList<>();
      do {
        faults.add(pick(allowed));
      } while (random.nextInt(10) < 3);
      return faults;
    });
  }

  private Stream<Round> deal(IntFunction<List<Fault>> faults) {
    return Stream.iterate(1, number -> number + 1)
        .map(number ->
            new Round(
                number,
                faults.apply(number),
                pick(VICTIMS),
                pick(roles),
                random.nextInt(2),
                pick(LOSS_PERCENTS),
                Duration.ofSeconds(random.nextInt(3, 20)),
                Duration.ofMillis(random.nextInt(1_000)),
                Duration.ofMillis(random.nextInt(Round.MAX_HOLD_MILLIS)),
                storageRandom.nextInt(Integer.MAX_VALUE),
                storageRandom.nextInt(4) == 0));
  }

  private Fault nextLeader() {
    if (leaders.isEmpty()) {
      leaders.addAll(allowed);
      Collections.shuffle(leaders, random);
    }
    return leaders.removeLast();
  }

  private List<Fault> join(Fault leader) {
    List<Fault> faults = new ArrayList<>(List.of(leader));
    for (Fault.Target target : Fault.Target.values()) {
      List<Fault> others = allowed.stream().filter(fault -> fault.target() == target).toList();
      if (target != leader.target() && !others.isEmpty() && random.nextInt(4) == 0) {
        faults.add(pick(others));
      }
    }
    faults.sort(Comparator.comparing(Fault::target));
    return faults;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
