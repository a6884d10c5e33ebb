package io.polarj.sql.exec;

import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.session.monitor.StatementDigest;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A statement to plan, as its rule sees it. The plan cache keeps it, so that a plan can be found by
 * its digest and pinned.
 *
 * @param schema the current database
 * @param sql the text that the plan is made from, or null for an expression, which has no rule
 * @param tree null unless the text parses only within its stored program
 * @param hints those of the rule; may be empty
 */
@NullMarked
record PlanSubject(
    @Nullable String schema,
    @Nullable String sql,
    ParserOptions options,
    @Nullable Statement tree,
    String hints) {
  /** A null {@code inSchema} matches every database. */
  boolean matches(@Nullable String inSchema, String digest) {
    return sql != null
        && (inSchema == null || inSchema.equals(schema))
        && digest.equals(digest().hash());
  }

  StatementDigest digest() {
    return StatementDigest.of(schema, Objects.requireNonNull(sql), options.lexer());
  }

  Statement statement() {
    return tree != null
        ? tree
        : MySqlParser.parse(Objects.requireNonNull(sql), options).statement();
  }
}
