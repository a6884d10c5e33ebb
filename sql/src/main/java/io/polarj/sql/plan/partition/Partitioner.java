package io.polarj.sql.plan.partition;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.TrialContext;
import java.util.Comparator;
import java.util.List;

/** Finds the leaf of a row. It raises no warnings, whatever the sql_mode. Immutable. */
public final class Partitioner {
  /** Keyed by identity, so an entry lives as long as its definition. */
  private static final Cache<Partitioning, Partitioner> STORED =
      Caffeine.newBuilder().weakKeys().build();

  private final PartitionFunction function;
  private final PartitionFunction subfunction;
  private final int width;

  /** For a definition that may not be stored yet. */
  public Partitioner(TableDef table, BindInputs session) {
    Partitioning partitioning = Partitioning.of(table);
    width = table.columns().size();
    function =
        new PartitionFunction(table, partitioning.method(), partitioning.partitions(), session);
    subfunction =
        partitioning.submethod() == null
            ? null
            : new PartitionFunction(
                table,
                inTableOrder(partitioning.submethod(), table),
                partitioning.subpartitionsOf(0),
                session);
  }

  /** For subpartitions, MySQL ignores the order in which KEY lists its columns. */
  private static Partitioning.Method inTableOrder(Partitioning.Method method, TableDef table) {
    return method.withFunction(
        method.expression(),
        method.columns().stream().sorted(Comparator.comparingInt(table::column)).toList());
  }

  /** For a table of the catalog. Returns null if it is not partitioned. */
  public static Partitioner of(TableDef table, BindInputs session) {
    Partitioning partitioning = Partitioning.of(table);
    return partitioning == null
        ? null
        : STORED.get(partitioning, _ -> new Partitioner(table, session));
  }

  /** The columns that decide a row's leaf; none if the table is not partitioned. */
  public static List<Integer> columnsOf(TableDef table, BindInputs session) {
    Partitioner partitioner = of(table, session);
    return partitioner == null ? List.of() : partitioner.columns();
  }

  public List<Integer> columns() {
    return functions().stream().flatMap(each -> each.columns().stream()).distinct().toList();
  }

  /** The function of the partitions, and then that of the subpartitions if there are any. */
  public List<PartitionFunction> functions() {
    return subfunction == null ? List.of(function) : List.of(function, subfunction);
  }

  /** The row's leaf, or {@link PartitionFunction#NONE}. */
  public int leafOf(Object[] row, EvalContext context) {
    EvalContext quiet = new TrialContext(context);
    int partition = function.partitionOf(row, quiet);
    return subfunction == null || partition == PartitionFunction.NONE
        ? partition
        : partition * subfunction.count() + subfunction.partitionOf(row, quiet);
  }

  /**
   * The leaf that can hold a key of a unique index, which has all partitioning columns, or none.
   */
  public int[] leavesOf(IndexDef unique, Object[] key, EvalContext context) {
    Object[] row = new Object[width];
    for (int i = 0; i < key.length; i++) {
      row[unique.columns().get(i).column()] = key[i];
    }
    try {
      int leaf = leafOf(row, context);
      return leaf == PartitionFunction.NONE ? new int[0] : new int[] {leaf};
    } catch (SqlException _) {
      return new int[0]; // The function fails for this key, so no row has it.
    }
  }

  /** The key that is compared with the bounds of RANGE partitions. */
  public byte[] rangeKey(Object[] row, EvalContext context) {
    return function.keys().key(function.keys().values(row, new TrialContext(context)));
  }

  /** The value that error 1526 names for a row without a partition. */
  public String describe(Object[] row, EvalContext context) {
    return function.describe(row, new TrialContext(context));
  }
}
