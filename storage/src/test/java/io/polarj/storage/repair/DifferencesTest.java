package io.polarj.storage.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.raft.log.Membership;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The divergent replica is one voter that differs from an agreeing majority in every such block.
 */
final class DifferencesTest {
  private static final Membership THREE = members(3, 0);

  private static Membership members(int voters, int learners) {
    List<GroupMember> all =
        IntStream.rangeClosed(1, voters + learners)
            .mapToObj(node -> new GroupMember(node, new Address("h", node)))
            .toList();
    return new Membership(4, all.subList(0, voters), all.subList(voters, voters + learners));
  }

  private static int outlier(Membership members, Integer... digests) {
    Map<Integer, Integer> byNode = new TreeMap<>();
    for (int i = 0; i < digests.length; i++) {
      if (digests[i] != null) {
        byNode.put(i + 1, digests[i]);
      }
    }
    return Differences.outlier(members, byNode);
  }

  @Test
  void voterThatDiffersFromAnAgreeingMajorityIsDivergent() {
    assertThat(outlier(THREE, 7, 7, 8)).isEqualTo(3);
    assertThat(outlier(THREE, 8, 7, 7)).isEqualTo(1);
    assertThat(outlier(members(5, 0), 7, 8, 7, 7, 7)).isEqualTo(2);
  }

  @Test
  void noVoterIsDivergentWithoutAnAgreeingMajority() {
    assertThat(outlier(THREE, 7, 7, 7)).isZero();
    assertThat(outlier(THREE, 7, 8, 9)).isZero();
    assertThat(outlier(THREE, 7, null, 8)).isZero();
    assertThat(outlier(members(2, 0), 7, 8)).isZero();
    assertThat(outlier(members(1, 1), 7, 8)).isZero();
    assertThat(outlier(members(5, 0), 7, 8, 8, 7, 7)).isZero();
  }

  @Test
  void learnersMustAgreeAndAreNeverIdentified() {
    assertThat(outlier(members(3, 1), 7, 8, 7, 7)).isEqualTo(2);
    assertThat(outlier(members(3, 1), 7, 8, 7, 8)).isZero();
    assertThat(outlier(members(3, 1), 7, 7, 7, 8)).isZero();
  }

  @Test
  void divergentVoterMustBeTheSameInAllBlocksOfOneTermAndMembership() {
    Differences differences = new Differences();
    differences.renew(5, THREE);
    assertThat(differences.outlier(5, THREE)).isZero();
    differences.put(1, new TreeSet<>(List.of(2)), 2);
    differences.put(4, new TreeSet<>(List.of(2)), 2);
    assertThat(differences.outlier(5, THREE)).isEqualTo(2);
    assertThat(differences.outlier(6, THREE)).isZero();
    assertThat(differences.outlier(5, members(3, 1))).isZero();
    differences.put(9, new TreeSet<>(List.of(3)), 3);
    assertThat(differences.outlier(5, THREE)).isZero();
    differences.put(9, new TreeSet<>(), 0);
    assertThat(differences.outlier(5, THREE)).isEqualTo(2);
    differences.renew(6, members(2, 0));
    assertThat(differences.blocks()).isEqualTo(2);
    assertThat(differences.outlier(6, members(2, 0))).isZero();
  }
}
