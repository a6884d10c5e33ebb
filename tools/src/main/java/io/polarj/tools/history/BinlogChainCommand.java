package io.polarj.tools.history;

import io.polarj.platform.disk.Directories;
import io.polarj.reference.PrivateMysql;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.migrate.MigrateCommand;
import io.polarj.server.role.Networks;
import io.polarj.tools.support.Programs;
import io.polarj.tools.support.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code polarj bench binlog}: a temporary cluster follows one MySQL and is followed by another,
 * while its primary is replaced again and again.
 */
@Command(
    name = "binlog",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description =
        "Replicate from MySQL through PolarJ to a second MySQL while the primary is killed and switched over; check that no"
            + " transaction is lost or repeated. Needs MySQL 8.4's mysqld on the PATH.")
public final class BinlogChainCommand implements Callable<Integer> {
  private static final List<String> SETTINGS =
      List.of(
          "binlog = on",
          "volume.size = 1G",
          "chunk.size = 256M",
          "disk.size = 2G",
          "disk.wal.size = 64M",
          "redo.file.size = 4M",
          "redo.age.max = 32M");

  @Option(names = "--rounds", paramLabel = "N", description = "Number of kills and switchovers.")
  private int rounds = 100;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Chooses the transactions and the moments of the faults.")
  private long seed = 1;

  @Option(names = "--port", paramLabel = "PORT", description = "The primary's port.")
  private int port = 24300;

  @Option(
      names = "--in",
      paramLabel = "DIR",
      description = "Parent of the temporary data directory.")
  private Path in = Path.of(".");

  @Override
  public Integer call() throws IOException {
    if (rounds < 1 || !Files.isDirectory(in)) {
      throw new StartException("--rounds must be at least 1, and --in a directory");
    }
    Path data = Files.createTempDirectory(in.toAbsolutePath(), "polarj-binlog");
    Files.write(data.resolve(Settings.FILE), SETTINGS);
    try (PrivateMysql source = PrivateMysql.startWithBinlog(101);
        PrivateMysql replica =
            PrivateMysql.startWithBinlog(
                102, "--replica-net-timeout=5", "--replica-parallel-workers=0");
        Cluster _ = new ClusterStart(data, 1, port, true).run(_ -> {})) {
      ClusterIdentity cluster = ClusterIdentity.read(data);
      try (TopologyConnection topology =
          new TopologyConnection(cluster, Networks.separate(cluster, Settings.read(data)))) {
        run(source.port(), replica.port(), topology);
      }
    } catch (StartException | IOException e) {
      throw new StartException(e.getMessage() + "\nThe data and logs are kept in " + data, e);
    }
    Directories.delete(data);
    return 0;
  }

  private void run(int source, int replica, TopologyConnection topology) {
    SplittableRandom random = new SplittableRandom(seed);
    BinlogLoad.execute(
        replica,
        "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_USER = 'root', SOURCE_AUTO_POSITION = 1, SOURCE_CONNECT_RETRY = 1, SOURCE_PORT = "
            + port,
        "START REPLICA");
    try (BinlogLoad load = new BinlogLoad(source, seed)) {
      migrate(
          "--from=mysql://root@127.0.0.1:" + source,
          "--databases=" + BinlogLoad.DATABASE,
          "--no-accounts");
      awaitMark(replica, load.mark());
      for (int round = 1; round <= rounds; round++) {
        topology.await(FailoverRounds::allServe, Waits.LIMIT, "not all nodes rejoined");
        load.beginRound();
        Waits.pause(Duration.ofMillis(random.nextInt(300)));
        boolean kill = round % 2 == 1;
        if (kill) {
          Programs.signal("KILL", topology.view().topology().primary().orElseThrow().pid());
        } else {
          topology.switchOver("", Waits.LIMIT);
        }
        long mark = load.mark();
        awaitMark(replica, mark);
        System.out.printf(
            "round %d: %s, then transaction %d reached the second MySQL%n",
            round, kill ? "kill" : "switchover", mark);
      }
      load.stop();
      long total = load.mark();
      awaitMark(replica, total);
      List<String> expected = BinlogLoad.contents(source);
      for (int other : List.of(port, replica)) {
        List<String> actual = BinlogLoad.contents(other);
        if (!actual.equals(expected)) {
          throw new StartException(
              (other == port ? "PolarJ" : "the second MySQL")
                  + " has "
                  + actual
                  + ", but the source has "
                  + expected);
        }
      }
      migrate("verify");
      System.out.printf(
          "%d transactions in %d rounds: none lost or repeated in either direction%n",
          total, rounds);
    }
  }

  private void awaitMark(int replica, long mark) {
    try (Connection connection = BinlogLoad.connect(replica)) {
      Waits.until(
          () ->
              "replication has stalled; PolarJ reports '%s', and the second MySQL '%s'"
                  .formatted(BinlogLoad.replicaError(port), BinlogLoad.replicaError(replica)),
          () -> BinlogLoad.hasMark(connection, mark));
    } catch (SQLException e) {
      throw new StartException("cannot reach the second MySQL: " + e.getMessage(), e);
    }
  }

  private void migrate(String... arguments) {
    CommandLine command = new CommandLine(new MigrateCommand());
    if (command.execute(
            Stream.concat(Stream.of(arguments), Stream.of("--host=127.0.0.1", "--port=" + port))
                .toArray(String[]::new))
        != 0) {
      throw new StartException("`polarj migrate " + arguments[0] + "` has failed");
    }
  }
}
