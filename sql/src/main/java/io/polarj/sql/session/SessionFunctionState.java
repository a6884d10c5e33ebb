package io.polarj.sql.session;

import io.polarj.sql.context.FunctionContext;
import io.polarj.sql.context.UserVariable;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.StatementSize;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.session.monitor.StatementDigest;
import io.polarj.sql.value.gtid.GtidSet;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Serves variables and built-in functions from the parts of a session. */
@NullMarked
record SessionFunctionState(Session session) implements FunctionContext {
  @Override
  public UserVariable userVariable(String name) {
    return session.variables().user(name);
  }

  @Override
  public void userVariable(String name, UserVariable value) {
    session.variables().user(name, value);
  }

  @Override
  public @Nullable Object systemVariable(String name) {
    return ReportedVariables.value(session, name);
  }

  @Override
  public String user() {
    return session.security().user();
  }

  @Override
  public @Nullable String queryAttribute(String name) {
    return session.statement().attribute(name);
  }

  @Override
  public String statementDigest(String sql) {
    ParserOptions options = session.interruptibleParsing();
    session.statement().plansWith(StatementSize.of(sql, options.lexer()).planningBytes());
    try {
      MySqlParser.parse(sql, options);
    } catch (SqlException e) {
      throw e.error() == SqlError.PARSE
          ? SqlError.PARSE_IN_DIGEST_FUNCTION.with(e.getMessage())
          : e;
    }
    return StatementDigest.of(null, sql, options.lexer()).hash();
  }

  @Override
  public Optional<GtidSet> executedGtids() {
    return session.binlog().executed();
  }

  @Override
  public boolean lock(String name, double seconds) {
    return session.locks().userLocks().lock(name, seconds, session);
  }

  @Override
  public @Nullable Boolean unlock(String name) {
    session.placement().move().pin(); // Another session may take the lock at once.
    return session.locks().userLocks().release(name, session.connectionId());
  }

  @Override
  public int unlockAll() {
    session.placement().move().pin();
    return session.locks().userLocks().releaseAll(session.connectionId());
  }

  @Override
  public @Nullable Long lockHolder(String name) {
    return session.locks().userLocks().holder(name, session);
  }
}
