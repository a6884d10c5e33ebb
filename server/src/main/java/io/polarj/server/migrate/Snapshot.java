package io.polarj.server.migrate;

import io.polarj.server.config.StartException;
import io.polarj.sql.error.SqlError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Several sessions on the source that read the same snapshot, and its position in the binlog. The
 * source's writers wait only while the transactions begin.
 */
final class Snapshot implements AutoCloseable {
  static final String BEGIN = "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY";
  static final String REPEATABLE_READ = "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ";

  /** A waiting lock blocks the source's writers too, so it gives up soon and tries again. */
  private static final int LOCK_WAIT_SECONDS = 3;

  private static final int ATTEMPTS = 10;
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final List<Client> readers = new ArrayList<>();
  private BinlogPosition position;

  Snapshot(Supplier<Client> source, List<SourceTable> tables, int sessions) {
    try (Client locker = source.get()) {
      while (readers.size() < sessions) {
        readers.add(source.get());
        readers.getLast().execute(REPEATABLE_READ);
        readers.getLast().execute(Client.UNCONVERTED_RESULTS);
      }
      locker.execute("SET lock_wait_timeout = " + LOCK_WAIT_SECONDS);
      for (int attempt = 1; !begin(locker, tables); attempt++) {
        if (attempt == ATTEMPTS) {
          throw new StartException(
              "cannot take a snapshot of the source: long statements or prepared XA transactions are in the way; try again when they have ended");
        }
        Retries.pause(PAUSE);
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private boolean begin(Client locker, List<SourceTable> tables) {
    try {
      // Hosted servers refuse the global lock.
      if (locker.refusal("FLUSH TABLES WITH READ LOCK").isPresent() && !tables.isEmpty()) {
        locker.execute(
            tables.stream()
                .map(table -> table.qualifiedName() + " READ")
                .collect(Collectors.joining(", ", "LOCK TABLES ", "")));
      }
    } catch (ServerError e) {
      if (e.code() != SqlError.LOCK_WAIT_TIMEOUT.code()) {
        throw e;
      }
      return false;
    }
    readers.forEach(reader -> reader.execute(BEGIN));
    position = BinlogPosition.endOfSource(locker);
    boolean usable = !hasPreparedXa(locker);
    locker.execute("UNLOCK TABLES");
    return usable;
  }

  /**
   * The rows of a prepared transaction are neither in the snapshot nor after its position. If the
   * account may not ask, the applier stops at the commit of such a transaction.
   */
  static boolean hasPreparedXa(Client source) {
    return source.refusal("XA RECOVER").isEmpty() && !source.query("XA RECOVER").isEmpty();
  }

  List<Client> readers() {
    return readers;
  }

  BinlogPosition position() {
    return position;
  }

  @Override
  public void close() {
    readers.forEach(Client::close);
  }
}
