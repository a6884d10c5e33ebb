package io.polarj.verify.storage.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.replica.ReplicaStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Three survivors of six replicas recover every acknowledged write, although each has holes. */
class SurvivorMergeTest {
  private static final int SEEDS = Boolean.getBoolean("polarj.campaign") ? 20_000 : 200;
  private static final int BLOCKS = 16;

  private RaftScript script;
  private Random random;
  private final Map<Integer, Integer> acknowledged = new TreeMap<>();

  @Test
  void noAcknowledgedWriteIsLostWhereverTheMergeIsInterrupted() {
    for (int seed = 0; seed < SEEDS; seed++) {
      writeWithHoles(seed);
      int[] survivors = anyOf(3);
      script.pass(1300);
      for (int id : survivors) {
        assertThat(merge(id, survivors)).as("seed %d", seed).isEqualTo(Outcome.OK);
        disturb(survivors);
      }
      disturb(survivors);
      int leader = awaitLeader(seed, survivors);
      for (var write : acknowledged.entrySet()) {
        assertThat(script.read(leader, write.getKey(), survivors))
            .as("seed %d, block %d", seed, write.getKey())
            .isEqualTo(write.getValue());
      }
      assertThat(script.replica(leader).members().voters()).hasSize(3);
    }
  }

  @Test
  void twoSurvivorsAreRefused() {
    writeWithHoles(1);
    script.pass(1300);
    int[] survivors = anyOf(2);
    assertThat(merge(survivors[0], survivors)).isEqualTo(Outcome.INVALID);
  }

  @Test
  void groupWithALeaderRefusesToMerge() {
    start(1);
    script.elect(1, 2, 3, 4, 5, 6);
    assertThat(merge(2, 2, 3, 4)).isEqualTo(Outcome.BUSY);
  }

  private void start(int seed) {
    script = new RaftScript(6, 32);
    random = new Random(seed);
    acknowledged.clear();
  }

  /** Each write reaches a different set of followers, and some reach no majority. */
  private void writeWithHoles(int seed) {
    start(seed);
    int[] all = IntStream.rangeClosed(1, 6).toArray();
    int leader = awaitLeader(seed, all);
    for (int block = 0; block < BLOCKS; block++) {
      if (random.nextInt(8) == 0) {
        script.restart(leader);
        leader = awaitLeader(seed, anyOf(4 + random.nextInt(3)));
      }
      List<Outcome> answers = new ArrayList<>();
      script.write(leader, block + 1, 1, block, block + 1, answers);
      int[] reached = Arrays.copyOf(anyOf(3 + random.nextInt(2)), 5);
      reached[4] = leader;
      script.exchange(reached);
      if (answers.equals(List.of(Outcome.OK))) {
        acknowledged.put(block, block + 1);
      }
    }
    script.restart(leader);
  }

  private Outcome merge(int id, int... survivors) {
    List<Outcome> answers = new ArrayList<>();
    script
        .replica(id)
        .mergeSurvivors(
            Arrays.stream(survivors)
                .mapToObj(node -> new GroupMember(node, SimNode.address(node)))
                .toList(),
            answers::add);
    script.exchange();
    assertThat(answers).hasSize(1);
    return answers.getFirst();
  }

  /** Lets the survivors campaign while messages are lost and one of them may restart. */
  private void disturb(int[] survivors) {
    for (int round = random.nextInt(4); round > 0; round--) {
      script.pass(1300);
      script.fire(survivors[random.nextInt(3)]);
      script.exchange(sent ->
          contains(survivors, sent.from())
              && contains(survivors, sent.to())
              && random.nextInt(6) > 0);
      if (random.nextBoolean()) {
        script.restart(survivors[random.nextInt(3)]);
      }
    }
    script.pass(1300);
  }

  private int awaitLeader(int seed, int... group) {
    for (int step = 0; step < 2_000; step++) {
      script.pass(25);
      for (int id : group) {
        script.fire(id);
        script.exchange(group);
        if (script.replica(id).status().serving() && script.read(id, 0, group) >= 0) {
          return id;
        }
      }
    }
    List<ReplicaStatus> states =
        Arrays.stream(group).mapToObj(id -> script.replica(id).status()).toList();
    throw new AssertionError("seed " + seed + ": no leader among " + states);
  }

  private int[] anyOf(int count) {
    List<Integer> ids = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6));
    Collections.shuffle(ids, random);
    return ids.stream().limit(count).mapToInt(id -> id).toArray();
  }

  private static boolean contains(int[] ids, int id) {
    return Arrays.stream(ids).anyMatch(each -> each == id);
  }
}
