package io.polarj.bench.scale;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.TableDefinition;
import io.polarj.bench.jdbc.TimedRun;
import io.polarj.bench.jdbc.Warmup;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A table with four secondary indexes, and updates of 20 rows that change all four. */
@NullMarked
final class IndexedUpdates implements Dataset {
  private static final int ROWS = 100_000;
  private static final int ROWS_PER_UPDATE = 20;
  private static final TableDefinition TABLE =
      new TableDefinition(
          "indexed", "id INT, a INT, b INT, c INT, d INT", "id", List.of("a", "b", "c", "d"));

  @Override
  public List<String> tables() {
    return List.of(TABLE.name());
  }

  @Override
  public void load(Endpoint endpoint, int threads, long seed, PrintStream out) throws SQLException {
    endpoint.createDatabase();
    SplittableRandom random = new SplittableRandom(seed);
    TABLE.load(
        endpoint,
        IntStream.range(0, ROWS)
            .mapToObj(id ->
                Arrays.<@Nullable Object>asList(
                    id, key(random), key(random), key(random), key(random)))
            .iterator());
  }

  private static int key(SplittableRandom random) {
    return random.nextInt(1_000_000_000);
  }

  /** Each client has its own rows, so none waits for a lock. */
  void run(Endpoint endpoint, int threads, Warmup until) throws SQLException, InterruptedException {
    try (TimedRun run = new TimedRun()) {
      int rowsEach = ROWS / threads;
      for (int i = 0; i < threads; i++) {
        run.add(new Client(endpoint.connect(), i * rowsEach, rowsEach));
      }
      run.run(() -> {
        int second = 0;
        while (!until.isOver(second) && run.pause(Duration.ofSeconds(1))) {
          second++;
        }
      });
    }
  }

  private static final class Client implements TimedRun.Client {
    private final Connection connection;
    private final PreparedStatement update;
    private final SplittableRandom random;
    private final int firstId;
    private final int rows;

    Client(Connection connection, int firstId, int rows) throws SQLException {
      this.connection = connection;
      this.firstId = firstId;
      this.rows = rows;
      random = new SplittableRandom(firstId);
      update =
          connection.prepareStatement(
              "UPDATE indexed SET a = RAND() * 1e9, b = RAND() * 1e9, c = RAND() * 1e9,"
                  + " d = RAND() * 1e9 WHERE id BETWEEN ? AND ?");
    }

    @Override
    public void runTransaction() throws SQLException {
      int id = firstId + random.nextInt(rows - ROWS_PER_UPDATE);
      update.setInt(1, id);
      update.setInt(2, id + ROWS_PER_UPDATE - 1);
      update.executeUpdate();
    }

    @Override
    public void close() throws SQLException {
      connection.close();
    }
  }
}
