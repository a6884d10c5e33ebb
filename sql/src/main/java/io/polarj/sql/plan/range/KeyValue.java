package io.polarj.sql.plan.range;

import io.polarj.sql.expr.Expr;

/** An operand that is already converted for its comparison with a key column. */
public record KeyValue(Expr expr, KeyConversion conversion) {}
