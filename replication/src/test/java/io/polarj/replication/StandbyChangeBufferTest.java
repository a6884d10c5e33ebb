package io.polarj.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.polarj.engine.api.Engine;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The source's wide index is larger than its buffer pool, so random changes are buffered. */
@Tag("slow")
class StandbyChangeBufferTest {
  private static final int ROWS = 4000;
  private static final int WIDE = 2;

  private final Random random = new Random(1);
  private Site source;
  private Site standby;

  @BeforeEach
  void load(@TempDir Path directory) throws IOException {
    source = new Site(directory.resolve("source"), 1);
    standby = new Site(directory.resolve("standby"), 2);
    source.primaryConfig =
        EngineConfig.small().withBufferPoolBytes(1 << 20).withChangeBufferBytes(8 << 20);
    source.startPrimary();
    Accounts.create(source.primary, 0, 0);
    Accounts.run(
        source.primary,
        t -> {
          for (long id = 0; id < ROWS; id++) {
            Accounts.insert(source.primary, t, id, id, "x".repeat(600));
          }
        });
    List<IndexColumn> columns = List.of(new IndexColumn(1, 0), new IndexColumn(2, 0));
    source.primary.createIndex(
        Accounts.SCHEMA, Accounts.TABLE, new IndexDef(0, "wide", false, false, columns), 60);
  }

  @AfterEach
  void stop() throws IOException {
    standby.close();
    source.close();
  }

  /** Makes two rounds of changes that stay buffered, with an action after each. */
  private void withBufferedChanges(Runnable between, Runnable after) {
    source
        .primary
        .diagnostics()
        .changeBuffer()
        .paused(() -> {
          changeRows();
          between.run();
          changeRows();
          assertThat(counter(source.primary, "leaves")).isPositive();
          after.run();
          return null;
        });
  }

  private void changeRows() {
    Accounts.run(
        source.primary,
        t -> {
          for (int i = 0; i < 100; i++) {
            Accounts.add(source.primary, t, random.nextLong(ROWS), random.nextLong(500));
          }
        });
  }

  private static long counter(Engine engine, String name) {
    return engine.status().counters().get("Polarj_change_buffer_" + name);
  }

  private static void assertIndexAgrees(Engine engine) {
    Accounts.run(
        engine,
        t ->
            assertThat(Accounts.sum(engine, t, WIDE))
                .isEqualTo(Accounts.sum(engine, t, 0))
                .endsWith(ROWS));
  }

  private void copy() {
    assertThatCode(() -> standby.follow(source)).doesNotThrowAnyException();
  }

  private void readOnStandby() {
    assertThatCode(
            () -> {
              Engine reader = standby.readerAt(source.primary.bounds().durableCommitLsn());
              assertIndexAgrees(reader);
              assertThat(counter(reader, "shadow_pages")).isPositive();
            })
        .doesNotThrowAnyException();
  }

  @Test
  void readersSeeBufferedChangesAndThePagesStayEqualToTheSource() throws Exception {
    withBufferedChanges(this::copy, this::readOnStandby);
    source.primary.diagnostics().changeBuffer().mergeAll();
    changeRows();
    assertIndexAgrees(standby.readerAt(source.primary.bounds().durableCommitLsn()));
    StandbyTest.assertSamePages(source, standby);
  }

  @Test
  void aPromotedStandbyMergesWhatItsSourceHadBuffered() throws Exception {
    withBufferedChanges(
        this::copy,
        () -> {
          readOnStandby();
          assertThatCode(standby::promote).doesNotThrowAnyException();
        });
    PrimaryEngine promoted = standby.primary;
    assertIndexAgrees(promoted);
    promoted.diagnostics().changeBuffer().mergeAll();
    assertThat(counter(promoted, "merged_changes")).isPositive();
    assertThat(promoted.diagnostics().check()).isEmpty();
  }
}
