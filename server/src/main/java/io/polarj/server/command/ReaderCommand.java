package io.polarj.server.command;

import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.StartException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code polarj reader}: changes the set of replicas of a running cluster. */
@Command(
    name = "reader",
    mixinStandardHelpOptions = true,
    description = "Add or remove a read replica of a running cluster.",
    subcommands = {ReaderCommand.Add.class, ReaderCommand.Remove.class})
public final class ReaderCommand {
  private static final Duration LIMIT = Duration.ofMinutes(6);
  private static final Duration QUIET_TIME = Duration.ofSeconds(20);

  private ReaderCommand() {}

  @Command(
      name = "add",
      mixinStandardHelpOptions = true,
      description =
          "Start a replica on the next free port. On one host, it runs until the cluster stops.")
  static final class Add implements Callable<Integer> {
    @Mixin private DataOption data;

    @Override
    public Integer call() {
      try (TopologyConnection topology = RemoteCtrl.topology(data.path())) {
        Topology before = topology.view().topology();
        String name =
            RemoteCtrl.running(data.path())
                .hosts()
                .replicaNames()
                .filter(candidate -> before.member(candidate).isEmpty())
                .findFirst()
                .orElseThrow(() ->
                    new StartException(
                        "every host with the role database already has its node; add a host as described in docs/operators/HOSTS.md"));
        topology.execute(TopologyAction.ADD, name, 0);
        if (topology.within(view -> settled(view, name), QUIET_TIME).isEmpty()) {
          System.err.printf(
              "waiting for %s to catch up. If its host is down, it starts when the host returns, even if you interrupt this command%n",
              name);
        }
        Member added =
            topology
                .await(view -> settled(view, name), LIMIT, name + " did not catch up")
                .topology()
                .member(name)
                .orElseThrow(() ->
                    new StartException(
                        name + " failed to start; the output of `polarj up` has the cause"));
        System.out.printf("%-20s jdbc:mysql://%s/   (read-only)%n", name, added.sqlAddress());
        return 0;
      }
    }

    private static boolean settled(TopologyView view, String name) {
      return view.topology().member(name).isEmpty()
          || view.states().getOrDefault(name, MemberState.JOINING) != MemberState.JOINING;
    }
  }

  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description =
          "Drain and stop a replica, and close its port. On one host, it returns with the next start; on several, only with `reader add`.")
  static final class Remove implements Callable<Integer> {
    @Mixin private DataOption data;

    @Parameters(paramLabel = "NODE", description = "The replica, as named by `polarj status`.")
    private String name;

    @Override
    public Integer call() {
      try (TopologyConnection topology = RemoteCtrl.topology(data.path())) {
        topology.execute(TopologyAction.REMOVE, name, 0);
        topology.await(
            view -> view.topology().member(name).isEmpty(), LIMIT, name + " did not stop");
        System.out.println("removed " + name);
        return 0;
      }
    }
  }
}
