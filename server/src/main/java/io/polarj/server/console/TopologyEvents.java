package io.polarj.server.console;

import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.console.Event.Kind;
import io.polarj.server.console.Event.Severity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Derives changes of the primary and starts of replicas from PolarCtrl's views. */
final class TopologyEvents {
  private Set<String> replicas = Set.of();
  private String primary = "";
  private long term;
  private boolean handingOver;

  /** When the primary was last seen serving. */
  private long servedMillis;

  List<Event> observe(TopologyView view, long millis) {
    List<Event> events = new ArrayList<>();
    long current = view.topology().appointment().term();
    if (view.servingPrimary().isPresent()) {
      String name = view.servingPrimary().get().name();
      if (current != term) {
        events.add(primaryChanged(name, "term " + current, millis));
        handingOver = false;
      }
      primary = name;
      term = current;
      servedMillis = millis;
    }
    handingOver |= view.handOver();

    Set<String> serving = new HashSet<>();
    for (Member member : view.topology().members()) {
      String key = "replica " + member.name() + " " + member.incarnation();
      if (view.states().get(member.name()) == MemberState.REPLICA
          && serving.add(key)
          && !replicas.contains(key)) {
        String text = "Node " + member.name() + " serves as a replica";
        events.add(new Event(key, millis, Kind.NODE, Severity.INFO, text, ""));
      }
    }
    replicas = serving;
    return events;
  }

  private Event primaryChanged(String name, String key, long millis) {
    if (primary.isEmpty()) {
      // Another instance may have seen how this term began, and its event must not be displaced.
      return new Event(
          "found " + key,
          millis,
          Kind.NODE,
          Severity.INFO,
          "Node " + name + " serves as the primary",
          "");
    }
    String pause = Event.seconds(millis - servedMillis);
    if (name.equals(primary)) {
      String text = "Node " + name + " serves as the primary again";
      return new Event(
          key, millis, Kind.FAILOVER, Severity.WARNING, text, "No node took over for " + pause);
    }
    String change = " from " + primary + " to " + name;
    return handingOver
        ? new Event(
            key, millis, Kind.SWITCHOVER, Severity.INFO, "Switchover" + change, "It took " + pause)
        : new Event(
            key,
            millis,
            Kind.FAILOVER,
            Severity.ERROR,
            "Failover" + change,
            "Node %s exited, stopped responding or resigned. Its successor served %s after that was noticed"
                .formatted(primary, pause));
  }
}
