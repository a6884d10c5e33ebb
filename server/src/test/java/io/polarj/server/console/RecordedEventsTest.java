package io.polarj.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.console.Event.Kind;
import io.polarj.server.console.Event.Severity;
import io.polarj.server.console.Problems.Problem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecordedEventsTest {
  private final TopologyEvents topology = new TopologyEvents();

  private static Member member(String name) {
    Address address = new Address("127.0.0.1", 1);
    return new Member(name, Member.Phase.RUNNING, 1, 1, address, address);
  }

  private static TopologyView view(long term, String primary, MemberState state, boolean handOver) {
    Topology members =
        new Topology("db", new Appointment(term, primary, 1, 0), List.of(member("a"), member("b")));
    return new TopologyView(0, 0, members, 0, 0, handOver, Map.of(primary, state));
  }

  @Test
  void aSwitchoverIsToldFromAFailoverAndATakeoverOfPolarCtrlIsNeither() {
    topology.observe(view(1, "a", MemberState.PRIMARY, false), 1000);
    topology.observe(view(1, "a", MemberState.DEMOTING, true), 1100);
    assertThat(topology.observe(view(2, "b", MemberState.PRIMARY, false), 1700))
        .containsExactly(
            new Event(
                "term 2",
                1700,
                Kind.SWITCHOVER,
                Severity.INFO,
                "Switchover from a to b",
                "It took 0.7 s"));

    assertThat(topology.observe(view(2, "b", MemberState.JOINING, false), 2000)).isEmpty();
    assertThat(topology.observe(view(2, "b", MemberState.PRIMARY, false), 3000)).isEmpty();

    List<Event> failover = topology.observe(view(3, "a", MemberState.PRIMARY, false), 5000);
    assertThat(failover).extracting(Event::text).containsExactly("Failover from b to a");
    assertThat(new TopologyEvents().observe(view(3, "a", MemberState.PRIMARY, false), 9000))
        .as("an instance that starts later")
        .extracting(Event::key)
        .doesNotContain(failover.getFirst().key());
  }

  @Test
  void aProblemIsLoggedOnceFromItsStartUnlessItIsMomentary() {
    Problems problems = new Problems();
    List<Problem> down = List.of(new Problem(Kind.NODE, Severity.WARNING, "Node a is down", ""));
    assertThat(problems.observe(down, 0)).isEmpty();
    assertThat(problems.observe(List.of(), 5000)).isEmpty();
    assertThat(problems.observe(down, 10_000)).isEmpty();
    assertThat(problems.observe(down, 15_000)).extracting(Event::millis).containsExactly(10_000L);
    assertThat(problems.observe(down, 20_000)).isEmpty();
    assertThat(problems.observe(List.of(), 25_000))
        .extracting(Event::detail)
        .containsExactly("It lasted 15.0 s");
  }
}
