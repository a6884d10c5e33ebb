package io.polarj.sql.plan.partition;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.Partitioning;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.context.QueryContext;
import io.polarj.sql.expr.EvalContext;
import java.util.ArrayList;
import java.util.List;

/** Finds rows that are stored in another leaf than their values select. */
public final class PlacementCheck {
  private PlacementCheck() {}

  /** Returns one finding for each leaf with such rows; none if the table is not partitioned. */
  public static List<String> run(Table table, Transaction transaction, QueryContext session) {
    Partitioner partitioner = Partitioner.of(table.def(), BindInputs.of(session));
    List<String> findings = new ArrayList<>();
    Partitioning partitioning = Partitioning.of(table.def());
    EvalContext context = new EvalContext(null, session);
    for (int leaf = 0; partitioner != null && leaf < partitioning.leaves().size(); leaf++) {
      long misplaced = 0;
      try (RowCursor rows =
          table
              .partitions(new int[] {leaf}, false)
              .scan(
                  transaction,
                  table.def().primary(),
                  KeyRange.ALL,
                  false,
                  false,
                  ReadMode.SNAPSHOT.deferringLongValues())) {
        for (Row row = rows.next(); row != null; row = rows.next()) {
          session.checkInterrupted();
          misplaced += partitioner.leafOf(row.toArray(), context) == leaf ? 0 : 1;
        }
      }
      if (misplaced > 0) {
        findings.add(
            "partition %s has %d rows that belong elsewhere; repeat the table's PARTITION BY in ALTER TABLE to move them"
                .formatted(partitioning.nameOf(leaf), misplaced));
      }
    }
    return findings;
  }
}
