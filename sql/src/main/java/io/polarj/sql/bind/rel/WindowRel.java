package io.polarj.sql.bind.rel;

import io.polarj.sql.parse.ast.WindowFrame;
import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;

/** Appends to each row the results of window functions that share a partitioning and an order. */
public final class WindowRel extends SingleRel {
  /**
   * A function with its frame. The numbers are fields of the input, or -1 if unused.
   *
   * @param start for ROWS the offset of the bound, for RANGE the value of the key at the bound
   * @param rangeKey the ORDER BY value in the type of {@code start} and {@code end}
   */
  public record Call(
      AggregateCall function, String window, WindowFrame frame, int start, int end, int rangeKey) {}

  private final List<RelFieldCollation> partition;
  private final List<RelFieldCollation> order;
  private final List<Call> calls;

  public WindowRel(
      RelNode input,
      List<RelFieldCollation> partition,
      List<RelFieldCollation> order,
      List<Call> calls) {
    super(input.getCluster(), input.getCluster().traitSet(), input);
    this.partition = partition;
    this.order = order;
    this.calls = calls;
  }

  public List<RelFieldCollation> partition() {
    return partition;
  }

  public List<RelFieldCollation> order() {
    return order;
  }

  public List<Call> calls() {
    return calls;
  }

  @Override
  protected RelDataType deriveRowType() {
    RelDataTypeFactory.Builder type =
        getCluster().getTypeFactory().builder().addAll(input.getRowType().getFieldList());
    calls.forEach(call -> type.add("$w" + type.getFieldCount(), call.function().getType()));
    return type.build();
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new WindowRel(sole(inputs), partition, order, calls);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("partition", partition)
        .item("order", order)
        .item("calls", calls);
  }
}
