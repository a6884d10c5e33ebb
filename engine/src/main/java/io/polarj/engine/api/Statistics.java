package io.polarj.engine.api;

import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.TableDef;
import java.util.List;

/** The stored statistics of an engine's tables. Temporary tables have none. Thread-safe. */
public interface Statistics {
  /** For an engine that stores no statistics. */
  Statistics NONE =
      new Statistics() {
        @Override
        public TableStatistics of(TableDef table) {
          return null;
        }

        @Override
        public List<Row> sample(Table table) {
          return List.of();
        }

        @Override
        public boolean analyze(Table table) {
          return false;
        }
      };

  /**
   * Returns the table's statistics, or null. It takes no lock and reads no page, and returns the
   * same object until the statistics are replaced.
   */
  TableStatistics of(TableDef table);

  /** Like {@link #of(TableDef)}, for a leaf. Its indexes have the ids of the partitioned table. */
  default TableStatistics of(Partition leaf) {
    return null;
  }

  /** Reads the stored sample of the table's rows. It is empty if it predates the definition. */
  List<Row> sample(Table table);

  /**
   * Samples an open table and stores its statistics durably. It takes no row or metadata lock.
   * Returns false, and does nothing, if this node cannot store statistics for the table.
   */
  boolean analyze(Table table);
}
