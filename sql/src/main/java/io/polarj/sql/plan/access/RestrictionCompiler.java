package io.polarj.sql.plan.access;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.Restriction;
import io.polarj.sql.plan.range.KeyCondition;
import io.polarj.sql.plan.range.KeyConversion;
import io.polarj.sql.plan.range.KeyLayout;
import io.polarj.sql.plan.range.KeyValue;
import io.polarj.sql.plan.range.UnlessImpossible;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/** Compiles restrictions whose predicates are all on columns of one key. */
final class RestrictionCompiler {
  private final KeyLayout layout;
  private final Compilation compilation;

  RestrictionCompiler(KeyLayout layout, Compilation compilation) {
    this.layout = layout;
    this.compilation = compilation;
  }

  /**
   * Makes a scan read nothing if the conditions contradict each other, whichever columns they are
   * on. {@code keys} and the result can be null, for a scan without conditions.
   */
  static KeyPlan unlessImpossible(
      KeyPlan keys, List<Term> terms, TableDef table, Compilation compilation) {
    Restriction known =
        Term.conjunction(terms.stream().filter(term -> term.peekable(compilation)).toList());
    if (known.equals(Restriction.always())) {
      return keys;
    }
    KeyLayout layout = KeyLayout.of(table, known.columns().asList());
    return new UnlessImpossible(
        keys, new RestrictionCompiler(layout, compilation).condition(known));
  }

  KeyCondition condition(Restriction restriction) {
    return switch (restriction) {
      case Restriction.Unknown _, Restriction.InSubQuery _ -> KeyCondition.ALWAYS;
      case Restriction.Constant(RexNode condition) ->
          KeyCondition.constant(compilation.filter(condition));
      case Restriction.And(List<Restriction> parts) ->
          KeyCondition.and(parts.stream().map(this::condition).toList());
      case Restriction.Or(List<Restriction> branches) ->
          KeyCondition.or(branches.stream().map(this::condition).toList());
      case Restriction.Comparison(int column, SqlKind operator, Restriction.Operand operand) ->
          KeyCondition.comparison(layout.find(column), operator, value(operand));
      case Restriction.NullTest(int column, boolean isNull) ->
          KeyCondition.nullTest(layout.find(column), isNull);
      case Restriction.Like like when like.literal() ->
          KeyCondition.sameText(layout.find(like.column()), value(like.pattern()));
      case Restriction.Like like ->
          KeyCondition.like(
              layout.find(like.column()),
              value(like.pattern()).expr(),
              like.escape() == null ? (_, _) -> "\\" : compilation.compile(like.escape()));
    };
  }

  KeyValue value(Restriction.Operand operand) {
    KeyConversion conversion = operand.conversion();
    return new KeyValue(
        compilation.comparand(operand.node(), conversion.comparison().right()), conversion);
  }
}
