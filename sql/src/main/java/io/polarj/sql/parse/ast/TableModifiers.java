package io.polarj.sql.parse.ast;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.ReadMode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a statement says about one reference to a table or view, apart from its name and alias. It
 * passes as a whole from the parser to the planner.
 *
 * @param partitions the names in the PARTITION clause
 * @param asOf the expression of AS OF TIMESTAMP on the reference or on a view that contains it
 * @param lock the mode of the locking clause
 * @param programLock the lock that the enclosing stored program needs: see {@link ProgramTables}
 */
@NullMarked
public record TableModifiers(
    List<String> partitions,
    @Nullable SqlNode asOf,
    List<IndexHint> indexHints,
    List<AccessHint> accessHints,
    TableHints hints,
    @Nullable ReadMode lock,
    LockMode programLock) {
  public static final TableModifiers NONE =
      new TableModifiers(
          List.of(), null, List.of(), List.of(), TableHints.NONE, null, LockMode.NONE);

  /** No modifiers yet. The parser adds to the lists of partitions and index hints. */
  static TableModifiers forParser() {
    return new TableModifiers(
        new ArrayList<>(0),
        null,
        new ArrayList<>(0),
        List.of(),
        TableHints.NONE,
        null,
        LockMode.NONE);
  }

  public TableModifiers withAsOf(@Nullable SqlNode time) {
    return new TableModifiers(partitions, time, indexHints, accessHints, hints, lock, programLock);
  }

  public TableModifiers plus(AccessHint hint) {
    List<AccessHint> all = Stream.concat(accessHints.stream(), Stream.of(hint)).toList();
    return new TableModifiers(partitions, asOf, indexHints, all, hints, lock, programLock);
  }

  public TableModifiers withHints(TableHints joins) {
    return new TableModifiers(partitions, asOf, indexHints, accessHints, joins, lock, programLock);
  }

  TableModifiers withLock(ReadMode mode) {
    return new TableModifiers(partitions, asOf, indexHints, accessHints, hints, mode, programLock);
  }

  TableModifiers withProgramLock(LockMode mode) {
    return new TableModifiers(partitions, asOf, indexHints, accessHints, hints, lock, mode);
  }

  /** Whether an optimizer hint or STRAIGHT_JOIN names the reference. */
  public boolean hinted() {
    return !hints.equals(TableHints.NONE) || !accessHints.isEmpty();
  }

  boolean selectSameRows(TableModifiers other) {
    return partitions.equals(other.partitions)
        && SqlNode.equalDeep(asOf, other.asOf, Litmus.IGNORE);
  }
}
