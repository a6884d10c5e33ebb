package io.polarj.verify.workload;

import io.polarj.server.config.StartException;
import io.polarj.server.migrate.MigrateCommand;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Workload;
import io.polarj.testbed.support.Waits;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/**
 * Replicates a load from the MySQL at the port {@code source}, through PolarJ at {@code port}, to
 * the MySQL at {@code replica}.
 */
@NullMarked
record BinlogChain(int source, int port, int replica, BinlogLoad load) implements Workload {
  void connect() {
    BinlogLoad.execute(
        replica,
        "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_USER = 'root', SOURCE_AUTO_POSITION = 1, SOURCE_CONNECT_RETRY = 1, SOURCE_PORT = "
            + port,
        "START REPLICA");
    migrate(
        "--from=mysql://root@127.0.0.1:" + source,
        "--databases=" + BinlogLoad.DATABASE,
        "--no-accounts");
    awaitMark(load.mark());
  }

  /** The fault comes early, while most of the round's transactions are still to be written. */
  @Override
  public void beforeFaults(Round round) {
    load.beginRound();
    Waits.pause(round.lead().dividedBy(3));
  }

  @Override
  public void duringFaults(Round round) {
    long mark = load.mark();
    awaitMark(mark);
    System.out.printf("  transaction %d reached the second MySQL%n", mark);
  }

  @Override
  public void close() {
    load.stop();
  }

  @Override
  public void finish() {
    long total = load.mark();
    awaitMark(total);
    List<String> expected = BinlogLoad.contents(source);
    for (int other : List.of(port, replica)) {
      List<String> actual = BinlogLoad.contents(other);
      if (!actual.equals(expected)) {
        throw new StartException(
            "%s has %s, but the source has %s"
                .formatted(other == port ? "PolarJ" : "the second MySQL", actual, expected));
      }
    }
    migrate("verify");
    System.out.printf("%d transactions: none lost or repeated in either direction%n", total);
  }

  private void awaitMark(long mark) {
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
