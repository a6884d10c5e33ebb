package io.polarj.proxy.routing;

import static io.polarj.polarctrl.topology.MemberState.JOINING;
import static io.polarj.polarctrl.topology.MemberState.PRIMARY;
import static io.polarj.polarctrl.topology.MemberState.PROMOTING;
import static io.polarj.polarctrl.topology.MemberState.REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.proxy.routing.Backend.Role;
import io.polarj.proxy.routing.Backend.State;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Node {@code a} is appointed, and {@code b} follows it. Sessions move reads off a GONE node. */
@NullMarked
final class BackendsTest {
  private final Backends backends =
      new Backends(Duration.ofSeconds(30), Set.of(), Locality.ONE_HOST);
  private long nanos;

  /** Shows the same view at the start and the end of that time. */
  private void show(MemberState a, MemberState b, long durationNanos) {
    backends.update(view(1, a, b), nanos);
    nanos += durationNanos;
    backends.update(view(1, a, b), nanos);
  }

  private static TopologyView view(long term, MemberState a, MemberState b) {
    Address none = new Address("", 0);
    List<Member> members =
        Stream.of("a", "b")
            .map(name -> new Member(name, Member.Phase.RUNNING, 1, 0, none, none))
            .toList();
    Topology topology = new Topology("db", new Appointment(term, "a", 1, 0), members);
    return new TopologyView(0, 0, topology, 0, 0, false, Map.of("a", a, "b", b));
  }

  @Test
  void onlyAChangeOfThePrimaryConcernsIdleSessions() {
    assertThat(backends.update(view(1, PROMOTING, JOINING), nanos)).isTrue();
    assertThat(backends.update(view(1, PRIMARY, JOINING), nanos)).isTrue();
    assertThat(backends.update(view(1, PRIMARY, REPLICA), nanos)).isFalse();
    assertThat(backends.update(view(2, PROMOTING, REPLICA), nanos)).isTrue();
    assertThat(backends.update(view(1, PRIMARY, REPLICA), nanos)).isFalse();
  }

  private Backend servingReplica() {
    show(PRIMARY, REPLICA, 0);
    return backends.replica(Role.REPLICA, List.of(), 0, nanos);
  }

  @Test
  void aReplicaThatIsCutOffFromAServingPrimaryLosesItsReadsAndLaterReturns() {
    Backend replica = servingReplica();
    show(PRIMARY, JOINING, Backends.CUT_OFF_NANOS + 1);
    assertThat(replica.state).isEqualTo(State.GONE);
    assertThat(servingReplica().member().name()).isEqualTo("b");
  }

  @Test
  void aReplicaKeepsItsReadsThroughALongFailover() {
    Backend replica = servingReplica();
    show(PROMOTING, JOINING, 20 * Backends.CUT_OFF_NANOS);
    show(PRIMARY, JOINING, Backends.CUT_OFF_NANOS);
    assertThat(replica.state).isEqualTo(State.PAUSED);
    assertThat(servingReplica()).isSameAs(replica);
  }
}
