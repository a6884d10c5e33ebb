package io.polarj.sql.exec.statement;

import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.BoundDelete;
import io.polarj.sql.bind.BoundInsert;
import io.polarj.sql.bind.BoundJoinChange;
import io.polarj.sql.bind.BoundQuery;
import io.polarj.sql.bind.BoundStatement;
import io.polarj.sql.bind.BoundUpdate;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.session.Session;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Opens the tables of a statement. Their metadata locks are taken in name order and in their final
 * mode, as DDL takes them, so that a single statement does not deadlock with DDL.
 */
public final class StatementTables {
  private StatementTables() {}

  /** Locks the tables for planning. Returns false if DDL has changed one since it was bound. */
  public static boolean lock(Session session, BoundStatement bound) {
    List<TableDef> defs =
        bound.tables().stream().filter(table -> !table.virtual()).map(PolarTable::def).toList();
    if (defs.isEmpty()) {
      return true;
    }
    // A running statement keeps its snapshot, which a new one would release under READ COMMITTED.
    Transaction transaction =
        session.statement().plansAgain()
            ? session.transactions().require()
            : session.transactions().beginPlanning();
    Predicate<TableDef> written = def -> !session.writes().readOnlyEndpoint() && writes(bound, def);
    return open(session, transaction, defs, written) != null;
  }

  /** Locks a plan's views and functions, after its tables. Returns false if DDL has changed one. */
  public static boolean lockDefinitions(Session session, StatementPlan.Basis plan) {
    List<ObjectKey> keys = plan.definitions().keys();
    if (keys.isEmpty()) {
      return true;
    }
    keys.forEach(session.transactions()::lockDefinition);
    return plan.catalog().current()
        || plan.definitions().unchangedIn(session.services().engine().catalog().objects());
  }

  private static boolean writes(BoundStatement bound, TableDef def) {
    if (bound.tablesForUpdate().contains(def.id())) {
      return true;
    }
    return switch (bound) {
      case BoundQuery _ -> false;
      case BoundInsert insert -> insert.table().def().id() == def.id();
      case BoundUpdate update -> update.table().def().id() == def.id();
      case BoundDelete delete -> delete.table().def().id() == def.id();
      case BoundJoinChange change ->
          change.targets().stream().anyMatch(target -> target.table().def().id() == def.id());
    };
  }

  /** Returns the tables in the order of {@code defs}, or null if DDL has changed one of them. */
  public static Table[] open(
      Session session, Transaction transaction, List<TableDef> defs, Predicate<TableDef> written) {
    if (defs.size() == 1) {
      TableDef only = defs.getFirst();
      Table table = session.tables().openChecked(transaction, only, written.test(only));
      return matches(table, only) ? new Table[] {table} : null;
    }
    Integer[] order = new Integer[defs.size()];
    Arrays.setAll(order, i -> i);
    Arrays.sort(order, Comparator.comparing(i -> ObjectName.of(defs.get(i))));
    Table[] tables = new Table[defs.size()];
    boolean unchanged = true;
    for (int i : order) {
      TableDef def = defs.get(i);
      tables[i] = session.tables().openChecked(transaction, def, written.test(def));
      unchanged &= matches(tables[i], def);
    }
    return unchanged ? tables : null;
  }

  /**
   * Opens a locked table for the planner. Throws {@code TableChanged} if it no longer has that
   * definition, which happens only on a standby: its locks do not delay the source's DDL.
   */
  static Table reopen(Session session, TableDef def) {
    Table table = session.tables().open(def);
    if (!matches(table, def)) {
      throw new EngineException.TableChanged(ObjectName.of(def).toString());
    }
    return table;
  }

  private static boolean matches(Table table, TableDef def) {
    return table.def().id() == def.id() && table.def().version() == def.version();
  }
}
