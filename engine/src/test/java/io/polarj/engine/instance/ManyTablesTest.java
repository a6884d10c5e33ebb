package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.TableDef;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Work that must not be repeated for each table. */
class ManyTablesTest {
  private static final int TABLES = 200;
  private static final EngineConfig CONFIG = EngineConfig.small().withBufferPoolBytes(32 << 20);

  private final FaultyFileSystem files = new FaultyFileSystem();
  private final PrimaryEngine primary = StoredDatabase.create(files, CONFIG);

  @BeforeEach
  void createTablesConcurrently() {
    primary.createSchema(SCHEMA);
    IntStream.range(0, TABLES).parallel().forEach(i -> primary.createTable(Fixture.table("t" + i)));
    assertThat(primary.catalog().tables(SCHEMA))
        .map(TableDef::id)
        .hasSize(TABLES)
        .doesNotHaveDuplicates();
  }

  @AfterEach
  void stop() {
    primary.abandon();
  }

  @Test
  void droppedFilesCostNothingWhileHeldAndAreRemovedTogether() {
    primary.bounds().purgeHorizon(() -> 0);
    primary.dropSchema(SCHEMA, 10);
    primary.diagnostics().purgeNow();
    long requests = primary.kernel().pool().requests();
    int rounds = 1000;
    for (int i = 0; i < rounds; i++) {
      assertThat(primary.dictionary().droppedBelow(primary.diagnostics().purgedLsn())).isEmpty();
    }
    assertThat(primary.kernel().pool().requests() - requests).isLessThan(rounds);

    long writes = primary.kernel().log().writes();
    primary.bounds().purgeHorizon(() -> Long.MAX_VALUE);
    primary.diagnostics().purgeNow();

    assertThat(files.readdir("/data")).noneMatch(file -> file.name().endsWith(".pjt"));
    assertThat(primary.dictionary().dropped()).isEmpty();
    assertThat(primary.kernel().log().writes() - writes).isLessThan(TABLES);
  }

  @Test
  void aReplicaThatResumesReadsOnlyTheChangedDefinitionsAndStatistics() {
    primary.bounds().flushBound(() -> 0);
    try (ReplicaEngine replica = ReplicaEngine.open(files.readOnlyMount(), CONFIG)) {
      replica.applyTo(primary.redo().durableLsn());
      replica.serve();
      List<TableDef> before = replica.catalog().tables(SCHEMA);
      replica.suspend();

      primary.dropTable(SCHEMA, "t0", 10);
      TableDef added = primary.createTable(Fixture.table(Fixture.TABLE));
      Fixture.run(primary, t -> primary.statistics().analyze(Fixture.open(primary, t)));
      replica.applyTo(primary.redo().durableLsn());
      replica.serve();

      assertThat(replica.catalog().tables(SCHEMA)).isEqualTo(primary.catalog().tables(SCHEMA));
      assertThat(replica.catalog().tables(SCHEMA).getLast()).isSameAs(before.getLast());
      assertThat(replica.statistics().of(added)).isNotNull();
    }
  }
}
