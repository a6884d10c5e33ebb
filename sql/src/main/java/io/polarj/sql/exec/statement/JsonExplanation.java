package io.polarj.sql.exec.statement;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.sql.value.json.JsonPrinter;
import io.polarj.sql.value.type.ResultColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** EXPLAIN FORMAT=JSON: the rows of the tabular format under MySQL's member names. */
final class JsonExplanation {
  private static final List<String> NAMES =
      Explanation.COLUMNS.stream().map(ResultColumn::name).toList();

  private JsonExplanation() {}

  static String of(List<Object[]> rows) {
    Map<Long, List<Object[]>> blocks = new TreeMap<>();
    rows.forEach(
        row -> blocks.computeIfAbsent((Long) value(row, "id"), _ -> new ArrayList<>()).add(row));
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    ObjectNode outermost = addBlock(blocks.remove(1L), root);
    for (List<Object[]> tables : blocks.values()) {
      String type = (String) value(tables.getFirst(), "select_type");
      if (type.endsWith("SUBQUERY")) {
        ObjectNode subQuery = outermost.withArrayProperty("attached_subqueries").addObject();
        addBlock(tables, subQuery.put("dependent", !type.equals("SUBQUERY")));
      } else if (type.equals("DERIVED")) {
        addBlock(tables, outermost.withArrayProperty("materialized_from_subquery").addObject());
      } else if (!type.endsWith("RESULT")) {
        ObjectNode result = outermost.withObjectProperty(type.toLowerCase(Locale.ROOT) + "_result");
        addBlock(tables, result.withArrayProperty("query_specifications").addObject());
      }
    }
    return JsonPrinter.pretty(root, _ -> {});
  }

  private static ObjectNode addBlock(List<Object[]> tables, ObjectNode parent) {
    ObjectNode queryBlock =
        parent.putObject("query_block").put("select_id", (Long) value(tables.getFirst(), "id"));
    ObjectNode block = queryBlock;
    if (tables.stream().anyMatch(row -> hasExtra(row, "Using filesort"))) {
      block = block.putObject("ordering_operation").put("using_filesort", true);
    }
    if (tables.size() == 1 && value(tables.getFirst(), "table") == null) {
      block.put("message", (String) value(tables.getFirst(), "Extra"));
    } else if (tables.size() == 1) {
      describe(tables.getFirst(), block.putObject("table"));
    } else {
      ArrayNode loop = block.putArray("nested_loop");
      tables.forEach(row -> describe(row, loop.addObject().putObject("table")));
    }
    return queryBlock;
  }

  private static void describe(Object[] row, ObjectNode table) {
    table.put("table_name", (String) value(row, "table"));
    if (value(row, "partitions") instanceof String partitions) {
      Stream.of(partitions.split(",")).forEach(table.putArray("partitions")::add);
    }
    table.put("access_type", (String) value(row, "type"));
    if (value(row, "possible_keys") instanceof String keys) {
      Stream.of(keys.split(",")).forEach(table.putArray("possible_keys")::add);
    }
    if (value(row, "key") instanceof String key) {
      table.put("key", key);
    }
    if (value(row, "key_len") instanceof String length) {
      table.put("key_length", length);
    }
    if (value(row, "ref") instanceof String references) {
      Stream.of(references.split(",")).forEach(table.putArray("ref")::add);
    }
    if (value(row, "rows") instanceof Long rows) {
      table.put("rows_examined_per_scan", rows);
    }
    if (value(row, "filtered") instanceof Double percent) {
      table.put("filtered", String.format(Locale.ROOT, "%.2f", percent));
    }
    if (hasExtra(row, "Using index")) {
      table.put("using_index", true);
    }
    if (hasExtra(row, "Using index for skip scan")) {
      table.put("using_index_for_skip_scan", true);
    }
    if (hasExtra(row, "Using index for group-by")) {
      table.put("using_index_for_group_by", true);
    }
    if (hasExtra(row, "Backward index scan")) {
      table.put("backward_index_scan", true);
    }
    if (hasExtra(row, "Using join buffer (hash join)")) {
      table.put("using_join_buffer", "hash join");
    }
  }

  private static Object value(Object[] row, String column) {
    return row[NAMES.indexOf(column)];
  }

  private static boolean hasExtra(Object[] row, String note) {
    return value(row, "Extra") instanceof String extra && List.of(extra.split("; ")).contains(note);
  }
}
