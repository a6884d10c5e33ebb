package io.polarj.sql.bind;

import io.polarj.sql.bind.rel.ComputedTable;
import io.polarj.sql.bind.rel.FreeVariables;
import io.polarj.sql.bind.rel.SharedRows;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.bind.validate.ReusedWithItem;
import io.polarj.sql.bind.validate.ViewAlias;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.lex.StatementLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets the references to one common table expression or view share work. Each reference has its own
 * copy of the query, so that the planner can merge it, and {@link SharedRows} in the costly parts.
 * Copies of copies multiply, so a query with too many becomes a {@link ComputedTable}. So does each
 * table within it that multiplies the copies, because the planner plans that query several times.
 */
@NullMarked
final class ReusedTables {
  /** A table that is {@code nested} is small enough to be copied outside of computed tables. */
  private record Computed(
      ComputedTable rows, FromResult query, boolean isVolatile, boolean nested) {}

  /** The counts before the query of a reference was bound. */
  private record Start(int copies, int reads) {}

  private final MergedColumns columns;

  /** The shared parts of each table's first reference. */
  private final Map<Object, List<RelNode>> firstParts = new HashMap<>(0);

  private final Map<Object, Computed> computed = new HashMap<>(0);

  /** The references to computed tables so far, except those within another computed table. */
  private final List<Computed> reads = new ArrayList<>(0);

  private int copies;
  private boolean withinComputed;

  ReusedTables(MergedColumns columns) {
    this.columns = columns;
  }

  /** The rows of a table that an earlier reference has found too large to bind again, or null. */
  @Nullable FromResult computed(Object table) {
    Computed first = computed.get(table);
    if (first == null || (first.nested && !withinComputed)) {
      return null;
    }
    ComputedTable rows = first.rows.again();
    reads.add(new Computed(rows, first.query, first.isVolatile, first.nested));
    return replace(first.query, rows);
  }

  /**
   * Binds a reference. {@code ordered} keeps the ORDER BY, for rows that other references may read.
   */
  FromResult commonTable(
      ReusedWithItem table, Supplier<FromResult> own, Supplier<FromResult> ordered) {
    Start start = new Start(++copies, reads.size());
    FromResult result = own.get();
    boolean isVolatile = Volatility.of(result.rel()) == Volatility.VOLATILE;
    // A nested table must keep the volatile rows that its references elsewhere see.
    if (isLarge(start)
        && !(isVolatile && withinComputed)
        && FreeVariables.of(result.rel()).isEmpty()) {
      return computeOnce(table, result, ordered, start);
    }
    limitCopies(start);
    if (isVolatile) {
      RelNode rows = rebound(ordered, start).rel();
      RelNode key = firstParts.computeIfAbsent(table, _ -> List.of(rows)).getFirst();
      return new FromResult(SharedRows.ofVolatile(rows, key, table.references()), result.sources());
    }
    return withSharedParts(table, table.references(), result, start);
  }

  /** Unlike a common table expression, a volatile view runs separately for each reference. */
  FromResult view(
      ViewAlias alias, int references, Supplier<FromResult> own, Supplier<FromResult> ordered) {
    if (references < 2) {
      return own.get();
    }
    Start start = new Start(++copies, reads.size());
    FromResult result = own.get();
    if (isVolatile(result, start)) {
      limitCopies(start);
      return result;
    }
    if (isLarge(start)) {
      return computeOnce(alias.use(), result, ordered, start);
    }
    return Volatility.of(result.rel()).isFixed()
        ? withSharedParts(alias.use(), references, result, start)
        : result;
  }

  /** Copies of a table would multiply the references to the computed tables within it. */
  private boolean isLarge(Start start) {
    int limit = withinComputed ? 1 : StatementLimits.MAX_COPIES;
    return copiesSince(start) > limit || reads.size() > start.reads;
  }

  private int copiesSince(Start start) {
    return copies - start.copies;
  }

  private void limitCopies(Start start) {
    if (copiesSince(start) > StatementLimits.MAX_UNSHARED_COPIES) {
      throw SqlError.STATEMENT_TOO_LARGE.with(
          StatementLimits.MAX_UNSHARED_COPIES,
          "copies of volatile views or correlated common table expressions");
    }
  }

  private boolean isVolatile(FromResult table, Start start) {
    return Volatility.of(table.rel()) == Volatility.VOLATILE
        || reads.stream().skip(start.reads).anyMatch(Computed::isVolatile);
  }

  /** Binds the table again, in place of the binding that began at {@code start}. */
  private FromResult rebound(Supplier<FromResult> table, Start start) {
    List<Computed> replaced = reads.subList(start.reads, reads.size());
    replaced.forEach(read -> read.rows.discard());
    replaced.clear();
    return table.get();
  }

  private FromResult computeOnce(
      Object table, FromResult reference, Supplier<FromResult> ordered, Start start) {
    boolean nested = withinComputed;
    withinComputed = true;
    FromResult query = rebound(ordered, start);
    withinComputed = nested;
    Computed first =
        new Computed(new ComputedTable(query.rel()), query, isVolatile(query, start), nested);
    computed.put(table, first);
    copies = start.copies;
    reads.subList(start.reads, reads.size()).clear();
    reads.add(first);
    return replace(reference, first.rows);
  }

  /** All references have the same parts in the same order, unless they read a computed table. */
  private FromResult withSharedParts(Object table, int references, FromResult result, Start start) {
    if (StoredCalls.in(result.rel()) || reads.size() > start.reads) {
      return result;
    }
    List<RelNode> keys = firstParts.computeIfAbsent(table, _ -> new ArrayList<>());
    int[] next = {0};
    UnaryOperator<RelNode> share =
        part -> {
          if (next[0] == keys.size()) {
            keys.add(part);
          }
          return SharedRows.of(part, keys.get(next[0]++), references);
        };
    return replace(result, SharedRows.inCostlyParts(result.rel(), share));
  }

  private FromResult replace(FromResult result, RelNode rows) {
    columns.replaced(result.rel(), rows);
    return new FromResult(rows, result.sources());
  }
}
