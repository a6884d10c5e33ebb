package io.polarj.polarctrl.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.TopologyMessage.MemberHeartbeat;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class ElectionTest implements Coordinator.Storage {
  private Topology stored = Topology.empty("db");

  @Test
  void aRestartedNodeKeepsItsPortAtItsHostsNewAddress() {
    Election election = new Election(stored, this);
    election.heartbeat(heartbeat(1, new Address("old", 3407)));
    election.heartbeat(heartbeat(2, new Address("new", 3408)));

    assertThat(stored.member("node-1").map(Member::sqlAddress)).contains(new Address("new", 3407));
  }

  @Test
  void aPrimaryThatOnlyAReplicaHearsServesUntilThatEndsToo() {
    Election election = new Election(stored, this);
    election.heartbeat(beat("node-1", MemberState.JOINING, 0, /* heardPrimary= */ false));
    election.heartbeat(beat("node-1", MemberState.PRIMARY, 1, /* heardPrimary= */ false));
    for (int tick = 0; tick < 100; tick++) {
      election.tick();
      election.heartbeat(beat("node-2", MemberState.REPLICA, 1, tick % 5 == 0));
      assertThat(election.view(0, 0).servingPrimary().map(Member::name)).contains("node-1");
    }
    for (int tick = 0; tick < 20; tick++) {
      election.tick();
      election.heartbeat(beat("node-2", MemberState.REPLICA, 1, /* heardPrimary= */ false));
    }
    assertThat(election.view(0, 0).servingPrimary()).isEmpty();
  }

  @Test
  void reportsAboutAnEarlierPrimaryDoNotCount() {
    Election election = new Election(stored, this);
    election.heartbeat(beat("node-1", MemberState.JOINING, 0, /* heardPrimary= */ false));
    for (int tick = 0; tick < 25; tick++) {
      election.tick();
      election.heartbeat(beat("node-2", MemberState.REPLICA, 0, /* heardPrimary= */ true));
    }
    assertThat(election.view(0, 0).servingPrimary()).isEmpty();
    election.heartbeat(beat("node-2", MemberState.REPLICA, 1, /* heardPrimary= */ false));
    assertThat(election.view(0, 0).servingPrimary()).isEmpty();
  }

  private static MemberHeartbeat beat(
      String node, MemberState state, long term, boolean heardPrimary) {
    Address address = new Address(node, 3407);
    Member member = new Member(node, Member.Phase.RUNNING, 1, 1, address, address);
    return new MemberHeartbeat("db", member, 1, state, term, 0, 0, true, 30, heardPrimary, false);
  }

  private static MemberHeartbeat heartbeat(long run, Address address) {
    Member member = new Member("node-1", Member.Phase.RUNNING, run, run, address, address);
    return new MemberHeartbeat(
        "db", member, run, MemberState.REPLICA, 0, 0, 0, false, 0, false, false);
  }

  @Override
  public long epoch(String volume) {
    return 0;
  }

  @Override
  public String liveWriter(String volume) {
    return "";
  }

  @Override
  public boolean available(String volume) {
    return true;
  }

  @Override
  public void save(Topology topology) {
    stored = topology;
  }
}
