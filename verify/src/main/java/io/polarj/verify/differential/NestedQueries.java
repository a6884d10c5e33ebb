package io.polarj.verify.differential;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A generator of queries for {@link RewriteTester}. */
@NullMarked
interface NestedQueries {
  /**
   * One generated query.
   *
   * @param views create the views that the query reads
   * @param body follows the first SELECT. The items of IN subqueries may be marked.
   * @param hasReference whether MySQL's answer is the same for all of its plans
   */
  record Case(List<String> views, String with, String body, boolean hasReference) {
    Query query(String hint) {
      return new Query(with + "SELECT " + hint + body);
    }
  }

  /** The statements that create the tables. */
  List<String> tables();

  Case next();
}
