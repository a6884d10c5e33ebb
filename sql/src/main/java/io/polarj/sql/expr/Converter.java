package io.polarj.sql.expr;

/** Converts a value that is not NULL. The result is null if the value has no such form. */
@FunctionalInterface
public interface Converter {
  Converter IDENTITY = (value, context) -> value;

  Object convert(Object value, EvalContext context);

  /** Returns an expression that converts the results of {@code expr} and passes NULL through. */
  default Expr applyTo(Expr expr) {
    if (this == IDENTITY) {
      return expr;
    }
    return (row, context) -> {
      Object value = expr.eval(row, context);
      return value == null ? null : convert(value, context);
    };
  }

  default Converter andThen(Converter next) {
    if (this == IDENTITY) {
      return next;
    }
    return (value, context) -> {
      Object converted = convert(value, context);
      return converted == null ? null : next.convert(converted, context);
    };
  }
}
