package io.polarj.logstore.sim;

import io.polarj.logstore.control.Directory;
import io.polarj.logstore.control.LogSupervisor;
import io.polarj.logstore.page.PageStore;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Member;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The control plane: a durable grant, a supervisor, and spares that reuse the address of the lost.
 */
final class SimControl extends SimProcess implements Directory {
  private final Map<Member, Member> spares = new HashMap<>();
  private Grant grant;
  boolean hasSpareLogNodes = true;
  int refusedUpdates;
  final Set<String> zonesWithoutSpares = new HashSet<>();

  SimControl(World world, Member member, Layout layout) {
    super(world, member);
    grant = Grant.initial(Oracle.FIRST_LSN, layout);
  }

  @Override
  void run() {
    new LogSupervisor(loop, network, world.lossNanos, this).start();
  }

  @Override
  public Grant grant() {
    return grant;
  }

  Grant grantToNewWriter() {
    grant = grant.forNewWriter();
    return grant;
  }

  void renew(long writerEpoch) {
    if (grant.writerEpoch() == writerEpoch) {
      grant = grant.renew();
    }
  }

  @Override
  public void update(Grant expected, Grant next) {
    loop.schedule(
        random.nextLong(2 * world.latencyNanos),
        () -> {
          // Damage that no server has noticed yet must not take the run beyond the design's limits.
          boolean keepsPages =
              next.layout().pageServers().stream()
                  .anyMatch(server -> ((SimPageServer) world.process(server)).isWholeCopy());
          refusedUpdates += keepsPages ? 0 : 1;
          if (grant.equals(expected) && keepsPages) {
            grant = next;
            // Removed members keep running for a while, and stale writers may still reach them.
            Stream.concat(expected.allNodes().stream(), expected.layout().pageServers().stream())
                .filter(old ->
                    !next.allNodes().contains(old) && !next.layout().pageServers().contains(old))
                .forEach(
                    old -> world.after(random.nextLong(world.lossNanos), world.process(old)::lose));
          }
        });
  }

  @Override
  public Optional<Member> spareFor(Member lost) {
    if (zonesWithoutSpares.contains(lost.zone())) {
      return Optional.empty();
    }
    SimProcess process = world.process(lost);
    boolean available =
        process instanceof SimPageServer server ? world.canLose(server) : hasSpareLogNodes;
    return available
        ? Optional.of(spares.computeIfAbsent(lost, _ -> createSpare(process)))
        : Optional.empty();
  }

  private Member createSpare(SimProcess lost) {
    Member spare = world.newMember(lost.member.zone());
    if (lost.isLost()) {
      spare = new Member(spare.id(), spare.zone(), lost.member.address());
    }
    if (lost instanceof SimPageServer server) {
      server.condemned = true;
      world.add(new SimPageServer(world, spare, PageStore.Checkpoint.EMPTY)).start();
    } else {
      world.add(new SimLogNode(world, spare)).start();
    }
    return spare;
  }
}
