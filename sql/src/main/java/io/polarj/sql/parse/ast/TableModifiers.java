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
 * @param offset where the reference begins in the text of its statement or view, or -1
 */
@NullMarked
public record TableModifiers(
    List<String> partitions,
    @Nullable SqlNode asOf,
    List<IndexHint> indexHints,
    List<AccessHint> accessHints,
    TableHints hints,
    @Nullable ReadMode lock,
    LockMode programLock,
    int offset) {
  public static final TableModifiers NONE =
      new TableModifiers(
          List.of(), null, List.of(), List.of(), TableHints.NONE, null, LockMode.NONE, -1);

  /** No modifiers yet. The parser adds to the lists of partitions and index hints. */
  static TableModifiers forParser(int offset) {
    return new TableModifiers(
        new ArrayList<>(0),
        null,
        new ArrayList<>(0),
        List.of(),
        TableHints.NONE,
        null,
        LockMode.NONE,
        offset);
  }

  public TableModifiers withAsOf(@Nullable SqlNode time) {
    return new TableModifiers(
        partitions, time, indexHints, accessHints, hints, lock, programLock, offset);
  }

  public TableModifiers plus(AccessHint hint) {
    List<AccessHint> all = Stream.concat(accessHints.stream(), Stream.of(hint)).toList();
    return new TableModifiers(partitions, asOf, indexHints, all, hints, lock, programLock, offset);
  }

  public TableModifiers withHints(TableHints joins) {
    return new TableModifiers(
        partitions, asOf, indexHints, accessHints, joins, lock, programLock, offset);
  }

  /** Without the effects of optimizer hints and STRAIGHT_JOIN. */
  public TableModifiers unhinted() {
    return new TableModifiers(
        partitions, asOf, indexHints, List.of(), TableHints.NONE, lock, programLock, offset);
  }

  TableModifiers withLock(ReadMode mode) {
    return new TableModifiers(
        partitions, asOf, indexHints, accessHints, hints, mode, programLock, offset);
  }

  TableModifiers withProgramLock(LockMode mode) {
    return new TableModifiers(partitions, asOf, indexHints, accessHints, hints, lock, mode, offset);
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
