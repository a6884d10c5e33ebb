package io.polarj.sql.session;

import io.polarj.engine.api.Client;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.session.monitor.StatementDigest;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A session as the engine sees it. */
@NullMarked
record SessionClient(Session session) implements Client {
  @Override
  public long connectionId() {
    return session.connectionId();
  }

  @Override
  public @Nullable String currentStatement() {
    return session.process().shortened().statement();
  }

  @Override
  public String statementKind() {
    String sql = currentStatement();
    return sql == null ? "" : StatementDigest.of(null, sql, LexerOptions.DEFAULT).kind();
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
  public void waitedForRowLock(long nanos) {
    session.statistics().addLockWait(nanos);
  }
}
