package io.polarj.sql.ast;

/**
 * An expression in a statement that is not planned as a whole, such as SET.
 *
 * @param sql the text of {@code query}, under which its plan is cached
 * @param query a query whose only value is that of the expression
 */
public record Expression(String text, String sql, Statement.Query query) {}
