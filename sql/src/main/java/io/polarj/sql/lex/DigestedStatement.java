package io.polarj.sql.lex;

/**
 * A statement with its literals taken out: {@code text} has a {@code ?} for each of {@code
 * parameters} and is what plans are cached under and what is parsed. When nothing was taken out,
 * the text is the source and there are no parameters.
 */
public record DigestedStatement(StatementKind kind, String text, Object[] parameters) {}
