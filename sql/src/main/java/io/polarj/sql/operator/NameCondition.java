package io.polarj.sql.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.expr.Expr;
import java.util.ArrayList;
import java.util.List;

/**
 * A condition on a name column of a virtual table: the column equals one of the values or, with
 * {@code like}, matches one of them as a pattern.
 */
public record NameCondition(int column, Collation collation, boolean like, List<String> values) {

  /** A condition whose values are expressions, already converted for the comparison. */
  public record Plan(int column, Collation collation, boolean like, List<Expr> values) {
    NameCondition evaluate(Object[] row, Execution execution) {
      List<String> texts = new ArrayList<>(values.size());
      for (Expr value : values) {
        Object text = value.eval(row, execution);
        if (text != null) {
          texts.add(text instanceof byte[] bytes ? new String(bytes, UTF_8) : (String) text);
        }
      }
      return new NameCondition(column, collation, like, texts);
    }
  }
}
