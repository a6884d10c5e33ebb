package io.polarj.sql.bind.rel;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/**
 * A common table expression that is bound only once. Its query is not an input, so a walk over the
 * tree does not visit it for each reference. The query reads no outer row and calls no stored
 * function.
 */
@NullMarked
public final class ComputedTable extends AbstractRelNode {
  private final RelNode query;
  private final ImmutableBitSet unrounded;
  private final AtomicInteger references;

  public ComputedTable(RelNode query) {
    this(query, UnroundedValues.fields(query), new AtomicInteger());
  }

  private ComputedTable(RelNode query, ImmutableBitSet unrounded, AtomicInteger references) {
    super(query.getCluster(), query.getTraitSet());
    this.query = query;
    this.unrounded = unrounded;
    this.references = references;
    references.incrementAndGet();
  }

  /** Another reference. The planner tells the queries over two references apart by their leaves. */
  public ComputedTable again() {
    return new ComputedTable(query, unrounded, references);
  }

  /** How many references to the table have been bound. */
  public int references() {
    return references.get();
  }

  public RelNode query() {
    return query;
  }

  ImmutableBitSet unrounded() {
    return unrounded;
  }

  @Override
  protected RelDataType deriveRowType() {
    return query.getRowType();
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("query", query.getId());
  }
}
