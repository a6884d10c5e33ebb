package io.polarj.sql.operator.subquery;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.builtin.JsonExtraction;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.value.json.JsonColumn;
import io.polarj.sql.value.json.JsonTable;
import io.polarj.sql.value.json.JsonText;

/** JSON_TABLE over the document in the only row of its input. */
public record JsonTableNode(PlanNode input, ColumnType documentType, JsonTable definition)
    implements PlanNode {
  @Override
  public RowSource open(Execution execution) {
    Object document;
    try (RowSource source = input.open(execution)) {
      document = source.next()[0];
    }
    if (document == null) {
      return RowSource.EMPTY;
    }
    Allocation tree = execution.memory().allocateBuffer();
    tree.add(document instanceof String text ? JsonText.treeBytes(text) : 0);
    Expansion rows = new Expansion(execution);
    rows.expand(
        definition,
        JsonExtraction.document(document, documentType),
        new Object[definition.flattened().size()],
        0);
    tree.close();
    return rows;
  }

  private static final class Expansion implements RowSource {
    private final Execution execution;
    private final RowBuffer rows;
    private int position;

    Expansion(Execution execution) {
      this.execution = execution;
      this.rows = new RowBuffer(execution);
    }

    /**
     * Sibling NESTED PATH clauses produce their rows in turn, outer-joined with the parent's row.
     */
    void expand(JsonTable table, JsonNode document, Object[] parent, int offset) {
      int[] fields = new int[table.columns().size() + 1];
      fields[0] = offset;
      for (int i = 0; i < table.columns().size(); i++) {
        fields[i + 1] =
            fields[i]
                + (table.columns().get(i) instanceof JsonTable nested
                    ? nested.flattened().size()
                    : 1);
      }
      long ordinal = 0;
      for (JsonNode item : table.path().find(document, execution::checkInterrupted)) {
        ordinal++;
        Object[] row = parent.clone();
        for (int i = 0; i < table.columns().size(); i++) {
          row[fields[i]] = value(table.columns().get(i), item, ordinal);
        }
        int before = rows.size();
        for (int i = 0; i < table.columns().size(); i++) {
          if (table.columns().get(i) instanceof JsonTable nested) {
            expand(nested, item, row, fields[i]);
          }
        }
        if (rows.size() == before) {
          rows.add(row);
        }
      }
    }

    private Object value(JsonColumn column, JsonNode item, long ordinal) {
      return switch (column) {
        case JsonColumn.Ordinality _ -> ordinal;
        case JsonColumn.Exists exists ->
            StoreConversion.exactly(
                exists.path().find(item, execution::checkInterrupted).isEmpty() ? 0L : 1L,
                exists.column(),
                execution);
        case JsonColumn.Value value -> JsonExtraction.value(value, item, execution);
        case JsonTable _ -> null;
      };
    }

    @Override
    public Object[] next() {
      return position < rows.size() ? rows.get(position++) : null;
    }

    @Override
    public void close() {
      rows.clear();
    }
  }

  @Override
  public String label() {
    return "Materialize table function";
  }

  @Override
  public double estimatedRows() {
    return 2;
  }
}
