package io.polarj.tools.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * The faults that overlap in one round of a campaign.
 *
 * @param server the ChunkServer that a minority fault hits
 * @param backup whether a backup begins with the round
 */
record Round(List<Fault> faults, int server, boolean backup) {
  private static final int SERVERS = 3;

  /** Each allowed fault leads a round in turn, and others join it at random. */
  static List<Round> plan(Set<Fault> allowed, int count, long seed) {
    Random random = new Random(seed);
    List<Fault> leaders = new ArrayList<>();
    List<Round> rounds = new ArrayList<>();
    while (rounds.size() < count) {
      if (leaders.isEmpty()) {
        leaders.addAll(allowed.stream().sorted().toList());
        Collections.shuffle(leaders, random);
      }
      List<Fault> faults = new ArrayList<>(List.of(leaders.removeLast()));
      for (Fault.Target target : Fault.Target.values()) {
        List<Fault> others =
            Arrays.stream(Fault.values())
                .filter(fault -> fault.target() == target && allowed.contains(fault))
                .toList();
        if (target != faults.getFirst().target() && !others.isEmpty() && random.nextInt(4) == 0) {
          faults.add(others.get(random.nextInt(others.size())));
        }
      }
      faults.sort(Comparator.comparing(Fault::target));
      rounds.add(new Round(faults, 1 + random.nextInt(SERVERS), random.nextInt(4) == 0));
    }
    return rounds;
  }

  boolean interruptsCommits() {
    return faults.stream().anyMatch(Fault::interruptsCommits);
  }
}
