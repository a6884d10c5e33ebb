package io.polarj.engine.alter;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.history.PrimaryWindow;
import io.polarj.engine.table.TableContents;
import io.polarj.engine.table.TableData;
import io.polarj.engine.trx.Purge;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps quiet rebuilds from shortening a table's history. A copy has only the latest rows, so a
 * table is rebuilt only if none of them has changed within the flashback window. Thread-safe.
 */
@NullMarked
public final class SettledTables {
  private final Purge purge;
  private final PrimaryWindow window;

  /** A writer that held each table back, by table id. No scan is needed until purge passes it. */
  private final Map<Long, Long> recentWriters = new ConcurrentHashMap<>();

  public SettledTables(Purge purge, PrimaryWindow window) {
    this.purge = purge;
    this.window = window;
  }

  /**
   * Extends a new build back to the start of the window, if there is one. Throws {@code
   * LockWaitTimeout} if the table has changed since then.
   */
  public void coverWindow(OnlineBuild build, TableData source, BuildProgress progress) {
    recentWriters.values().removeIf(purge::hasPassed);
    if (window.oldestView().isEmpty()) {
      return;
    }
    if (source.clustered().builtLsn() > purge.bound() || hasRecentWriter(source, progress)) {
      throw new EngineException.LockWaitTimeout("the last change to leave the flashback window");
    }
    build.unchangedSince(purge.bound());
  }

  private boolean hasRecentWriter(TableData table, BuildProgress progress) {
    if (recentWriters.containsKey(table.id())) {
      return true;
    }
    TableContents contents = new TableContents(table);
    progress.begin("checking for recent changes", contents.rowCountEstimate());
    long[] newest = {0};
    contents.forEachWriter(trxId -> {
      progress.step();
      if (!purge.hasPassed(trxId)) {
        newest[0] = Math.max(newest[0], trxId);
      }
    });
    recentWriters.put(table.id(), newest[0]);
    return newest[0] != 0;
  }
}
