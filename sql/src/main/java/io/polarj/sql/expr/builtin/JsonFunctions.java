package io.polarj.sql.expr.builtin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.LargeValues;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.convert.JsonArguments;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionDef.TypeRule;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.value.json.BinaryJsonSize;
import io.polarj.sql.value.json.JsonDocuments;
import io.polarj.sql.value.json.JsonPath;
import io.polarj.sql.value.json.JsonPrinter;
import io.polarj.sql.value.json.JsonText;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The JSON functions. In rows and between expressions, a document is its normalized text. */
public final class JsonFunctions {
  private static final ColumnType JSON =
      new ColumnType(TypeKind.JSON, false, 0, 0, Collation.UTF8MB4_BIN, List.of());
  private static final ColumnType TEXT = text(Integer.MAX_VALUE);
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** The objects around a path that JSON_SEARCH has found, in characters. */
  private static final int PATH_OVERHEAD = 20;

  private interface Edit {
    JsonNode apply(JsonPath path, JsonNode document, JsonNode value);
  }

  private JsonFunctions() {}

  public static void register() {
    lenient(
        "JSON_ARRAY",
        0,
        -1,
        JSON,
        a -> NODES.arrayNode().addAll(IntStream.range(0, a.count()).mapToObj(a::value).toList()));
    lenient("JSON_OBJECT", 0, -1, JSON, JsonFunctions::object);
    textOf("JSON_QUOTE", JsonFunctions::quotedType, a -> NODES.textNode(a.string(0)));
    textOf(
        "JSON_UNQUOTE", types -> text(MySqlTypes.length(types.getFirst())), JsonFunctions::unquote);
    strict("JSON_PRETTY", 1, 1, TEXT, a -> JsonPrinter.pretty(a.document(0), a::built));
    queries();
    edits();
    schemas();
  }

  /** An escape has up to six characters. */
  private static ColumnType quotedType(List<ColumnType> types) {
    return text(6L * MySqlTypes.length(types.getFirst()) + 2);
  }

  private static ColumnType text(long length) {
    return MySqlTypes.string(length, Collation.UTF8MB4_BIN)
        .withCoercibility(Coercibility.COERCIBLE);
  }

  private static void schemas() {
    strict(
        "JSON_SCHEMA_VALID",
        2,
        2,
        MySqlTypes.TRUTH,
        a -> Truth.of(schemaReport(a).get("valid").booleanValue()));
    strict("JSON_SCHEMA_VALIDATION_REPORT", 2, 2, JSON, JsonFunctions::schemaReport);
  }

  private static JsonNode schemaReport(JsonArguments a) {
    return JsonSchemas.report(a.document(0), a.document(1), a::checkInterrupted);
  }

  private static void queries() {
    lenient("JSON_SEARCH", 3, -1, JSON, JsonFunctions::search);
    strict(
        "MEMBER OF",
        2,
        2,
        MySqlTypes.TRUTH,
        a ->
            Truth.of(
                JsonDocuments.overlaps(
                    NODES.arrayNode().add(a.value(0)), a.document(1), a::checkInterrupted)));
    strict("JSON_STORAGE_SIZE", 1, 1, MySqlTypes.BIGINT, a -> BinaryJsonSize.of(a.document(0)));
    strict("JSON_STORAGE_FREE", 1, 1, MySqlTypes.BIGINT, JsonFunctions::storageFree);
    strict("JSON_EXTRACT", 2, -1, JSON, JsonFunctions::extract);
    strict("JSON_VALUE", 2, 2, TEXT, JsonFunctions::value);
    strict("JSON_VALID", 1, 1, MySqlTypes.TRUTH, a -> Truth.of(a.isText(0) && isValid(a.text(0))));
    strict(
        "JSON_LENGTH",
        1,
        2,
        MySqlTypes.BIGINT,
        a -> length(a.count() == 1 ? a.document(0) : extract(a)));
    strict("JSON_DEPTH", 1, 1, MySqlTypes.BIGINT, a -> JsonText.depth(a.document(0)));
    strict(
        "JSON_TYPE", 1, 1, MySqlTypes.string(17, Collation.UTF8MB4_BIN), a -> type(a.document(0)));
    strict(
        "JSON_KEYS",
        1,
        2,
        JSON,
        a -> a.partAt(1).filter(JsonNode::isObject).map(JsonFunctions::keys).orElse(null));
    strict(
        "JSON_CONTAINS",
        2,
        3,
        MySqlTypes.TRUTH,
        a ->
            a.partAt(2)
                .map(part ->
                    Truth.of(JsonDocuments.contains(part, a.document(1), a::checkInterrupted)))
                .orElse(null));
    strict(
        "JSON_OVERLAPS",
        2,
        2,
        MySqlTypes.TRUTH,
        a -> Truth.of(JsonDocuments.overlaps(a.document(0), a.document(1), a::checkInterrupted)));
    strict("JSON_CONTAINS_PATH", 3, -1, MySqlTypes.TRUTH, JsonFunctions::containsPath);
  }

  private static void edits() {
    for (JsonPath.Change how : JsonPath.Change.values()) {
      edit("JSON_" + how, (path, document, value) -> path.change(document, value, how));
    }
    edit("JSON_ARRAY_APPEND", JsonPath::append);
    edit("JSON_ARRAY_INSERT", JsonPath::insertBefore);
    strict("JSON_REMOVE", 2, -1, JSON, JsonFunctions::remove);
    lenient("JSON_MERGE_PATCH", 2, -1, JSON, JsonFunctions::mergePatch);
    strict(
        "JSON_MERGE_PRESERVE",
        2,
        -1,
        JSON,
        a ->
            IntStream.range(0, a.count())
                .mapToObj(a::document)
                .reduce(JsonDocuments::merged)
                .orElseThrow());
    FunctionRegistry.alias("JSON_MERGE", "JSON_MERGE_PRESERVE");
  }

  /** A function that is NULL if any argument is. */
  private static void strict(
      String name, int min, int max, ColumnType type, Function<JsonArguments, Object> body) {
    lenient(name, min, max, type, a -> a.anyNull() ? null : body.apply(a));
  }

  private static void textOf(String name, TypeRule type, Function<JsonArguments, Object> body) {
    define(name, 1, 1, type, a -> a.anyNull() ? null : body.apply(a));
  }

  private static void lenient(
      String name, int min, int max, ColumnType type, Function<JsonArguments, Object> body) {
    define(name, min, max, FunctionRegistry.always(type), body);
  }

  private static void define(
      String name, int min, int max, TypeRule type, Function<JsonArguments, Object> body) {
    String lowerName = name.toLowerCase(Locale.ROOT);
    CallCompiler compiler =
        (call, operands) -> {
          List<ColumnType> types =
              call.getOperands().stream()
                  .map(node -> MySqlTypes.columnType(node.getType()))
                  .toList();
          return (row, context) -> {
            Object[] values = new Object[operands.size()];
            Arrays.setAll(values, i -> operands.get(i).eval(row, context));

            JsonArguments arguments =
                new JsonArguments(lowerName, types, values)
                    .checkedBy(context::checkInterrupted)
                    .countedBy(length -> LargeValues.expect(JsonPrinter.class, length, context));
            Object result = body.apply(arguments);
            return result instanceof JsonNode node
                ? JsonPrinter.print(node, arguments::built)
                : result;
          };
        };
    FunctionRegistry.lenient(name, min, max, type, compiler);
  }

  private static void edit(String name, Edit edit) {
    lenient(
        name,
        3,
        -1,
        JSON,
        a -> {
          a.requirePairs(1);
          JsonNode document = a.isNull(0) ? null : a.document(0);
          for (int i = 1; document != null && i < a.count(); i += 2) {
            document = a.isNull(i) ? null : edit.apply(a.path(i), document, a.value(i + 1));
          }
          return document;
        });
  }

  private static JsonNode object(JsonArguments a) {
    a.requirePairs(0);
    ObjectNode object = NODES.objectNode();
    for (int i = 0; i < a.count(); i += 2) {
      if (a.isNull(i)) {
        throw SqlError.JSON_NULL_KEY.with();
      }
      object.set(a.text(i), a.value(i + 1));
    }
    return object;
  }

  private static String unquote(JsonArguments a) {
    String text = a.string(0);
    return text.length() > 1 && text.startsWith("\"") && text.endsWith("\"")
        ? a.document(0).textValue()
        : text;
  }

  private static JsonNode extract(JsonArguments a) {
    JsonNode document = a.document(0);
    ArrayNode found = NODES.arrayNode();
    boolean several = a.count() > 2;
    for (int i = 1; i < a.count(); i++) {
      JsonPath path = a.path(i);
      several |= path.hasWildcard();
      found.addAll(path.find(document, a::checkInterrupted));
    }
    return several && !found.isEmpty() ? found : found.get(0);
  }

  private static Object value(JsonArguments a) {
    List<JsonNode> found = a.path(1).find(a.document(0), a::checkInterrupted);
    if (found.size() != 1 || found.getFirst().isNull()) {
      return null;
    }
    return found.getFirst().isTextual() ? found.getFirst().textValue() : found.getFirst();
  }

  private static boolean isValid(String text) {
    try {
      JsonText.parse(text);
      return true;
    } catch (JsonText.Invalid e) {
      return false;
    }
  }

  private static Long length(JsonNode node) {
    return node == null ? null : Long.valueOf(node.isContainerNode() ? node.size() : 1);
  }

  private static String type(JsonNode node) {
    if (node.isIntegralNumber()) {
      return node.canConvertToLong() ? "INTEGER" : "UNSIGNED INTEGER";
    }
    return node.isBigDecimal() ? "DECIMAL" : node.isNumber() ? "DOUBLE" : node.getNodeType().name();
  }

  private static JsonNode keys(JsonNode object) {
    return NODES.arrayNode().addAll(JsonText.keys(object).stream().map(NODES::textNode).toList());
  }

  private static Long containsPath(JsonArguments a) {
    JsonNode document = a.document(0);
    IntPredicate exists = i -> !a.path(i).find(document, a::checkInterrupted).isEmpty();
    IntStream paths = IntStream.range(2, a.count());
    return Truth.of(a.isAll(1) ? paths.allMatch(exists) : paths.anyMatch(exists));
  }

  private static JsonNode remove(JsonArguments a) {
    JsonNode document = a.document(0);
    for (int i = 1; i < a.count(); i++) {
      document = a.path(i).remove(document);
    }
    return document;
  }

  /** A patch that is not an object replaces everything before it, even NULL. */
  private static JsonNode mergePatch(JsonArguments a) {
    JsonNode merged = null;
    for (int i = 0; i < a.count(); i++) {
      JsonNode patch = a.isNull(i) ? null : a.document(i);
      if (i == 0 || patch == null || !patch.isObject()) {
        merged = patch;
      } else if (merged != null) {
        merged = JsonDocuments.patched(merged, patch);
      }
    }
    return merged;
  }

  /** An update rewrites the whole document, so a valid one never has free space. */
  private static long storageFree(JsonArguments a) {
    a.document(0);
    return 0;
  }

  private static JsonNode search(JsonArguments a) {
    if (IntStream.range(0, a.count()).anyMatch(i -> i != 3 && a.isNull(i))) {
      return null;
    }
    JsonNode document = a.document(0);
    boolean all = a.isAll(1);
    String pattern = a.text(2);
    int[] escape = (a.count() < 4 || a.isNull(3) ? "\\" : a.text(3)).codePoints().toArray();
    if (escape.length > 1) {
      throw SqlError.WRONG_ARGUMENTS.with("ESCAPE");
    }
    List<JsonPath> roots =
        a.count() > 4
            ? IntStream.range(4, a.count()).mapToObj(a::path).toList()
            : List.of(JsonPath.parse("$"));
    ArrayNode found = NODES.arrayNode();
    long[] length = {0};
    roots.stream()
        .flatMap(root ->
            root.search(
                document,
                text ->
                    LikePattern.matches(
                        text,
                        pattern,
                        escape.length == 0 ? -1 : escape[0],
                        Collation.UTF8MB4_BIN,
                        a::checkInterrupted),
                a::checkInterrupted))
        .distinct()
        .limit(all ? Long.MAX_VALUE : 1)
        .forEach(path -> {
          length[0] += path.length() + PATH_OVERHEAD;
          a.built(2 * length[0]); // The paths, and then their text.
          found.add(path);
        });
    return found.size() > 1 ? found : found.get(0);
  }
}
