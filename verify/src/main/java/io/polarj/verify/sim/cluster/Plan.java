package io.polarj.verify.sim.cluster;

import io.polarj.testbed.campaign.Fault;
import io.polarj.verify.sim.rewrite.Rules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Everything that decides a run, apart from the code.
 *
 * @param faults empty for all, with a bias towards failovers
 */
@NullMarked
public record Plan(long seed, int rounds, List<Fault> faults, Layout layout, Mutant mutant) {
  /** The faults that a simulated cluster offers. */
  public static final List<Fault> FAULTS =
      List.of(
          Fault.KILL,
          Fault.KILLED_SERVER,
          Fault.KILL_PROXY,
          Fault.KILLED_POLARCTRL,
          Fault.KILL_SUCCESSOR,
          Fault.KILL_HOST,
          Fault.POWER_LOSS_EVERYWHERE,
          Fault.FREEZE,
          Fault.FREEZE_ROLE,
          Fault.FREEZE_HOST,
          Fault.SWITCHOVER,
          Fault.DROP_OUTGOING,
          Fault.DROP_INCOMING,
          Fault.DROP_LINK,
          Fault.ISOLATE_NODE,
          Fault.BREAK_LINKS,
          Fault.KILL_UNHEARD_NODE,
          Fault.PACKET_LOSS,
          Fault.SLOW_DISK,
          Fault.FULL_DISK,
          Fault.CLOCK_JUMP,
          Fault.STUTTER_PROCESS,
          Fault.STUTTER_HOST,
          Fault.STUTTER_EVERYWHERE,
          Fault.IDLE);

  private static final List<Fault> DEPOSING =
      List.of(Fault.KILL, Fault.KILL, Fault.SWITCHOVER, Fault.SWITCHOVER, Fault.ISOLATE_NODE);

  /** Makes three faults in five come from {@link #DEPOSING}, since failovers are the subject. */
  private static final int DEPOSING_COPIES = 8;

  /** Reads the result of {@link #encode}. */
  public static Plan decode(String text) {
    String[] parts = text.split(":", -1);
    return new Plan(
        Long.parseLong(parts[0]),
        Integer.parseInt(parts[1]),
        Arrays.stream(parts[2].split(",", -1))
            .filter(s -> !s.isEmpty())
            .map(Fault::valueOf)
            .toList(),
        Layout.valueOf(parts[3]),
        Mutant.valueOf(parts[4]));
  }

  public String encode() {
    String names = faults.stream().map(Fault::name).collect(Collectors.joining(","));
    return seed + ":" + rounds + ":" + names + ":" + layout.name() + ":" + mutant.name();
  }

  /** The options of {@code polarj sim database replay} for this run. */
  public String options() {
    String names = faults.stream().map(Fault::toString).collect(Collectors.joining(","));
    return "--seed %d --rounds %d".formatted(seed, rounds)
        + (faults.isEmpty() ? "" : " --faults " + names)
        + (layout == Layout.SINGLE ? "" : " --layout " + layout)
        + (mutant == Mutant.NONE ? "" : " --mutant " + mutant);
  }

  public Rules rules() {
    return Substitutes.RULES
        .and(FlushWatch.REDIRECTS)
        .and(LeaseWatch.REDIRECTS)
        .and(PurgeWatch.REDIRECTS)
        .and(SlowReaders.REDIRECTS)
        .and(SmallLimits.REDIRECTS);
  }

  /** The faults to draw from, each as often as its weight. */
  List<Fault> weightedFaults() {
    if (!faults.isEmpty()) {
      return faults;
    }
    List<Fault> all = new ArrayList<>(FAULTS);
    Collections.nCopies(DEPOSING_COPIES, DEPOSING).forEach(all::addAll);
    return all;
  }
}
