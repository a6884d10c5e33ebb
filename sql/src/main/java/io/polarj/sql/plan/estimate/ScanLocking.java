package io.polarj.sql.plan.estimate;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.LockWait;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.sql.bind.BoundDelete;
import io.polarj.sql.bind.BoundInsert;
import io.polarj.sql.bind.BoundJoinChange;
import io.polarj.sql.bind.BoundQuery;
import io.polarj.sql.bind.BoundStatement;
import io.polarj.sql.bind.BoundUpdate;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.context.ReadLocking;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.parse.ast.Statement.InsertMode;
import io.polarj.sql.plan.analysis.Subtree;
import java.util.HashSet;
import java.util.Set;
import org.apache.calcite.rel.BiRel;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;

/**
 * Decides, as MySQL does, how each table scan of a statement locks. The tables that the statement
 * changes are locked exclusively. Other tables follow their locking clause, or else the session's
 * {@link ReadLocking}. Immutable.
 */
public final class ScanLocking {
  /** A scan that locks a whole table is priced at this multiple of its work. */
  public static final double LOCKED_TABLE_FACTOR = 8;

  private final Set<RelNode> targets = new HashSet<>();
  private final ReadLocking locking;
  private final boolean locksReads;
  private final boolean updates;
  private final boolean query;
  private final boolean onlyAddsRows;
  private final PolarTable written;

  public ScanLocking(BoundStatement statement, ReadLocking locking) {
    this.locking = locking;
    boolean strict = locking.statements() != ReadLocking.Statements.SOME_DML;
    boolean shared =
        switch (statement) {
          case BoundQuery _ -> locking.statements() == ReadLocking.Statements.ALL;
          case BoundInsert insert -> strict || insert.source() == null;
          case BoundUpdate update -> {
            addTarget(update.source(), 0);
            yield strict;
          }
          case BoundDelete delete -> {
            addTarget(delete.source(), 0);
            yield true;
          }
          case BoundJoinChange change -> {
            change.targets().forEach(target -> addTarget(change.source(), target.offset()));
            yield true;
          }
        };
    locksReads = shared && locking.statements() != ReadLocking.Statements.NONE;
    updates = statement instanceof BoundUpdate;
    query = statement instanceof BoundQuery;
    onlyAddsRows =
        statement instanceof BoundInsert insert
            && insert.mode() != InsertMode.REPLACE
            && insert.onDuplicate().isEmpty();
    written =
        switch (statement) {
          case BoundInsert insert -> insert.table();
          case BoundUpdate update -> update.table();
          case BoundDelete delete -> delete.table();
          case BoundQuery _, BoundJoinChange _ -> null;
        };
  }

  /** Finds the scan whose columns begin at that field of the source's joined row. */
  private void addTarget(RelNode source, int field) {
    if (source instanceof TableScan) {
      targets.add(source);
      return;
    }
    int leftWidth = source.getInput(0).getRowType().getFieldCount();
    if (source instanceof BiRel join && field >= leftWidth) {
      addTarget(join.getRight(), field - leftWidth);
    } else {
      addTarget(source.getInput(0), field);
    }
  }

  public ReadMode resolve(TableScan scan) {
    if (targets.contains(scan)) {
      return ReadMode.FOR_UPDATE;
    }
    PolarTable table = scan.getTable().unwrap(PolarTable.class);
    if (table.asOf() != null) {
      return ReadMode.SNAPSHOT;
    }
    LockMode lock = locking.lock(table.modifiers().programLock());
    ReadMode clause = table.modifiers().lock();
    if (clause != null) {
      return lock == LockMode.EXCLUSIVE ? new ReadMode(lock, clause.onConflict()) : clause;
    }
    return locksReads ? new ReadMode(lock, LockWait.WAIT) : ReadMode.SNAPSHOT;
  }

  public boolean isQuery() {
    return query;
  }

  /** Whether the statement's reads lock without a locking clause. */
  public boolean locksReads() {
    return locksReads;
  }

  /** Whether the scan finds the rows of a single-table UPDATE. */
  public boolean updates(TableScan scan) {
    return updates && targets.contains(scan);
  }

  /**
   * Whether the statement can change the table between two of its rows: as the target of an UPDATE,
   * through a trigger or by a cascade.
   */
  boolean mayChange(PolarTable table, Catalog catalog) {
    return written != null
        && ((updates && table.equals(written))
            || firesTriggers()
            || (receivesCascades(table) && isReferenced(catalog)));
  }

  /**
   * Whether a write can change the source's later rows by a cascade, or by a variable that a
   * trigger sets. A trigger cannot write to a table of its statement.
   */
  boolean seesOwnWrites(RelNode source, Catalog catalog) {
    if (written == null) {
      return false;
    }
    boolean mayCascade = firesTriggers() || (!onlyAddsRows && isReferenced(catalog));
    return (mayCascade && Subtree.reads(source, ScanLocking::receivesCascades))
        || (firesTriggers() && !Volatility.of(source).isFixed());
  }

  private boolean firesTriggers() {
    return !TableTriggers.of(written.def()).all().isEmpty();
  }

  private boolean isReferenced(Catalog catalog) {
    return !catalog.referencesTo(ObjectName.of(written.def())).isEmpty();
  }

  private static boolean receivesCascades(PolarTable table) {
    return table.def().foreignKeys().stream().anyMatch(ScanLocking::cascades);
  }

  private static boolean cascades(ForeignKey key) {
    return key.onDelete().changesChildren() || key.onUpdate().changesChildren();
  }
}
