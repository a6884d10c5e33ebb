package io.polarj.sql.parse.ast;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.ReadMode;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.Litmus;

/**
 * A table name in FROM, with its hints, its time and the locking clause that applies to it. The
 * validator treats it as an ordinary identifier. Only the parser and view expansion modify it.
 */
public final class TableReference extends SqlIdentifier {
  private final List<IndexHint> indexHints = new ArrayList<>(0);
  private final List<String> partitions = new ArrayList<>(0);
  private LockMode programLock = LockMode.NONE;
  private final List<AccessHint> accessHints = new ArrayList<>(0);
  private TableHints hints = TableHints.NONE;
  private ReadMode lock;
  private SqlNode asOf;

  public TableReference(SqlIdentifier name) {
    super(name.names, name.getParserPosition());
  }

  public List<IndexHint> indexHints() {
    return indexHints;
  }

  /** The names in the PARTITION clause. */
  public List<String> partitions() {
    return partitions;
  }

  /** The expression of AS OF TIMESTAMP, or null. */
  public SqlNode asOf() {
    return asOf;
  }

  public void asOf(SqlNode time) {
    asOf = time;
  }

  public List<AccessHint> accessHints() {
    return accessHints;
  }

  public TableHints hints() {
    return hints;
  }

  public boolean hinted() {
    return !hints.equals(TableHints.NONE) || !accessHints.isEmpty();
  }

  /** Lets the join hints of a view apply to a table in it. */
  public void inheritHints(TableReference view) {

    hints = view.hints;
  }

  /** The table's own hints, for the parser to modify. */
  public TableHints editHints() {
    if (hints.equals(TableHints.NONE)) {
      hints = new TableHints();
    }
    return hints;
  }

  /** The mode of the locking clause, or null if there is none. */
  public ReadMode lock() {
    return lock;
  }

  void lock(ReadMode mode) {
    lock = mode;
  }

  /** The lock that the enclosing stored program needs on this table: see {@link ProgramTables}. */
  public LockMode programLock() {
    return programLock;
  }

  void programLock(LockMode mode) {
    programLock = mode;
  }

  @Override
  public SqlNode clone(SqlParserPos position) {
    TableReference copy = new TableReference(new SqlIdentifier(names, position));
    copy.indexHints.addAll(indexHints);
    copy.partitions.addAll(partitions);
    copy.programLock = programLock;
    copy.accessHints.addAll(accessHints);
    copy.hints = hints;
    copy.lock = lock;
    copy.asOf = asOf;
    return copy;
  }

  @Override
  public boolean equalsDeep(SqlNode node, Litmus litmus) {
    if (node instanceof TableReference other
        && !(partitions.equals(other.partitions) && equalDeep(asOf, other.asOf, Litmus.IGNORE))) {
      return litmus.fail("{} and {} read different rows", this, node);
    }
    return super.equalsDeep(node, litmus);
  }
}
