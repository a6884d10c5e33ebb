package io.polarj.sql.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.variable.BatchMode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generated reports have the same rows, warnings and errors on batches as on rows, also if the
 * batches have too little memory.
 */
@Tag("slow")
@NullMarked
class BatchQueriesTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int REPORTS = Integer.getInteger("polarj.rounds", 120);

  private static final List<String> SCARCE_MEMORY = List.of("0", "3000", "40000", "400000");

  private PrimaryEngine engine;
  private SqlFixture db;
  private final ReportGenerator generator = new ReportGenerator(SEED);

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    engine =
        StoredDatabase.create(
            new LocalFileSystem(directory, false),
            new EngineConfig(32L << 20, 8L << 20, 16 << 20, 64L << 20, 75, 5));
    db = session();
  }

  private SqlFixture session() {
    SqlFixture session = new SqlFixture(engine);
    session.run(
        "SET sql_mode = 'ERROR_FOR_DIVISION_BY_ZERO', time_zone = 'Europe/Berlin', @number = 4.5");
    return session;
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  private void load(String table, String options, int rows, int rarity) {
    db.run("CREATE TABLE %s (%s) %s".formatted(table, ReportGenerator.COLUMNS, options));
    for (int first = 0; first < rows; first += 500) {
      db.run(
          IntStream.range(first, Math.min(rows, first + 500))
              .mapToObj(id -> generator.row(id, rarity))
              .collect(Collectors.joining(", ", "INSERT INTO " + table + " VALUES ", "")));
    }
    db.run("ANALYZE TABLE " + table);
  }

  private List<String> answer(ReportGenerator.Report report, BatchMode mode, String workMemory) {
    db.run("SET polarj_batch_execution = " + mode + ", polarj_work_memory = " + workMemory);
    List<String> lines = new ArrayList<>();
    try {
      SqlFixture.Outcome outcome = db.run(report.sql());
      outcome.rows.forEach(row -> lines.add(row.toString()));
      if (!report.ordered()) {
        Collections.sort(lines);
      }
      lines.add(db.session.warnings().count() + " warnings " + db.session.warnings().entries());
    } catch (SqlException e) {
      lines.add("error " + e.code() + " " + e.getMessage());
    }
    return lines;
  }

  private long status(String name) {
    return Long.parseLong(db.query("SHOW SESSION STATUS LIKE '" + name + "'").split("\\|", 2)[1]);
  }

  /** {@code before} runs before each report, whose runs share a snapshot. */
  private void compare(List<String> tables, int reports, Runnable before) {
    compare(() -> generator.report(tables), reports, before);
    assertThat(status("Polarj_batch_runs")).isGreaterThan(reports / 2);
  }

  private void compare(Supplier<ReportGenerator.Report> source, int reports, Runnable before) {
    List<String> differences = new ArrayList<>();
    for (int i = 0; i < reports; i++) {
      ReportGenerator.Report report = source.get();
      db.run("START TRANSACTION WITH CONSISTENT SNAPSHOT");
      before.run();
      List<String> expected = answer(report, BatchMode.OFF, "DEFAULT");
      List<String> actual = answer(report, BatchMode.FORCED, "DEFAULT");
      String memory = SCARCE_MEMORY.get(i % SCARCE_MEMORY.size());
      boolean spills = actual.equals(expected) && i % 3 == 0;
      if (spills) {
        actual = answer(report, BatchMode.FORCED, memory);
      }
      db.run("COMMIT");
      if (!actual.equals(expected)) {
        int line = Arrays.mismatch(expected.toArray(), actual.toArray());
        differences.add(
            "%s%n  rows:    %.300s%n  batches%s: %.300s%n"
                .formatted(
                    report.sql(),
                    expected.get(line),
                    spills ? " in " + memory + " bytes" : "",
                    actual.get(line)));
      }
    }
    assertThat(differences).as("seed %d", SEED).isEmpty();
  }

  @Test
  void floatingPointSumsKeepTheirDigitsInEveryPosition() {
    load("plain", "", 400, 0);
    load("indexed", "", 400, 0);
    db.runAll("ALTER TABLE indexed " + ReportGenerator.INDEXES, "ANALYZE TABLE indexed");
    compare(() -> generator.floatingSums("indexed"), REPORTS, () -> {});
    compare(() -> generator.floatingSums("plain"), REPORTS / 2, () -> {});
    assertThat(status("Polarj_batch_runs")).isPositive();
  }

  @Test
  void smallTablesWithManyExtremeValues() {
    load("plain", "", 150, 0);
    load("odd", "", 150, 12);
    load("rare", "ENGINE = XENGINE", 150, 200);
    load("unfilled", "", 0, 0);
    compare(
        List.of("plain", "plain", "odd", "odd", "rare", "rare", "unfilled"), 4 * REPORTS, () -> {});
    compare(() -> generator.alternatives(List.of("plain", "odd", "rare")), REPORTS, () -> {});
  }

  @Test
  void tablesOfSeveralBatchesUnderWrites() {
    load(
        "large",
        "PARTITION BY RANGE (id) (PARTITION a VALUES LESS THAN (9000), PARTITION b VALUES LESS THAN MAXVALUE)",
        10_000,
        9000);
    load("lsm", "ENGINE = XENGINE", 1000, 0);
    SqlFixture writer = session();
    Random random = new Random(SEED);
    compare(
        List.of("large", "lsm"),
        REPORTS / 2,
        () -> {
          String table = random.nextBoolean() ? "large" : "lsm";
          writer.run(
              "REPLACE INTO " + table + " VALUES " + generator.row(random.nextInt(11_000), 0));
          writer.run("DELETE FROM " + table + " WHERE id = " + random.nextInt(1000));
        });
  }
}
