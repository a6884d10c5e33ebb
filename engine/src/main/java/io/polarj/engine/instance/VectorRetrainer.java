package io.polarj.engine.instance;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.btree.TreeSample;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.codec.vector.KMeans;
import io.polarj.engine.codec.vector.VectorKeys;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Centroids;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.table.IndexTree;
import io.polarj.engine.table.TableData;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a VECTOR index again when its cells have become too large, because the table has grown or
 * its vectors have moved into few cells. The rebuild is {@linkplain QuietChange quiet}. Only tables
 * that have been opened or changed since the last round are examined. Thread-safe.
 */
@NullMarked
public final class VectorRetrainer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VectorRetrainer.class);
  private static final Duration POLL_PERIOD = Duration.ofSeconds(2);

  /** After a postponed rebuild, the thread rests this many times as long as the round took. */
  private static final int REST_FACTOR = 4;

  /** All rebuilds of a growing table together then cost a third more than the last one. */
  private static final int GROWTH = 4;

  private static final int SAMPLED_LEAVES = 32;

  private final PrimaryComponents components;
  private final QuietRebuilds rebuilds;
  private final BackgroundThread thread;
  private final AtomicBoolean started = new AtomicBoolean();

  /** The ids of the tables whose rebuilds are still due. Guarded by the monitor. */
  private Set<Long> postponed = Set.of();

  VectorRetrainer(PrimaryComponents components, QuietRebuilds rebuilds) {
    this.components = components;
    this.rebuilds = rebuilds;
    thread = components.kernel.threads().retrying("vector-retrain", this::step);
  }

  /** Starts the thread unless it is running. */
  public void start() {
    if (started.compareAndSet(false, true)) {
      thread.startAfter(components.headStart);
    }
  }

  private synchronized long step() {
    long begin = System.nanoTime();
    runOnce();
    long rest = postponed.isEmpty() ? 0 : REST_FACTOR * (System.nanoTime() - begin);
    return POLL_PERIOD.toNanos() + rest;
  }

  /** Runs a round on this thread, and returns the number of tables whose indexes it has rebuilt. */
  public synchronized int runOnce() {
    Set<Long> retried = postponed;
    postponed = new HashSet<>();
    int rebuilt = 0;
    for (EngineTable table : components.tables.withVectorIndexes()) {
      boolean changed = table.takeChanged() || retried.contains(table.def().id());
      if (changed && !thread.stopping() && retrain(table.def())) {
        rebuilt++;
      }
    }
    return rebuilt;
  }

  private boolean retrain(TableDef table) {
    ObjectName name = ObjectName.of(table);
    try {
      boolean rebuilt =
          change(table).isPresent()
              && rebuilds.runForVectorIndexes(
                  name,
                  () -> change(table),
                  statement -> thread.stopping() || rebuilds.delaysOthers(statement, name));
      if (rebuilt) {
        LOG.info("retrained the vector index of {}", name);
      }
      return rebuilt;
    } catch (EngineException.LockWaitTimeout
        | EngineException.Deadlock
        | EngineException.Interrupted e) {
      LOG.info("retraining the vector index of {} is postponed: {}", name, e.getMessage());
    } catch (EngineException e) {
      LOG.warn("retraining the vector index of {} failed and will be retried", name, e);
    }
    postponed.add(table.id());
    return false;
  }

  /** A recycled table is not searched, and a cold one would be read from its store. */
  private Optional<TableChange> change(TableDef opened) {
    TableDef table = components.catalog.table(opened.schema(), opened.name());
    if (table == null
        || table.schema().equals(Catalog.INTERNAL_SCHEMA)
        || TableStorage.of(table).cold()) {
      return Optional.empty();
    }
    TableData data = components.tables.of(components.catalog.stored(table.id())).data();
    Set<Long> outgrown = new HashSet<>();
    data.unlessDropped(() ->
        data.secondaries().stream()
            .filter(VectorRetrainer::isOutgrown)
            .forEach(index -> outgrown.add(index.def().id())));
    List<IndexDef> indexes =
        table.indexes().stream()
            .map(index -> outgrown.contains(index.id()) ? TableDefinitions.withId(index, 0) : index)
            .toList();
    return outgrown.isEmpty()
        ? Optional.empty()
        : Optional.of(new TableChange(ObjectName.of(table), table.withIndexes(indexes), null));
  }

  private static boolean isOutgrown(IndexTree index) {
    if (index.def().kind() != IndexKind.VECTOR) {
      return false;
    }
    Centroids centroids = index.def().options().vector().centroids();
    long limit =
        centroids.equals(Centroids.NONE) ? 2L * KMeans.MIN_ROWS : GROWTH * centroids.cellRows();
    return cellRows(index.tree()) > limit;
  }

  /** Estimates the number of entries in the cell of an average entry. */
  private static double cellRows(IndexStore tree) {
    double weights = 0;
    double rows = 0;
    for (TreeSample.Leaf leaf : tree.sample(SAMPLED_LEAVES)) {
      if (!leaf.entries().isEmpty()) {
        byte[] key = leaf.entries().get(leaf.entries().size() / 2).key();
        KeyBounds cell = KeyBounds.prefix(VectorKeys.cellPrefix(VectorKeys.cell(key)));
        double weight = leaf.weight() * leaf.entries().size();
        weights += weight;
        rows += weight * tree.estimate(cell.low(), cell.high());
      }
    }
    return weights == 0 ? 0 : rows / weights;
  }

  /** Cancels the rebuild in progress, without waiting for the thread. */
  public void stop() {
    thread.stop();
  }

  @Override
  public void close() {
    thread.close();
  }
}
