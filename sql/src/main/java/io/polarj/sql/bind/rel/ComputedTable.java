package io.polarj.sql.bind.rel;

import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;

/**
 * A reference to a view or common table expression that is bound only once. Its query is not an
 * input, so a walk over the tree does not visit it for each reference. The query reads no outer
 * row.
 */
@NullMarked
public final class ComputedTable extends AbstractRelNode {
  private static final class Definition {
    final RelNode query;
    final ImmutableBitSet unrounded;
    final boolean callsStoredFunction;
    int references;

    Definition(RelNode query) {
      this.query = query;
      this.unrounded = UnroundedValues.fields(query);
      this.callsStoredFunction = StoredCalls.in(query);
    }
  }

  private final Definition definition;

  public ComputedTable(RelNode query) {
    this(new Definition(query));
  }

  private ComputedTable(Definition definition) {
    super(definition.query.getCluster(), definition.query.getTraitSet());
    this.definition = definition;
    definition.references++;
  }

  /** Another reference. The planner tells the queries over two references apart by their leaves. */
  public ComputedTable again() {
    return new ComputedTable(definition);
  }

  /** Notes that this reference will not be part of the statement. */
  public void discard() {
    definition.references--;
  }

  /** The number of places in the statement that read the table. */
  public int references() {
    return definition.references;
  }

  public RelNode query() {
    return definition.query;
  }

  ImmutableBitSet unrounded() {
    return definition.unrounded;
  }

  boolean callsStoredFunction() {
    return definition.callsStoredFunction;
  }

  @Override
  protected RelDataType deriveRowType() {
    return query().getRowType();
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("query", query().getId());
  }
}
