package io.polarj.verify.workload;

import io.polarj.platform.random.RandomStream;
import io.polarj.sql.error.SqlError;
import io.polarj.testbed.site.SqlPort;
import io.polarj.verify.workload.ClientThreads.Operation;
import io.polarj.verify.workload.OwnedRows.Row;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Clients that run generated transactions on their {@link OwnedRows}, and keep them open for a
 * while. After every end and every error, the rows must equal the model: a transaction takes effect
 * completely or not at all (E5), as its reply says (P1), and a prepared one can commit (E10).
 */
@NullMarked
final class ModelledTransactions implements ClientGroup {
  private static final int CLIENTS = 2;
  private static final Duration MAX_PAUSE = Duration.ofMillis(1_500);

  /** A switchover waits for work that cannot move, and would seldom have another to carry. */
  private static final Duration MAX_PINNED_PAUSE = Duration.ofMillis(200);

  /** After these errors, a COMMIT has had no effect. */
  private static final Set<Integer> NO_EFFECT =
      Set.of(SqlError.DEADLOCK.code(), SqlError.SERVER_SHUTDOWN.code());

  private final String engine;
  private final String table;
  private final RandomStream seed;

  ModelledTransactions(String engine, RandomStream seed) {
    this.engine = engine;
    this.seed = seed;
    table = "trial.owned_" + engine;
  }

  @Override
  public void start(SqlPort port, Starter starter) {
    port.execute(
        "CREATE TABLE IF NOT EXISTS %s %s ENGINE = %s".formatted(table, OwnedRows.COLUMNS, engine));
    for (int number = 0; number < CLIENTS; number++) {
      starter.start("modelled transaction", 1, new Owner(number)::open);
    }
  }

  private final class Owner {
    private final RandomStream random;
    private final OwnedRows rows;
    private final String xidPrefix;
    private NavigableMap<Integer, Row> committed = new TreeMap<>();

    /** The rows if the COMMIT whose outcome is unknown has taken effect. */
    private @Nullable NavigableMap<Integer, Row> inDoubt;

    private int branches;

    /** The newest branch that was prepared and is to commit. Any other is to roll back. */
    private String decidedXid = "";

    Owner(int number) {
      random = seed.split("owner " + number);
      rows = new OwnedRows(table, number, random);
      xidPrefix = table + "-" + number + "-";
    }

    /** The locking read waits for any transaction of an earlier connection. */
    Operation open(Statement statement) throws SQLException {
      statement.execute("SET innodb_lock_wait_timeout = 3");
      for (String xid : preparedBranches(statement)) {
        resolve(statement, xid);
      }
      NavigableMap<Integer, Row> found = rows.read(statement, "FOR UPDATE");
      if (found.equals(inDoubt)) {
        committed = found;
      }
      inDoubt = null;
      require("after reconnecting", found, committed);
      return () -> {
        if (random.chance(0.15)) {
          branch(statement);
        } else {
          transaction(statement);
        }
        require("after a transaction", rows.read(statement, ""), committed);
      };
    }

    private void transaction(Statement statement) throws SQLException {
      statement.execute("BEGIN");
      if (random.chance(0.15)) {
        // A failover ends this session, so the proxy must ask for the outcome of its command.
        statement.execute(
            "CREATE TEMPORARY TABLE IF NOT EXISTS trial.scratch (id INT PRIMARY KEY)");
        statement.execute("REPLACE INTO trial.scratch VALUES (1)");
        end(statement, work(statement, MAX_PINNED_PAUSE));
        statement.execute("DROP TEMPORARY TABLE trial.scratch");
      } else {
        end(statement, work(statement, MAX_PAUSE));
      }
    }

    /** Returns the rows as the open transaction sees them. */
    private NavigableMap<Integer, Row> work(Statement statement, Duration maxPause)
        throws SQLException {
      NavigableMap<Integer, Row> model = new TreeMap<>(committed);
      rows.change(statement, model);
      while (random.chance(0.4)) {
        if (random.chance(0.25)) {
          statement.execute("SAVEPOINT s");
          rows.change(statement, new TreeMap<>(model));
          statement.execute("ROLLBACK TO s");
        } else {
          rows.change(statement, model);
        }
      }
      ClientGroup.pauseUpTo(maxPause, random);
      return model;
    }

    private void end(Statement statement, NavigableMap<Integer, Row> model) throws SQLException {
      if (random.chance(0.2)) {
        statement.execute("ROLLBACK");
        return;
      }
      try {
        // In the longer command, a fault meets a running statement, or the gap between two.
        statement.execute(random.chance(0.3) ? "DO SLEEP(0.2); COMMIT; DO SLEEP(0.2)" : "COMMIT");
      } catch (SQLException e) {
        inDoubt = NO_EFFECT.contains(e.getErrorCode()) ? null : model;
        throw e;
      }
      committed = model;
    }

    private void branch(Statement statement) throws SQLException {
      String xid = xidPrefix + ++branches;
      statement.execute("XA START '" + xid + "'");
      NavigableMap<Integer, Row> model = work(statement, MAX_PINNED_PAUSE);
      statement.execute("XA END '" + xid + "'");
      statement.execute("XA PREPARE '" + xid + "'");
      if (random.chance(0.7)) {
        decidedXid = xid;
        committed = model;
      }
      ClientGroup.pauseUpTo(MAX_PAUSE, random);
      resolve(statement, xid);
    }

    private void resolve(Statement statement, String xid) throws SQLException {
      statement.execute((xid.equals(decidedXid) ? "XA COMMIT '" : "XA ROLLBACK '") + xid + "'");
    }

    private List<String> preparedBranches(Statement statement) throws SQLException {
      List<String> xids = new ArrayList<>();
      try (ResultSet branch = statement.executeQuery("XA RECOVER")) {
        while (branch.next()) {
          xids.add(branch.getString("data"));
        }
      }
      return xids.stream().filter(xid -> xid.startsWith(xidPrefix)).toList();
    }

    private void require(
        String when, NavigableMap<Integer, Row> actual, NavigableMap<Integer, Row> expected) {
      Set<Integer> keys = new TreeSet<>(actual.keySet());
      keys.addAll(expected.keySet());
      for (int key : keys) {
        if (!Objects.equals(actual.get(key), expected.get(key))) {
          throw new Anomaly(
              "row %d of %s %s: %s instead of %s"
                  .formatted(key, table, when, actual.get(key), expected.get(key)));
        }
      }
    }
  }
}
