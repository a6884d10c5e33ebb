package io.polarj.verify.sim.cluster;

import io.polarj.proxy.LinkSockets;
import io.polarj.testbed.campaign.ActiveFault;
import io.polarj.testbed.campaign.HostControl;
import io.polarj.testbed.campaign.Round.Role;
import io.polarj.testbed.support.Waits;
import io.polarj.verify.sim.os.Machine;
import io.polarj.verify.sim.os.SimProcess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The operations on simulated machines.
 *
 * @param freeze the length of a freeze, which ends by itself
 * @param repair ends all other faults at once
 */
@NullMarked
record SimulatedControl(Cluster cluster, Duration freeze, ActiveFault repair)
    implements HostControl<Machine> {
  private static final Duration ELECTION_LIMIT = Duration.ofSeconds(5);

  @Override
  public RoleProcess process(Machine machine, Role role) {
    return new RoleProcess() {
      @Override
      public ActiveFault kill() {
        if (role == Role.NODE) {
          cluster.killNode(cluster.hostOn(machine));
        } else {
          processes(machine, role).forEach(SimProcess::kill);
        }
        return repair;
      }

      @Override
      public ActiveFault freeze() {
        return pause(processes(machine, role));
      }
    };
  }

  private List<SimProcess> processes(Machine machine, Role role) {
    Host host = cluster.hostOn(machine);
    return switch (role) {
      case NODE -> List.of(host.process(Host.Role.NODE));
      case PROXY -> List.of(host.process(Host.Role.PROXY));
      case CHUNKSERVER -> List.of(host.storage().chunkServer());
      case POLARCTRL -> cluster.ctrlMachine().processes();
      case SUPERVISOR -> throw new IllegalArgumentException("a simulated host has no supervisor");
    };
  }

  @Override
  public ActiveFault freeze(Machine machine) {
    return pause(machine.processes());
  }

  private ActiveFault pause(List<SimProcess> processes) {
    processes.forEach(process -> process.freeze(freeze));
    return ActiveFault.ENDS_BY_ITSELF;
  }

  @Override
  public ActiveFault cutPower(Machine machine) {
    cluster.hostOn(machine).storage().cutPower();
    return repair;
  }

  @Override
  public ActiveFault drop(Machine sender, Machine receiver, int percent) {
    return lose(sender, receiver, _ -> true, percent / 100.0);
  }

  @Override
  public ActiveFault dropReplies(Machine sender, Machine receiver) {
    int links = LinkSockets.port(cluster.identity().databaseNode(0));
    return lose(sender, receiver, port -> port == links, 1);
  }

  private ActiveFault lose(Machine sender, Machine receiver, IntPredicate ports, double share) {
    cluster.tcp().lose(sender, receiver, ports, share);
    return repair;
  }

  @Override
  public void breakLinks(Machine node, List<Machine> proxies) {
    Waits.pause(LinkWire.OPTIONS.stallLimit().plusSeconds(1));
  }

  @Override
  public Optional<Machine> successorAfter(
      Runnable action, List<Machine> candidates, boolean serving) {
    action.run();
    Supplier<Optional<Machine>> successor =
        () ->
            (serving ? cluster.primary() : cluster.appointed())
                .map(Host::machine)
                .filter(candidates::contains);
    Waits.atMost(ELECTION_LIMIT, Duration.ofMillis(2), () -> successor.get().isPresent());
    return successor.get();
  }
}
