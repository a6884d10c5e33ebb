package io.polarj.verify.soak;

import com.github.shyiko.mysql.binlog.BinaryLogClient;
import com.github.shyiko.mysql.binlog.event.EventHeaderV4;
import com.github.shyiko.mysql.binlog.event.EventType;
import io.polarj.bench.jdbc.TimedRun;
import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Follows the binary log in the background. Each call reconnects, and resumes after the last
 * commit.
 */
final class BinlogConsumer implements TimedRun.Client {
  private static final long CONNECT_MILLIS = 60_000;
  private static final Logger LIBRARY_LOG = Logger.getLogger(BinaryLogClient.class.getName());

  private record Position(String file, long offset) {}

  private final BinaryLogClient client;
  private final AtomicLong transactions = new AtomicLong();
  private volatile Position committed;
  private long transactionsAtConnect = -1;

  BinlogConsumer(int port, Problems problems) {
    LIBRARY_LOG.setLevel(Level.WARNING);
    client = new BinaryLogClient(SoakCluster.HOST, port, "root", "");
    client.setKeepAlive(false);
    client.setConnectTimeout(CONNECT_MILLIS);
    client.registerEventListener(event -> {
      if (event.getHeader() instanceof EventHeaderV4 header
          && header.getEventType() == EventType.XID) {
        committed = new Position(client.getBinlogFilename(), header.getNextPosition());
        transactions.incrementAndGet();
      }
    });
    client.registerLifecycleListener(
        new BinaryLogClient.AbstractLifecycleListener() {
          @Override
          public void onCommunicationFailure(BinaryLogClient source, Exception e) {
            problems.add("the binlog consumer lost its connection: " + e);
          }

          @Override
          public void onEventDeserializationFailure(BinaryLogClient source, Exception e) {
            problems.add("the binlog consumer cannot decode an event: " + e);
          }
        });
  }

  long transactions() {
    return transactions.get();
  }

  @Override
  public void runTransaction() throws SQLException {
    close();
    boolean stalled = transactions() == transactionsAtConnect;
    transactionsAtConnect = transactions();
    if (committed != null) {
      client.setBinlogFilename(committed.file());
      client.setBinlogPosition(committed.offset());
    }
    try {
      client.connect(CONNECT_MILLIS);
    } catch (IOException | TimeoutException e) {
      throw new SQLException("the binlog consumer cannot connect: " + e, e);
    }
    if (stalled) {
      throw new SQLException("the binlog consumer received no transaction on its last connection");
    }
  }

  @Override
  public void close() throws SQLException {
    try {
      client.disconnect();
    } catch (IOException e) {
      throw new SQLException("the binlog consumer cannot disconnect: " + e, e);
    }
  }
}
