package io.polarj.sql.exec.ddl;

import io.polarj.sql.parse.ast.Statement.AlterAction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The clauses of an ALTER TABLE that no object of the old table has claimed yet. A clause that
 * needs such an object and remains at the end is an error. Not thread-safe.
 */
final class Clauses {
  private final List<AlterAction> remaining;

  Clauses(List<AlterAction> actions) {
    remaining = new ArrayList<>(actions);
  }

  /** Removes and returns the first clause of a kind whose target is {@code name}, or null. */
  <T extends AlterAction> T take(Class<T> kind, Function<T, String> target, String name) {
    for (int i = 0; i < remaining.size(); i++) {
      if (kind.isInstance(remaining.get(i))
          && name.equalsIgnoreCase(target.apply(kind.cast(remaining.get(i))))) {
        return kind.cast(remaining.remove(i));
      }
    }
    return null;
  }

  /** In the order written. */
  <T extends AlterAction> List<T> remaining(Class<T> kind) {
    return of(remaining, kind);
  }

  static <T extends AlterAction> List<T> of(List<AlterAction> actions, Class<T> kind) {
    return actions.stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
