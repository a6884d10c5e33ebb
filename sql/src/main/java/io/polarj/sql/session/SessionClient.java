package io.polarj.sql.session;

import io.polarj.engine.api.Client;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.memory.StoredRowMemory;
import io.polarj.sql.session.monitor.StatementDigest;
import io.polarj.sql.session.monitor.StatementTimer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A session as the engine sees it. */
@NullMarked
record SessionClient(Session session) implements Client {
  /** The most that a report of locks or transactions shows. */
  private static final int MAX_STATEMENT_CHARS = 3000;

  /** The buffers of a build's files and of the trees that it loads. */
  private static final long BUILD_BUFFER_BYTES = 1 << 20;

  private static final long MIN_SORT_BYTES = 512 << 10;

  @Override
  public long connectionId() {
    return session.connectionId();
  }

  @Override
  public @Nullable String currentStatement() {
    String sql = session.process().statement();
    return sql == null ? null : sql.substring(0, Math.min(sql.length(), MAX_STATEMENT_CHARS));
  }

  @Override
  public String statementKind() {
    String sql = currentStatement();
    return sql == null ? "" : StatementDigest.abridged(sql, LexerOptions.CLIENT).kind();
  }

  @Override
  public void waitState(@Nullable String state) {
    session.statement().waitState(state);
  }

  @Override
  public boolean killed() {
    return session.statement().connectionKilled();
  }

  @Override
  public long remainingNanos() {
    return session.placement().move().endsWait() ? 0 : session.statement().remainingNanos();
  }

  @Override
  public void waitsForLock(boolean waits) {
    session.placement().move().waitsForLock(waits);
  }

  @Override
  public void waitedForRowLock(long nanos) {
    session.statistics().timer().waited(StatementTimer.Wait.ROW_LOCK, nanos);
  }

  @Override
  public void waitedForMetadataLock(long nanos) {
    session.statistics().timer().waited(StatementTimer.Wait.METADATA_LOCK, nanos);
  }

  @Override
  public void runBuild(long wantedSortBytes, LongConsumer phase) {
    if (session.writes().replicating()) {
      phase.accept(wantedSortBytes); // A refusal would stop replication.
      return;
    }
    ConnectionMemory memory = session.memory();
    long leastSortBytes = Math.min(wantedSortBytes, MIN_SORT_BYTES);
    try (Allocation _ = memory.allocate(BUILD_BUFFER_BYTES + leastSortBytes);
        Allocation more = memory.allocateSpillable(wantedSortBytes - leastSortBytes)) {
      StoredRowMemory.run(memory, () -> phase.accept(leastSortBytes + more.bytes()));
    }
  }

  @Override
  public void runBuildTask(Runnable task) {
    if (session.writes().replicating()) {
      task.run();
    } else {
      StoredRowMemory.run(session.memory(), task);
    }
  }

  @Override
  public void buildContinues() {
    session.checkInterrupted();
    if (session.placement().move().endsQueueing()) {
      throw SqlError.QUERY_INTERRUPTED.with();
    }
  }

  @Override
  public boolean losesNode() {
    return session.placement().move().draining();
  }

  @Override
  public void beforeDdlCommit() {
    session.placement().beforeDdlCommit();
  }
}
