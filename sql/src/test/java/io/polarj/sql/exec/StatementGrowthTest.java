package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.StatementLimits;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ten times the size allocates about ten times the bytes, and input past a limit is refused. A
 * campaign runs the full sizes, and also prints the CPU time, which shows loops that allocate
 * nothing.
 */
@NullMarked
@Tag("slow")
class StatementGrowthTest {
  private static final boolean CAMPAIGN = Boolean.getBoolean("polarj.campaign");
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int MAX_GROWTH = 20;

  /**
   * Each level of these copies or searches the levels below it, so only their limits bound their
   * cost.
   */
  private static final List<String> BOUNDED =
      List.of(
          "joins",
          "left joins",
          "using",
          "derived joins",
          "windows",
          "ctes",
          "nested subqueries",
          "nested in",
          "nested derived");

  private record Cost(long bytes, long cpuMillis) {}

  private static PrimaryEngine engine;
  private static SqlFixture db;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    db = new SqlFixture(engine);
    StatementShape.TABLES.forEach(db::run);
  }

  @AfterAll
  static void stop() {
    engine.close();
  }

  static Stream<StatementShape> shapes() {
    return StatementShape.ALL.stream().filter(shape -> !BOUNDED.contains(shape.name()));
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void allocationGrowsLinearly(StatementShape shape) throws Exception {
    int size =
        CAMPAIGN
            ? shape.largest() / 10
            : Math.min(shape.largest() / 10, Math.clamp(shape.largest() / 100, 20, 200));
    boolean hasValues = shape.text().apply(1).contains("?");
    for (boolean prepared : hasValues ? List.of(false, true) : List.of(false)) {
      cost(shape, 2, prepared); // Loads the classes.
      Cost small = cost(shape, size, prepared);
      Cost large = cost(shape, 10 * size, prepared);
      if (CAMPAIGN) {
        System.out.printf(
            "%s, %d, prepared %b: %s, then %s%n", shape, size, prepared, small, large);
      }
      assertThat(large.bytes).as("prepared: %b", prepared).isLessThan(MAX_GROWTH * small.bytes);
    }
  }

  /** Each run has an empty plan cache. */
  private static Cost cost(StatementShape shape, int size, boolean prepared) throws Exception {
    SqlFixture fresh = new SqlFixture(engine);
    return onDeepStack(() -> {
      long bytes = THREADS.getCurrentThreadAllocatedBytes();
      long nanos = THREADS.getCurrentThreadCpuTime();
      shape.run(fresh, size, prepared);
      return new Cost(
          THREADS.getCurrentThreadAllocatedBytes() - bytes,
          (THREADS.getCurrentThreadCpuTime() - nanos) / 1_000_000);
    });
  }

  private static <T> T onDeepStack(Callable<T> work) throws Exception {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().stackSize(StatementLimits.STACK_BYTES).start(task);
    return task.get();
  }

  @ParameterizedTest
  @CsvSource({
    "nested subqueries, 63, 64, 1473",
    "nested in, 63, 64, 1473",
    "nested derived, 63, 64, 1473",
    "windows, 127, 128, 4086",
    "named windows, 127, 128, 4086",
    "unused ctes, 300, 4097, 3170",
    "joins, 70, 256, 1116",
    "left joins, 70, 256, 1116",
    "using, 70, 256, 1116",
    "derived joins, 70, 256, 1116",
    "table columns, 100, 4097, 1117",
    "added columns, 100, 4096, 1117",
    "keys, 64, 5000, 1069",
    "added keys, 64, 5000, 1069",
    "partitions, 2, 8193, 1499"
  })
  void inputPastALimitIsRefused(String name, int accepted, int refused, int code) throws Exception {
    cost(StatementShape.named(name), accepted, false);
    assertThatThrownBy(() -> cost(StatementShape.named(name), refused, false))
        .cause()
        .isInstanceOfSatisfying(SqlException.class, e -> assertThat(e.code()).isEqualTo(code));
    db.run("DROP TABLE IF EXISTS made");
  }

  @Test
  void unionRemovesTheDuplicatesOfEveryEarlierBranch() {
    assertThat(
            db.query(
                "SELECT 1 UNION ALL SELECT 1 UNION SELECT 2 UNION ALL SELECT 2 UNION SELECT 3 UNION ALL SELECT 1"))
        .isEqualTo("1 2 3 1");
  }

  /** The results are those of MySQL for text that the binary protocol binds. */
  @ParameterizedTest
  @CsvSource({
    "2, 1 2",
    "' +2 ', 1 2",
    "2.6, 1 2",
    "1e0, 1",
    "-1, 1 2 3",
    "abc, ''",
    "99999999999999999999, 1 2 3"
  })
  void textIsACountByItsLeadingDigits(String text, String rows) {
    PreparedPlan page = db.prepare("SELECT id FROM many WHERE id < 4 ORDER BY id LIMIT ? OFFSET ?");
    assertThat(db.execute(page, text, "0").text()).isEqualTo(rows);
  }

  @Test
  void windowsAndChangesTakeTextAsACountButExecuteDoesNot() {
    PreparedPlan windows =
        db.prepare(
            "SELECT NTILE(?) OVER w, LAG(id, ?) OVER w, SUM(id) OVER (w ROWS ? PRECEDING) FROM many WHERE id < 4 WINDOW w AS (ORDER BY id)");
    assertThat(db.execute(windows, "2", "2", "1").text()).isEqualTo("1|null|1 1|null|3 2|1|5");
    db.run("INSERT INTO sink VALUES (1, 1), (2, 2)");
    assertThat(db.execute(db.prepare("DELETE FROM sink LIMIT ?"), "1").affected).isEqualTo(1);
    db.runAll("SET @n = '2'", "PREPARE page FROM 'SELECT id FROM many LIMIT ?'");
    assertThatThrownBy(() -> db.run("EXECUTE page USING @n")).hasMessageContaining("EXECUTE");
  }
}
