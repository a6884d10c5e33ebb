package io.polarj.sql.plan.access;

import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.Restriction;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;

/** One of the conditions on a table that must all hold, and the restriction that it implies. */
record Term(RexNode origin, Restriction restriction) {
  /** Whether its values are known without an outer row and without running a subquery. */
  boolean peekable(Compilation compilation) {
    return restriction
        .leaves()
        .flatMap(leaf -> leaf.operands().stream())
        .allMatch(compilation::peekable);
  }

  /** Calcite's equality of expressions omits some details of their operators. */
  @Override
  public boolean equals(Object other) {
    return other instanceof Term term
        && origin == term.origin
        && restriction.equals(term.restriction);
  }

  @Override
  public int hashCode() {
    return System.identityHashCode(origin);
  }

  static Restriction conjunction(List<Term> terms) {
    List<Restriction> parts = new ArrayList<>(terms.size());
    terms.forEach(term -> parts.add(term.restriction));
    return Restriction.and(parts);
  }
}
