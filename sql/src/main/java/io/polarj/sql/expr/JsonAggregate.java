package io.polarj.sql.expr;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.sql.json.JsonText;

/** JSON_ARRAYAGG and JSON_OBJECTAGG. Each row supplies an array or object of one element. */
final class JsonAggregate implements Accumulator {
  private JsonNode merged;

  @Override
  public void add(Object[] arguments, EvalContext context) {
    context.keep(arguments);
    JsonNode element = JsonText.parsePrinted((String) arguments[0]);
    switch (merged) {
      case ArrayNode array -> array.addAll((ArrayNode) element);
      case ObjectNode object -> object.setAll((ObjectNode) element);
      case null, default -> merged = element;
    }
  }

  @Override
  public Object result(EvalContext context) {
    return merged == null ? null : JsonText.print(merged);
  }
}
