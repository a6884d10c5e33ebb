package io.polarj.server.command;

import io.polarj.platform.net.Address;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.SiteState;
import io.polarj.server.standby.StandbyVerb;
import io.polarj.server.standby.UnprotectedInstances;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code polarj standby}: role changes and maintenance of a running standby. */
@Command(
    name = "standby",
    mixinStandardHelpOptions = true,
    description = "Promote, reseed or remove a standby, or swap its role with its source.")
public final class StandbyCommand {
  private static final Duration PROMOTION_LIMIT = Duration.ofMinutes(5);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);

  private interface Action {
    void run(SiteClient cluster) throws IOException, InterruptedException;
  }

  @Command(
      name = "promote",
      mixinStandardHelpOptions = true,
      description = "Make the standby in --data writable. Its source is not stopped.")
  void promote(@Mixin DataOption data) throws InterruptedException {
    run(
        data,
        cluster -> {
          SiteState before = cluster.state();
          cluster.send(StandbyVerb.PROMOTE);
          SiteState after = cluster.await(SiteState::primary, PROMOTION_LIMIT);
          System.out.printf(
              "promoted at LSN %d: %s accepts writes%n", after.lsn(), cluster.address());
          if (before.streaming() && before.receiver().sourceWritable()) {
            System.out.printf(
                "warning: the former source %s was still running. Stop it, or release it with `polarj standby remove %s` there.%n",
                before.source(), cluster.address());
            warnOfInstances(before, data);
          }
        });
  }

  @Command(
      name = "switchover",
      aliases = "swap",
      mixinStandardHelpOptions = true,
      description =
          "Make the standby in --data the primary, and its source a standby. Loses no commit and copies nothing.")
  void switchover(
      @Mixin DataOption data,
      @Option(
              names = "--address",
              paramLabel = "HOST:PORT",
              description =
                  "Where the source can reach this cluster (default: mysql.host and --port).")
          String address)
      throws InterruptedException {
    run(
        data,
        cluster -> {
          String source = cluster.state().source();
          warnOfInstances(cluster.state(), data);
          cluster.send(
              StandbyVerb.SWITCHOVER, address == null ? cluster.address().toString() : address);
          cluster.await(SiteState::primary, PROMOTION_LIMIT);
          System.out.printf(
              "%s accepts writes, and %s is its standby%n", cluster.address(), source);
        });
  }

  @Command(
      name = "reseed",
      mixinStandardHelpOptions = true,
      description = "Replace the database of the standby in --data with a new base copy.")
  void reseed(@Mixin DataOption data) throws InterruptedException {
    run(
        data,
        cluster -> {
          cluster.send(StandbyVerb.RESEED);
          SiteState state;
          do {
            state = cluster.await(now -> !now.changing(), PROMOTION_LIMIT);
            if (state.failed()) {
              throw new IOException("the base copy failed: " + state.error());
            }
            System.out.println(state.describe());
            Thread.sleep(PROGRESS_INTERVAL);
          } while (!state.caughtUp() && !state.primary());
        });
  }

  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description =
          "Stop keeping redo for, and waiting for, a stopped standby of the cluster in --data.")
  void remove(
      @Mixin DataOption data,
      @Parameters(paramLabel = "STANDBY", description = "Its name or address in `polarj status`.")
          String name)
      throws InterruptedException {
    run(
        data,
        cluster -> {
          cluster.send(StandbyVerb.REMOVE, name);
          System.out.println("removed " + name);
        });
  }

  /** A source that does not stream may be lost, and asking it would only wait for a timeout. */
  private static void warnOfInstances(SiteState state, DataOption data) {
    if (!state.primary() && state.streaming()) {
      try (SiteClient source =
          SiteClient.remote(Address.parse(state.source()), Settings.read(data.path()))) {
        UnprotectedInstances.askSource(source).ifPresent(System.out::println);
      }
    }
  }

  private static void run(DataOption data, Action action) throws InterruptedException {
    RemoteCtrl.running(data.path());
    try (SiteClient cluster = SiteClient.local(data.path())) {
      action.run(cluster);
    } catch (IOException e) {
      throw new StartException(e.getMessage(), e);
    }
  }
}
