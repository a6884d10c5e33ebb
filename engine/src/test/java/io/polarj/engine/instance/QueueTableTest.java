package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.LockWait;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The cost of reading a queue's head does not grow with the rows consumed, on any node. */
@Tag("heavy")
@Tag("nightly")
class QueueTableTest {
  private static final EngineConfig CONFIG = EngineConfig.small().withBufferPoolBytes(128 << 20);
  private static final ReadMode SKIP_LOCKED =
      new ReadMode(LockMode.EXCLUSIVE, LockWait.SKIP_LOCKED);
  private static final int QUEUES = 2;

  @TempDir Path directory;
  private final NavigableSet<Long> model = new TreeSet<>();
  private PrimaryEngine primary;
  private ReplicaEngine replica;

  private void start(IndexStructure structure, int rows) throws IOException {
    primary = StoredDatabase.create(new LocalFileSystem(directory, false), CONFIG);
    Fixture.createTable(primary, structure);
    insert(LongStream.range(0, rows));
    primary.diagnostics().compactLsmTrees();
    primary.redo().hold(() -> 0);
    replica = ReplicaEngine.open(new LocalFileSystem(directory, true), CONFIG);
    primary.kernel().checkpointer().take();
    purgeAndCatchUp();
    replica.serve();
  }

  @AfterEach
  void close() {
    replica.close();
    primary.close();
  }

  /** Column n is the number of the row's queue. */
  private void insert(LongStream ids) {
    run(
        primary,
        t ->
            ids.filter(model::add)
                .forEach(id -> Fixture.insert(primary, t, id, id % QUEUES, null)));
  }

  private void delete(LongStream ids) {
    run(primary, t -> ids.filter(model::remove).forEach(id -> Fixture.delete(primary, t, id)));
  }

  private void purgeAndCatchUp() {
    primary.diagnostics().purgeNow();
    primary.kernel().redo().flush();
    replica.applyTo(primary.redo().durableLsn());
  }

  @ParameterizedTest
  @EnumSource(IndexStructure.class)
  void headsAreFoundWithoutPassingTheConsumedRows(IndexStructure structure) throws IOException {
    start(structure, 20_000);
    primary
        .diagnostics()
        .withoutLsmMaintenance(() -> {
          delete(LongStream.concat(LongStream.range(0, 9000), LongStream.range(11_000, 20_000)));
          assertHeadsAreCheap();
          primary.diagnostics().flushMemtables();
          assertHeadsAreCheap();
          delete(LongStream.range(0, 20_000));
          assertHeadsAreCheap();
        });
  }

  private void assertHeadsAreCheap() {
    purgeAndCatchUp();
    for (Engine node : List.of(primary, replica, primary, replica)) {
      assertHeads(node, ReadMode.SNAPSHOT); // The first two scans find the tombstones.
    }
    if (!model.isEmpty()) {
      delete(LongStream.of(model.first(), model.last()));
      purgeAndCatchUp();
    }
    assertHeadsAreCheap(replica, ReadMode.SNAPSHOT, 1);
    assertHeadsAreCheap(primary, ReadMode.SNAPSHOT, 1);
    assertHeadsAreCheap(primary, SKIP_LOCKED, 3); // It also scans for two fences.
  }

  /** A scan may read about one leaf of tombstones. */
  private void assertHeadsAreCheap(Engine node, ReadMode mode, int scansPerRead) {
    assertThat(costPerRead(node, mode, "Xengine_tombstones_read")).isLessThan(1200L * scansPerRead);
    if (node == replica) { // On the primary, background threads read pages too.
      assertThat(costPerRead(node, mode, "Innodb_buffer_pool_read_requests")).isBetween(1L, 12L);
    }
  }

  private long costPerRead(Engine node, ReadMode mode, String counter) {
    long before = node.status().counters().get(counter);
    assertHeads(node, mode);
    return Math.ceilDiv(node.status().counters().get(counter) - before, 2 * (1 + QUEUES));
  }

  /** Reads both ends of the table, and of each queue through the secondary index. */
  private void assertHeads(Engine node, ReadMode mode) {
    for (boolean reverse : List.of(false, true)) {
      NavigableSet<Long> ids = reverse ? model.descendingSet() : model;
      assertThat(head(node, 0, KeyRange.ALL, reverse, mode))
          .isEqualTo(ids.isEmpty() ? null : ids.first());
      for (long queue : LongStream.range(0, QUEUES).toArray()) {
        assertThat(head(node, 1, KeyRange.prefix(queue), reverse, mode))
            .isEqualTo(ids.stream().filter(id -> id % QUEUES == queue).findFirst().orElse(null));
      }
    }
  }

  private static Long head(Engine node, int index, KeyRange range, boolean reverse, ReadMode mode) {
    Transaction transaction = Fixture.begin(node);
    Table table = Fixture.open(node, transaction);
    try (RowCursor rows =
        table.scan(transaction, table.def().indexes().get(index), range, reverse, false, mode)) {
      Row row = rows.next();
      return row == null ? null : row.getLong(0);
    } finally {
      transaction.commit();
    }
  }

  @Test
  void rowsThatReturnAmongSkippedTombstonesAreFound() throws IOException {
    int rows = 5000;
    start(IndexStructure.LSM, rows);
    Random random = new Random(1);
    primary
        .diagnostics()
        .withoutLsmMaintenance(() -> {
          for (int step = 1; step <= 50; step++) {
            int first = random.nextInt(rows);
            if (step % 30 == 0) {
              primary.diagnostics().flushMemtables();
            } else if (random.nextBoolean()) {
              delete(LongStream.range(first - 2000, first + 2000));
            } else {
              insert(LongStream.rangeClosed(first, first + random.nextInt(100)));
            }
            purgeAndCatchUp();
            assertHeads(primary, SKIP_LOCKED);
            List.<Engine>of(primary, replica).forEach(this::assertAllRows);
          }
        });
  }

  private void assertAllRows(Engine node) {
    assertHeads(node, ReadMode.SNAPSHOT);
    run(
        node,
        t -> {
          assertThat(Fixture.ids(node, t, 0, KeyRange.ALL)).isEqualTo(List.copyOf(model));
          assertThat(Fixture.ids(node, t, 2, KeyRange.ALL, true, true))
              .isEqualTo(List.copyOf(model.descendingSet()));
        });
  }
}
