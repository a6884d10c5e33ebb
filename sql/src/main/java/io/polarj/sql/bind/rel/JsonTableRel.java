package io.polarj.sql.bind.rel;

import io.polarj.sql.value.json.JsonTable;
import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.type.RelDataType;

/** The rows of JSON_TABLE. The input is one row that holds the document. */
public final class JsonTableRel extends SingleRel {
  private final JsonTable definition;

  public JsonTableRel(RelNode input, JsonTable definition, RelDataType rowType) {
    super(input.getCluster(), input.getCluster().traitSet(), input);
    this.definition = definition;
    this.rowType = rowType;
  }

  public JsonTable definition() {
    return definition;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new JsonTableRel(sole(inputs), definition, rowType);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("definition", definition);
  }
}
