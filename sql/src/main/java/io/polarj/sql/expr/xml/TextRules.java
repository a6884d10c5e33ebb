package io.polarj.sql.expr.xml;

import java.util.Comparator;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;

/**
 * How an XPath expression compares strings: by the collation of the SQL function's arguments.
 *
 * @param contains whether its first argument contains its second
 */
@NullMarked
public record TextRules(Comparator<String> order, BiPredicate<String, String> contains) {}
