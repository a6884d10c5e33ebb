package io.polarj.testbed.storage;

import io.polarj.server.config.StartException;
import io.polarj.server.ctl.CtlCommand;
import io.polarj.testbed.campaign.ActiveFault;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Testbed;
import io.polarj.testbed.site.RoleJvm;
import io.polarj.testbed.support.Commands;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Injects one fault per round into a {@link StorageCluster}.
 *
 * @param victim chooses a round's ChunkServer
 */
@NullMarked
public record StorageTestbed(StorageCluster cluster, ToIntFunction<Round> victim)
    implements Testbed {
  public static final Set<Fault> FAULTS =
      Set.of(
          Fault.PAUSED_SERVER,
          Fault.BRIEFLY_PAUSED_SERVER,
          Fault.KILLED_SERVER,
          Fault.WIPED_DISK,
          Fault.DECOMMISSION,
          Fault.TWO_KILLED_SERVERS,
          Fault.ALL_SERVERS_KILLED,
          Fault.KILLED_POLARCTRL);

  /** Longer than PolarCtrl needs to detect that a node has returned without its replicas. */
  private static final Duration DETECTION = Duration.ofSeconds(15);

  @Override
  public void start() throws IOException {
    cluster.start();
  }

  @Override
  public void dumpThreads(Throwable failure) {
    Testbed.dumpThreadsOf(
        cluster.roles().stream().flatMap(role -> role.processes().stream()).toList());
  }

  /** Three replicas need not survive two lost disks, so only healthy chunks lose one. */
  @Override
  public Injector chooseVictims(Round round) {
    if (round.has(Fault.WIPED_DISK) || round.has(Fault.DECOMMISSION)) {
      cluster.state().await("the chunks are not healthy", cluster.state()::healthy);
    }
    return new Victims(round);
  }

  private final class Victims implements Injector {
    private final ClusterState state = cluster.state();
    private final int node;
    private final boolean losesReplicas;
    private final List<RoleJvm> roles;

    Victims(Round round) {
      node = victim.applyAsInt(round);
      losesReplicas = round.has(Fault.WIPED_DISK) && state.replicas().getOrDefault(node, 1) > 0;
      List<RoleJvm> others = new ArrayList<>(cluster.servers());
      RoleJvm first = others.remove(node - 1);
      roles =
          switch (round.faults().getFirst()) {
            case TWO_KILLED_SERVERS -> List.of(first, others.get(round.server() % others.size()));
            case ALL_SERVERS_KILLED -> cluster.servers();
            case KILLED_POLARCTRL -> List.of(cluster.polarCtrl());
            default -> List.of(first);
          };
    }

    @Override
    public ActiveFault inject(Fault fault) throws IOException {
      return switch (fault) {
        case PAUSED_SERVER, BRIEFLY_PAUSED_SERVER ->
            ActiveFault.freeze(List.of(cluster.server(node).handle()));
        case KILLED_SERVER, TWO_KILLED_SERVERS, ALL_SERVERS_KILLED, KILLED_POLARCTRL -> {
          roles.forEach(RoleJvm::kill);
          yield () -> RoleJvm.startAll(roles);
        }
        case WIPED_DISK -> cluster.wipe(node);
        case DECOMMISSION -> decommission();
        default -> throw new IllegalArgumentException(fault + " needs a database");
      };
    }

    private ActiveFault decommission() {
      String number = String.valueOf(node);
      ctl("decommission", number);
      state.await("the decommissioned node is not empty", () -> state.left(node) == 0);
      ctl("decommission", number, "--watch");
      return () -> ctl("recommission", number);
    }

    @Override
    public void awaitRecovery() {
      if (losesReplicas) {
        // A short repair can begin and end between two polls.
        long end = System.nanoTime() + DETECTION.toNanos();
        state.await("interrupted", () -> state.repairing() || System.nanoTime() - end > 0);
        state.await("the replicas of a destroyed disk were not rebuilt", state::healthy);
        System.out.println("  all chunks are healthy again");
      }
    }

    @Override
    public String toString() {
      return "%s (chunks led: %s)".formatted(roles, state.leads());
    }
  }

  private void ctl(String... arguments) {
    String[] line =
        Stream.concat(Stream.of(arguments), Stream.of("--data=" + cluster.data()))
            .toArray(String[]::new);
    if (Commands.run(new CtlCommand(), line) != 0) {
      throw new StartException("`polarj ctl " + String.join(" ", line) + "` has failed");
    }
  }
}
