package io.polarj.sql.plan;

import java.util.List;
import org.apache.calcite.rex.RexNode;

/** One of the conditions on a table that must all hold, and the restriction that it implies. */
record Term(RexNode origin, Restriction restriction) {
  static Restriction conjunction(List<Term> terms) {
    return Restriction.and(terms.stream().map(Term::restriction).toList());
  }
}
