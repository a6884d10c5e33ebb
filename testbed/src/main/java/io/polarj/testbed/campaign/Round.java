package io.polarj.testbed.campaign;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The faults that overlap in one round, and the seed's choices for them.
 *
 * @param number counts from 1
 * @param victim the one real host of three that all faults hit, so that a majority remains
 * @param role the process that a fault of one role hits
 * @param peer chooses between two hosts that qualify: 0 or 1
 * @param idle the length of an idle period
 * @param lead the time from the start of the load to the faults
 * @param hold the minimum time that the faults last
 * @param server chooses a ChunkServer, modulo their number
 * @param backup whether a backup begins with the round
 */
@NullMarked
public record Round(
    int number,
    List<Fault> faults,
    Victim victim,
    Role role,
    int peer,
    int lossPercent,
    Duration idle,
    Duration lead,
    Duration hold,
    int server,
    boolean backup) {
  static final int MAX_HOLD_MILLIS = 6_000;

  /** What the victim runs when the round begins. */
  public enum Victim {
    PRIMARY,
    ACTIVE_POLARCTRL,
    REPLICA
  }

  public enum Role {
    NODE,
    CHUNKSERVER,
    POLARCTRL,
    PROXY,
    SUPERVISOR
  }

  /** Scales the deck's choice of {@link #hold} to this range. */
  public Round lasting(int minMillis, int maxMillis) {
    Duration scaled =
        hold.multipliedBy(maxMillis - minMillis).dividedBy(MAX_HOLD_MILLIS).plusMillis(minMillis);
    return new Round(
        number, faults, victim, role, peer, lossPercent, idle, lead, scaled, server, backup);
  }

  public boolean hits(Fault.Target... targets) {
    return faults.stream().map(Fault::target).anyMatch(List.of(targets)::contains);
  }

  public boolean has(Fault fault) {
    return faults.contains(fault);
  }

  /** Whether the victim's proxy may stop, or be killed by its supervisor after a freeze. */
  public boolean mayEndProxy() {
    boolean oneRole = has(Fault.KILL_ROLE) || has(Fault.FREEZE_ROLE);
    return oneRole
        ? role == Role.PROXY || role == Role.SUPERVISOR
        : hits(Fault.Target.PROCESSES) && !has(Fault.KILL_SUCCESSOR);
  }

  /** A frozen process keeps its connections, so its clients' transactions may keep their locks. */
  public boolean mayKeepLocks() {
    return has(Fault.FREEZE_HOST)
        || (has(Fault.FREEZE_ROLE) && (role == Role.PROXY || role == Role.SUPERVISOR));
  }

  @Override
  public String toString() {
    return faults.stream().map(this::describe).collect(Collectors.joining(" + "));
  }

  private String describe(Fault fault) {
    return switch (fault) {
      case IDLE -> fault + " " + idle.toSeconds() + " s";
      case PACKET_LOSS -> fault + " " + lossPercent + "%";
      case KILL_ROLE, FREEZE_ROLE -> fault + " " + role.name().toLowerCase(Locale.ROOT);
      default -> fault.toString();
    };
  }
}
