package io.polarj.sql.lex;

/**
 * A parameterized statement. {@code text} has a {@code ?} for each of {@code parameters}, and is
 * both the plan cache key and the parser's input. If no literal was replaced, {@code text} is the
 * original statement and there are no parameters.
 */
public record DigestedStatement(StatementKind kind, String text, Object[] parameters) {}
