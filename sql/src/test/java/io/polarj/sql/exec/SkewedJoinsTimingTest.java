package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.reference.PrivateMysql;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the CPU time of {@link SkewedJoins} with that of PolarJ's best forced plan, and with
 * MySQL's. Each query runs on one thread.
 */
@Tag("timed")
@Tag("system")
@NullMarked
final class SkewedJoinsTimingTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int QUERIES = Integer.getInteger("polarj.rounds", 24);
  private static final int SCALE = Integer.getInteger("polarj.scale", 1);
  private static final List<Integer> SIZES = List.of(5, 7, 9, 12, 17, 30);
  private static final int ROUNDS = 4;

  /** MySQL's CPU time until then is a lower bound. */
  private static final String TIME_LIMIT = "MAX_EXECUTION_TIME(5000)";

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /** The least CPU milliseconds of one text, with an empty plan cache and when it is repeated. */
  private static final class Times {
    double first = Double.MAX_VALUE;
    double repeated = Double.MAX_VALUE;

    void measure(SqlFixture db, String query) {
      double millis = cpuMillis(db, query);
      first = Math.min(first, millis);
      if (millis < Double.MAX_VALUE) {
        repeated = Math.min(repeated, cpuMillis(db, query));
      }
    }
  }

  private static final class Case {
    final SkewedJoins.Query query;
    final Times own = new Times();
    final Map<String, Times> forced = new LinkedHashMap<>();
    double mysql = Double.MAX_VALUE;

    Case(SkewedJoins.Query query) {
      this.query = query;
      forced.put("SET_VAR(polarj_batch_execution = FORCED)", new Times());
      query.hintedOrders().forEach(hints -> forced.put(hints, new Times()));
    }

    double best(ToDoubleFunction<Times> millis) {
      return forced.values().stream()
          .mapToDouble(millis)
          .reduce(millis.applyAsDouble(own), Math::min);
    }

    /** A forced plan that takes longer than the planner's own is stopped, and not run again. */
    void measure(SqlFixture db) {
      long start = System.nanoTime();
      own.measure(db, query.text(""));
      db.run("SET max_execution_time = " + ((System.nanoTime() - start) / 1_000_000 + 200));
      forced.forEach((hints, times) -> times.measure(db, query.text(hints)));
      db.run("SET max_execution_time = 0");
      double hopeless = 2 * best(times -> times.first) + 20;
      forced.values().removeIf(times -> times.repeated > hopeless);
    }
  }

  @Test
  void wrongEstimatesCostASmallFactor(@TempDir Path directory) throws Exception {
    SkewedJoins joins = new SkewedJoins(SEED);
    List<Case> all =
        IntStream.range(0, QUERIES)
            .mapToObj(i -> new Case(joins.next(SIZES.get(i % SIZES.size()))))
            .toList();
    try (Engine engine =
        StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.defaults())) {
      SkewedJoins.createTables(SCALE).forEach(new SqlFixture(engine)::run);
      for (int round = 0; round < ROUNDS; round++) {
        SqlFixture db = new SqlFixture(engine);
        db.run("SET polarj_parallel_degree = 1");
        all.forEach(each -> each.measure(db));
      }
    }
    ToDoubleFunction<Case> first = each -> each.own.first;
    ToDoubleFunction<Case> repeated = each -> each.own.repeated;
    report("First, best forced plan", all, first, each -> each.best(times -> times.first));
    double toForced =
        report(
            "Repeated, best forced plan",
            all,
            repeated,
            each -> each.best(times -> times.repeated));
    measureMysql(all);
    double toMysql = report("First, MySQL", all, first, each -> each.mysql);
    report("Repeated, MySQL", all, repeated, each -> each.mysql);
    assertThat(List.of(toForced, toMysql)).allMatch(ratio -> ratio < 3);
  }

  private static double cpuMillis(SqlFixture db, String query) {
    long before = THREADS.getCurrentThreadCpuTime();
    try {
      db.run(query);
    } catch (SqlException e) {
      assertThat(e.error()).isEqualTo(SqlError.QUERY_TIMEOUT);
      return Double.MAX_VALUE;
    }
    return (THREADS.getCurrentThreadCpuTime() - before) / 1e6;
  }

  private static void measureMysql(List<Case> all) throws Exception {
    try (PrivateMysql server =
            PrivateMysql.start(
                "--performance-schema=ON",
                "--performance-schema-consumer-events-statements-cpu=ON",
                "--innodb-buffer-pool-size=256M");
        SqlClient mysql = new SqlClient(server.url("mysql"))) {
      mysql.run("CREATE DATABASE joins");
      mysql.run("USE joins");
      for (String statement : SkewedJoins.createTables(SCALE)) {
        mysql.run(statement);
      }
      for (Case each : all) {
        for (int run = 0; run < 2; run++) {
          each.mysql = Math.min(each.mysql, cpuMillis(mysql, each.query.text(TIME_LIMIT)));
        }
      }
    }
  }

  private static double cpuMillis(SqlClient mysql, String query) throws SQLException {
    try {
      mysql.rows(query);
    } catch (SQLException e) {
      assertThat(e.getErrorCode()).isEqualTo(SqlError.QUERY_TIMEOUT.code());
    }
    String last =
        "SELECT CPU_TIME / 1e9 FROM performance_schema.events_statements_history"
            + " WHERE THREAD_ID = PS_CURRENT_THREAD_ID() ORDER BY EVENT_ID DESC LIMIT 1";
    return Double.parseDouble(mysql.rows(last).getFirst());
  }

  /** Prints a row of the results, and returns the ratio of the totals. */
  private static double report(
      String title, List<Case> all, ToDoubleFunction<Case> own, ToDoubleFunction<Case> rival) {
    ToDoubleFunction<Case> ratio = each -> own.applyAsDouble(each) / rival.applyAsDouble(each);
    List<Case> sorted = all.stream().sorted(Comparator.comparingDouble(ratio)).toList();
    double ownTotal = all.stream().mapToDouble(own).sum();
    double rivalTotal = all.stream().mapToDouble(rival).sum();
    System.out.printf(
        "| %s | %.0f | %.0f | %.2f | %d | %.1f to %.1f ms |%n",
        title,
        ownTotal,
        rivalTotal,
        ratio.applyAsDouble(sorted.get(sorted.size() / 2)),
        all.stream().filter(each -> ratio.applyAsDouble(each) >= 3).count(),
        own.applyAsDouble(sorted.getLast()),
        rival.applyAsDouble(sorted.getLast()));
    return ownTotal / rivalTotal;
  }
}
