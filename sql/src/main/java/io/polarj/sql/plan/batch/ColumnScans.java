package io.polarj.sql.plan.batch;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.batch.BatchScan;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.context.Store;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.plan.access.LevelPlanner;
import io.polarj.sql.plan.estimate.Planned;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/** Plans the column scans of one batch plan, and estimates what their columns cost. Single-use. */
@NullMarked
final class ColumnScans {
  private static final double CACHED_ROW_COST = 0.02;
  private static final double DECODED_ROW_COST = 0.4;
  private static final double CACHED_BYTE_COST = 0.0005;
  private static final double DECODED_BYTE_COST = 0.005;

  /** The fewest bytes per row that a report needs in the cache. */
  private static final int MIN_ROW_BYTES = 16;

  private static final int NUMBER_BYTES = 3;
  private static final int MAX_STRING_BYTES = 64;
  private static final int TEXT_BYTES = 200;
  private static final int LARGE_VALUE_BYTES = 2000;

  private final LevelPlanner level;
  private final KernelCompiler kernels;
  private double columnCost;

  ColumnScans(LevelPlanner level, KernelCompiler kernels) {
    this.level = level;
    this.kernels = kernels;
  }

  /** Hints ask for a row plan. */
  boolean allows(TableScan scan) {
    PolarTable table = scan.getTable().unwrapOrThrow(PolarTable.class);
    return !table.virtual()
        && Store.of(table.def()).has(Store.Capability.PARALLEL_READS)
        && level.context().locking().resolve(scan).lock() == LockMode.NONE
        && table.modifiers().indexHints().isEmpty()
        && !table.modifiers().hinted();
  }

  /** Assumes that columns which fit into the cache are there, because otherwise none would be. */
  Candidate plan(TableScan scan, List<RexNode> conditions, double matchingRows) {
    TableDef def = scan.getTable().unwrapOrThrow(PolarTable.class).def();
    Planned clustered = level.clusteredScan(scan, conditions);
    double rows = clustered.cost();
    long cacheBytes = level.context().estimates(def).table().columnCacheBytes();
    return new Candidate(
        matchingRows,
        rows * (rows * MIN_ROW_BYTES <= cacheBytes ? CACHED_ROW_COST : DECODED_ROW_COST),
        def.columns().size(),
        needed -> {
          ImmutableBitSet read = needed.union(level.fields(conditions));
          int[] columns = read.toArray();
          List<RexNode> ordered = level.keyConditionsFirst(scan, conditions, read);
          double bytes =
              rows * IntStream.of(columns).map(i -> bytes(def.columns().get(i).type())).sum();
          columnCost += bytes * (bytes <= cacheBytes ? CACHED_BYTE_COST : DECODED_BYTE_COST);
          return new BatchScan(
              ((ScanNode) clustered.node()).access(),
              columns,
              kernels.conjunction(ordered),
              kernels.bounds(ordered),
              matchingRows);
        });
  }

  private static int bytes(ColumnType type) {
    return switch (type.kind()) {
      case CHAR, VARCHAR, BINARY, VARBINARY -> Math.clamp(type.length() / 4, 1, MAX_STRING_BYTES);
      case VECTOR -> type.length();
      case TINYTEXT, TEXT, TINYBLOB -> TEXT_BYTES;
      default -> MySqlTypes.isLarge(type) ? LARGE_VALUE_BYTES : NUMBER_BYTES;
    };
  }

  /** The cost that depends on which columns the built operators read. */
  double columnCost() {
    return columnCost;
  }
}
