package io.polarj.server.command;

import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.Detached;
import io.polarj.server.cluster.TopologySource;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.config.UpOptions;
import io.polarj.server.console.WebConsole;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code polarj up}: starts a cluster and runs until it is stopped. */
@Command(
    name = "up",
    mixinStandardHelpOptions = true,
    description = "Start a cluster: one primary and its read replicas, on replicated storage.")
public final class UpCommand implements Callable<Integer> {
  @Mixin private DataOption data;

  @Option(
      names = "--readers",
      paramLabel = "N",
      description = "Number of read replicas, 0 to 15 (default: as last time, at first 2).")
  private Integer readers;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "The primary's port; replicas follow, then the primary's read-only port (default: as last time, at first 3406).")
  private Integer port;

  @Option(
      names = "--topology",
      paramLabel = "FILE",
      description = "Run this host's roles of the multi-host cluster that the file describes.")
  private Path topology;

  @Option(
      names = "--host",
      paramLabel = "NAME",
      description = "This host in the topology (default: the one with an address of this machine).")
  private String host;

  @Option(
      names = "--replace",
      description = "This host replaces a lost one: rebuild its absent disks from the other hosts.")
  private boolean replace;

  @Spec private CommandSpec spec;

  @Option(
      names = "--processes",
      description =
          "Give every role a process of its own (default: on with a topology, else as last time).",
      negatable = true)
  private Boolean processes;

  @Option(
      names = "--dedicated",
      description =
          "Size the caches, heaps and limits for a machine that runs nothing else (default: as last time; on for a new host of a topology).",
      negatable = true)
  private Boolean dedicated;

  @Option(
      names = "--detach",
      description = "Run the cluster in the background, and return when it is ready to serve.")
  private boolean detach;

  @Option(
      names = "--standby-of",
      paramLabel = "HOST:PORT",
      description =
          "Run as a read-only standby of the cluster with this SQL port. The role is kept across restarts.")
  private String standbyOf;

  @Option(
      names = "--reseed",
      description = "With --standby-of: discard the database in --data and copy the source's.")
  private boolean reseed;

  @Override
  public Integer call() throws InterruptedException {
    if (reseed && standbyOf == null) {
      throw new StartException("--reseed requires --standby-of HOST:PORT");
    }
    Optional<StandbySetup> standby =
        Optional.ofNullable(standbyOf)
            .map(source ->
                new StandbySetup(
                    SiteClient.parseAddress(source),
                    reseed,
                    line -> System.out.println("  " + line)));
    ClusterStart start = ConfigurationException.checking(() -> start(standby));
    if (detach) {
      return Detached.start(start);
    }
    System.out.println("PolarJ starts in " + data.path());
    CompletableFuture<Cluster> running = new CompletableFuture<>();
    CountDownLatch stopped = new CountDownLatch(1);
    stopAtShutdown(running, Thread.currentThread(), stopped);
    Cluster cluster;
    try {
      cluster = start.run(step -> System.out.println("  starting " + step));
    } catch (RuntimeException e) {
      running.completeExceptionally(e);
      throw e;
    }
    running.complete(cluster);
    remember(start);
    Settings settings = Settings.read(data.path());
    if (!settings.hostSizes().texts().isEmpty()) {
      System.out.println("sized for a dedicated host; settings override these values:");
      System.out.print(settings.hostSizes().lines("  "));
    }
    ClusterIdentity identity = ClusterIdentity.read(data.path());
    KnownDisks disks = new KnownDisks(data.path(), identity);
    identity.localChunkServers().stream()
        .flatMap(node -> disks.refusal(node).stream())
        .forEach(problem -> System.out.println("warning: " + problem));
    cluster.endpoints().forEach(System.out::println);
    System.out.println(WebConsole.describe(identity, settings));
    standby.ifPresent(setup -> System.out.println(setup.awaitStreaming(data.path())));
    System.out.println(
        "ready; stop with "
            + Detached.FOREGROUND_HINT
            + "`polarj down --data "
            + data.path()
            + "`");
    System.out.flush();
    stopped.await();
    return 0;
  }

  private ClusterStart start(Optional<StandbySetup> standby) {
    if (topology == null && ClusterIdentity.hostName(data.path()).isEmpty()) {
      if (host != null) {
        throw new StartException("--host requires --topology FILE");
      }
      if (replace) {
        throw new StartException(
            "--replace requires a host's bundle as --data, or --topology FILE");
      }
      UpOptions last = UpOptions.read(data.path());
      return new ClusterStart(
          data.path(),
          TopologySource.options(
              Objects.requireNonNullElse(readers, last.readers()),
              Objects.requireNonNullElse(port, last.port())),
          Objects.requireNonNullElse(processes, last.processes()),
          standby,
          Optional.ofNullable(dedicated));
    }
    for (String option : List.of("--readers", "--port")) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new StartException(
            option + " does not apply to a multi-host cluster; change its topology instead");
      }
    }
    TopologySource source =
        TopologySource.file(
            data.path(), Optional.ofNullable(topology), Optional.ofNullable(host), replace);
    return new ClusterStart(
        data.path(),
        source,
        Objects.requireNonNullElse(processes, true),
        standby,
        Optional.ofNullable(dedicated));
  }

  private void remember(ClusterStart start) {
    try {
      start.source().remember(data.path(), start.processes());
    } catch (IOException e) {
      System.out.println("warning: the next start will not remember these options: " + e);
    }
  }

  /** On shutdown, interrupts a start in progress, which then closes the roles it has started. */
  private static void stopAtShutdown(
      CompletableFuture<Cluster> running, Thread starter, CountDownLatch stopped) {
    Runnable stop =
        () -> {
          if (running.isCompletedExceptionally()) {
            return;
          }
          System.out.println("stopping");
          if (!running.isDone()) {
            starter.interrupt();
          }
          running.handle((cluster, _) -> cluster).thenAccept(UpCommand::closeIfStarted).join();
          System.out.println("stopped");
          stopped.countDown();
        };
    Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop"));
  }

  private static void closeIfStarted(Cluster cluster) {
    if (cluster != null) {
      cluster.close();
    }
  }
}
