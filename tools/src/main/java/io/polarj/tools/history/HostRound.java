package io.polarj.tools.history;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The faults that overlap in one round of a campaign on three hosts. All hit the same host, so a
 * majority remains. The seed determines every field.
 *
 * @param number counts from 1
 * @param role the process that a fault of one role hits
 * @param peer chooses between two hosts that qualify: 0 or 1
 * @param idle the length of an idle period
 * @param lead the time from the start of the load to the faults
 * @param hold the minimum time that the faults last
 */
@NullMarked
record HostRound(
    int number,
    List<HostFault> faults,
    Victim victim,
    Role role,
    int peer,
    int lossPercent,
    Duration idle,
    Duration lead,
    Duration hold) {
  /** The primary's host is the victim twice as often as each of the others. */
  private static final List<Victim> VICTIMS =
      List.of(Victim.PRIMARY, Victim.PRIMARY, Victim.ACTIVE_POLARCTRL, Victim.REPLICA);

  private static final List<Integer> LOSS_PERCENTS = List.of(1, 3, 5, 10);

  /** What the victim runs when the round begins. */
  enum Victim {
    PRIMARY,
    ACTIVE_POLARCTRL,
    REPLICA
  }

  enum Role {
    NODE,
    CHUNKSERVER,
    POLARCTRL,
    PROXY,
    SUPERVISOR
  }

  static List<HostRound> plan(Set<HostFault> allowed, List<Role> roles, int count, long seed) {
    Random random = new Random(seed);
    var deck = new FaultDeck<>(allowed, HostFault::target, random);
    return IntStream.rangeClosed(1, count)
        .mapToObj(number ->
            new HostRound(
                number,
                deck.next(),
                pick(VICTIMS, random),
                pick(roles, random),
                random.nextInt(2),
                pick(LOSS_PERCENTS, random),
                Duration.ofSeconds(random.nextInt(3, 20)),
                Duration.ofMillis(random.nextInt(1_000)),
                Duration.ofMillis(random.nextInt(6_000))))
        .toList();
  }

  private static <T> T pick(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  boolean has(HostFault fault) {
    return faults.contains(fault);
  }

  /** A frozen process keeps its connections, so its clients' transactions may keep their locks. */
  boolean mayKeepLocks() {
    return has(HostFault.FREEZE_HOST)
        || (has(HostFault.FREEZE_ROLE) && (role == Role.PROXY || role == Role.SUPERVISOR));
  }

  @Override
  public String toString() {
    return faults.stream().map(this::describe).collect(Collectors.joining(" + "));
  }

  private String describe(HostFault fault) {
    return switch (fault) {
      case IDLE -> fault + " " + idle.toSeconds() + " s";
      case PACKET_LOSS -> fault + " " + lossPercent + "%";
      case KILL_ROLE, FREEZE_ROLE -> fault + " " + role.name().toLowerCase(Locale.ROOT);
      default -> fault.toString();
    };
  }
}
