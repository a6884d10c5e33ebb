package io.polarj.server.route;

import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Maps client ports to nodes. The primary's two ports lead only to the primary. A replica's port
 * leads to the node that holds it, then to the other replicas, then to the primary in read-only
 * mode.
 *
 * @param local whether a node runs on this host
 */
public record TopologyRoutes(
    TopologyView view, Predicate<Member> local, int primaryPort, int readOnlyPort)
    implements IntFunction<List<Destination>> {
  @Override
  public List<Destination> apply(int port) {
    List<Destination> destinations = new ArrayList<>();
    if (port != primaryPort && port != readOnlyPort) {
      for (Member member : view.topology().members()) {
        Destination replica = new Destination(member.name(), Endpoint.REPLICA);
        if (local.test(member) && member.sqlAddress().port() == port && !isDown(member)) {
          destinations.addFirst(replica);
        } else if (view.states().get(member.name()) == MemberState.REPLICA) {
          destinations.add(replica);
        }
      }
    }
    Endpoint endpoint = port == primaryPort ? Endpoint.PRIMARY : Endpoint.PRIMARY_READ_ONLY;
    view.topology()
        .primary()
        .ifPresent(primary -> destinations.add(new Destination(primary.name(), endpoint)));
    return destinations;
  }

  private boolean isDown(Member member) {
    return !view.states().containsKey(member.name());
  }
}
