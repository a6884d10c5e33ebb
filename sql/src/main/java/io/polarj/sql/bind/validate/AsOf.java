package io.polarj.sql.bind.validate;

import io.polarj.engine.schema.TableDef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;

/**
 * A table as it was at a past time. References with the same table and expression share one.
 *
 * @param ordinal the position among the tables that the statement opens, where these come first
 * @param time an expression that can be evaluated before the statement reads a row
 */
@NullMarked
public record AsOf(int ordinal, TableDef table, RexNode time) {}
