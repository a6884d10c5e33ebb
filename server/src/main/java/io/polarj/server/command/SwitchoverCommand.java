package io.polarj.server.command;

import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.FailoverKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code polarj switchover}: a planned change of the primary. */
@Command(
    name = "switchover",
    mixinStandardHelpOptions = true,
    description = "Drain the primary's transactions and promote a replica in its place.")
public final class SwitchoverCommand implements Callable<Integer> {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @Mixin private DatabaseOption data;

  @Option(
      names = "--to",
      paramLabel = "NODE",
      description =
          "The replica to promote, as named by `polarj status` (default: the least lagging).")
  private String target = "";

  @Override
  public Integer call() {
    try (TopologyConnection topology = RemoteCtrl.topology(data.path())) {
      if (ClusterIdentity.require(data.path())
          .instance()
          .record()
          .filter(it -> it.state() != InstanceState.RUNNING)
          .isPresent()) {
        throw new StartException(
            "the instance is asleep or stopped; run `polarj instance start` first");
      }
      String previous = topology.view().topology().appointment().node();
      Duration limit = LIMIT.plus(Settings.read(data.path()).get(FailoverKeys.DRAIN_TIMEOUT));
      long start = System.nanoTime();
      Member primary = topology.switchOver(target, limit);
      long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      if (primary.name().equals(previous) || !(target.isEmpty() || target.equals(primary.name()))) {
        throw new StartException(
            "the chosen replica failed to take over; node " + primary.name() + " is the primary");
      }
      System.out.printf(
          "node %s is now the primary at %s (%d ms)%n",
          primary.name(), primary.sqlAddress(), millis);
      TopologyView view =
          topology.await(
              next ->
                  next.states().getOrDefault(previous, MemberState.REPLICA) == MemberState.REPLICA,
              LIMIT,
              "node " + previous + " did not rejoin as a replica");
      view.topology()
          .member(previous)
          .filter(_ -> view.states().containsKey(previous))
          .ifPresent(old ->
              System.out.printf("node %s is now a replica at %s%n", previous, old.sqlAddress()));
      return 0;
    }
  }
}
