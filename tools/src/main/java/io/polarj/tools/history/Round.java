package io.polarj.tools.history;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The faults that overlap in one round of a campaign.
 *
 * @param server the ChunkServer that a minority fault hits
 * @param backup whether a backup begins with the round
 */
record Round(List<Fault> faults, int server, boolean backup) {
  private static final int SERVERS = 3;

  static List<Round> plan(Set<Fault> allowed, int count, long seed) {
    Random random = new Random(seed);
    var deck = new FaultDeck<>(allowed, Fault::target, random);
    return Stream.generate(
            () -> new Round(deck.next(), 1 + random.nextInt(SERVERS), random.nextInt(4) == 0))
        .limit(count)
        .toList();
  }

  boolean interruptsCommits() {
    return faults.stream().anyMatch(Fault::interruptsCommits);
  }
}
