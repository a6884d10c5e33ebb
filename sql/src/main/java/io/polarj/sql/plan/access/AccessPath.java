package io.polarj.sql.plan.access;

import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.plan.estimate.RangeSize;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * A way to read a table, with its cost for one outer row.
 *
 * @param ranges null for a union and for a search
 * @param union the branches of an index union, and otherwise empty
 * @param match null except for a FULLTEXT, SPATIAL, VECTOR or multi-valued index
 * @param terms the restrictions that all rows satisfy, on any columns
 * @param rest the conditions still to be evaluated on each row
 * @param size what is read, of which {@code rows} rows remain
 */
public record AccessPath(
    IndexDef index,
    AccessType type,
    IndexRanges ranges,
    List<AccessPath> union,
    IndexSearch match,
    boolean reverse,
    boolean indexOnly,
    boolean ordered,
    List<Term> terms,
    List<RexNode> rest,
    RangeSize size,
    double rows,
    double cost) {
  public boolean keyed() {
    return type != AccessType.SCAN && type != AccessType.FULLTEXT;
  }

  public boolean point() {
    return type == AccessType.POINT;
  }

  /** Whether all rows are read, and the primary key gives neither their order nor their values. */
  boolean scansTable(ImmutableBitSet needed, boolean orderWanted) {
    return type == AccessType.SCAN
        && index.primary()
        && !(orderWanted && ordered)
        && !ImmutableBitSet.of(index.columns().stream().map(IndexColumn::column).toList())
            .contains(needed);
  }

  public double scanned() {
    return size.rows();
  }

  AccessPath returningAtMost(double maxRows) {
    return rows <= maxRows ? this : as(type, rest, maxRows, cost);
  }

  /** The same ranges, read in another way or at another cost. */
  AccessPath as(AccessType newType, List<RexNode> newRest, double newRows, double newCost) {
    return new AccessPath(
        index, newType, ranges, union, match, reverse, indexOnly, ordered, terms, newRest, size,
        newRows, newCost);
  }
}
