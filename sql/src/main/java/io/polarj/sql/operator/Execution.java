package io.polarj.sql.operator;

import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.fulltext.FullTextSearch;
import io.polarj.sql.fulltext.SearchContext;
import io.polarj.sql.fulltext.SearchRequest;
import io.polarj.sql.session.SessionContext;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One run of a plan: its parameters, opened tables, outer rows, and what its operators keep for the
 * whole run (results of subqueries). One thread at a time.
 */
public final class Execution extends EvalContext implements SearchContext {
  /** The row of expressions that read none. */
  public static final Object[] NO_ROW = new Object[0];

  private static final int INTERRUPT_CHECK_MASK = 0xff;

  private final Transaction transaction;
  private final Table[] tables;
  private Object[] slots = NO_ROW;
  private int ticks;
  private Map<SearchRequest, FullTextSearch> searches;

  public Execution(
      Object[] parameters, SessionContext session, Transaction transaction, Table[] tables) {
    super(parameters, session);
    this.transaction = transaction;
    this.tables = tables;
  }

  @Override
  public Transaction transaction() {
    return transaction;
  }

  /** The table with that ordinal in the plan's list. */
  public Table table(int ordinal) {
    return tables[ordinal];
  }

  /** Called once per row by operators that read many; notices KILL. */
  @Override
  public void tick() {
    if ((++ticks & INTERRUPT_CHECK_MASK) == 0) {
      session().checkInterrupted();
    }
  }

  Object slot(int number) {
    return number < slots.length ? slots[number] : null;
  }

  void slot(int number, Object value) {
    if (number >= slots.length) {
      slots = java.util.Arrays.copyOf(slots, number + 4);
    }
    slots[number] = value;
  }

  @Override
  public FullTextSearch search(SearchRequest request) {
    if (searches == null) {
      searches = new HashMap<>();
    }
    return searches.computeIfAbsent(
        request, _ -> new FullTextSearch(request, searchedTable(request.tableId()), this));
  }

  /** Expressions in definitions, such as CHECK, run without tables and cannot search. */
  private Table searchedTable(long id) {
    return Stream.ofNullable(tables)
        .flatMap(Arrays::stream)
        .filter(table -> table.def().id() == id)
        .findFirst()
        .orElseThrow(() -> SqlError.WRONG_ARGUMENTS.with("MATCH"));
  }
}
