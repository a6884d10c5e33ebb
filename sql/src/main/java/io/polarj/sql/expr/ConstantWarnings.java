package io.polarj.sql.expr;

import io.polarj.sql.context.Warnings;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;

/**
 * The warnings of the constants of one batch run, such as the date {@code '2020/01/01'}. A constant
 * warns once per statement, so it need not end the run as the warning of a row does. Every worker
 * evaluates it again. Thread-safe.
 */
@NullMarked
public final class ConstantWarnings {
  private final IdentityHashMap<RexNode, List<Warnings.Entry>> byConstant = new IdentityHashMap<>();

  synchronized void add(RexNode constant, List<Warnings.Entry> warnings) {
    byConstant.putIfAbsent(constant, warnings);
  }

  /** The order does not depend on the threads. */
  public synchronized void raise(Warnings target) {
    byConstant.values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparing(Warnings.Entry::message))
        .forEach(target::add);
  }
}
