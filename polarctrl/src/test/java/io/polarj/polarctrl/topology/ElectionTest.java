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
