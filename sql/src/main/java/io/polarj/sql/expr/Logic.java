package io.polarj.sql.expr;

import java.util.List;

/** Three-valued logic and conditional expressions. */
public final class Logic {
  private Logic() {}

  public static Expr and(List<Expr> operands) {
    Expr[] all = operands.toArray(new Expr[0]);
    return (row, context) -> {
      boolean unknown = false;
      for (Expr expr : all) {
        Object value = expr.eval(row, context);
        if (value == null) {
          unknown = true;
        } else if (!Truth.isTrue(value)) {
          return Truth.FALSE;
        }
      }
      return unknown ? null : Truth.TRUE;
    };
  }

  public static Expr or(List<Expr> operands) {
    Expr[] all = operands.toArray(new Expr[0]);
    return (row, context) -> {
      boolean unknown = false;
      for (Expr expr : all) {
        Object value = expr.eval(row, context);
        if (value == null) {
          unknown = true;
        } else if (Truth.isTrue(value)) {
          return Truth.TRUE;
        }
      }
      return unknown ? null : Truth.FALSE;
    };
  }

  public static Expr not(Expr operand) {
    return (row, context) -> {
      Object value = operand.eval(row, context);
      return value == null ? null : Truth.of(!Truth.isTrue(value));
    };
  }

  /** The operands are alternating conditions and results, followed by the ELSE result. */
  public static Expr caseOf(List<Expr> operands) {
    Expr[] all = operands.toArray(new Expr[0]);
    return (row, context) -> {
      for (int i = 0; i + 1 < all.length; i += 2) {
        if (all[i].holds(row, context)) {
          return all[i + 1].eval(row, context);
        }
      }
      return all[all.length - 1].eval(row, context);
    };
  }

  public static Expr coalesce(List<Expr> operands) {
    Expr[] all = operands.toArray(new Expr[0]);
    return (row, context) -> {
      for (Expr expr : all) {
        Object value = expr.eval(row, context);
        if (value != null) {
          return value;
        }
      }
      return null;
    };
  }
}
