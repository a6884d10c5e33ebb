package io.polarj.sql.plan.estimate;

import io.polarj.engine.api.Statistics;
import io.polarj.engine.api.TableStatistics;
import io.polarj.engine.schema.TableDef;
import java.util.List;

/** The stored statistics on which a plan is based. Immutable. */
public final class StatisticsUsed {
  /** {@code statistics} is null if the table had none. */
  record Entry(TableDef table, TableStatistics statistics) {}

  private final Statistics source;
  private final Entry[] entries;

  StatisticsUsed(Statistics source, List<Entry> entries) {
    this.source = source;
    this.entries = entries.toArray(Entry[]::new);
  }

  /** Whether none of them has been replaced. It is called for every execution of a cached plan. */
  public boolean current() {
    for (Entry entry : entries) {
      if (source.of(entry.table) != entry.statistics) {
        return false;
      }
    }
    return true;
  }
}
