package io.polarj.sql.exec;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.NullMarked;

/**
 * What one statement has returned and cost.
 *
 * @param bytes allocated by the session's thread. Unlike the rows read, they include the
 *     intermediate results of hash joins, and show the difference between rows and batches.
 * @param steps of parsing and planning
 */
@NullMarked
record Work(
    String answer, long rows, long lookups, long batchRuns, long restarts, long bytes, long steps) {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  static Work of(SqlFixture db, String statement) {
    db.session.statistics().reset();
    long before = THREADS.getCurrentThreadAllocatedBytes();
    SqlFixture.Outcome outcome = db.run(statement);
    long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
    return new Work(
        outcome.text(),
        status(db, "Polarj_rows_examined"),
        status(db, "Handler_read_key"),
        status(db, "Polarj_batch_runs"),
        status(db, "Polarj_query_restarts"),
        bytes,
        db.session.statement().steps());
  }

  private static long status(SqlFixture db, String name) {
    return db.session.statistics().status().getOrDefault(name, -1L);
  }
}
