package io.polarj.sql.expr.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.JsonValues;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.expr.Values;
import io.polarj.sql.value.json.JsonPath;
import io.polarj.sql.value.json.JsonText;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongConsumer;

/** The arguments of one call of a JSON function, read as documents, values or paths. */
public final class JsonArguments {
  private final String function;
  private final List<ColumnType> types;
  private final Object[] values;
  private LongConsumer counter = _ -> {};
  private Runnable check = () -> {};

  public JsonArguments(String function, List<ColumnType> types, Object... values) {
    this.function = function;
    this.types = types;
    this.values = values;
  }

  /** Sets the check for KILL, which runs for each document or path that is read. */
  public JsonArguments checkedBy(Runnable newCheck) {
    check = newCheck;
    return this;
  }

  public JsonArguments countedBy(LongConsumer newCounter) {
    counter = newCounter;
    return this;
  }

  /** Counts the text that the function has built so far. Throws if there is no memory for it. */
  public void built(long length) {
    counter.accept(length);
  }

  public void checkInterrupted() {
    check.run();
  }

  public int count() {
    return values.length;
  }

  public boolean isNull(int index) {
    return values[index] == null;
  }

  public boolean anyNull() {
    return Arrays.asList(values).contains(null);
  }

  boolean isJson(int index) {
    return types.get(index).kind() == TypeKind.JSON;
  }

  public boolean isText(int index) {
    return values[index] instanceof String;
  }

  /** An argument that is JSON or a string to parse as JSON. */
  public JsonNode document(int index) {
    check.run();
    if (isJson(index)) {
      return value(index);
    }
    if (!isText(index) && !(values[index] instanceof byte[])) {
      throw SqlError.INVALID_TYPE_FOR_JSON.with(index + 1, function);
    }
    try {
      return JsonText.parse(string(index));
    } catch (JsonText.Invalid e) {
      throw SqlError.INVALID_JSON_TEXT_IN_PARAM.with(
          index + 1, function, e.getMessage(), e.position());
    }
  }

  /** An argument to put into a document. */
  public JsonNode value(int index) {
    return isNull(index)
        ? JsonNodeFactory.instance.nullNode()
        : JsonValues.of(values[index], types.get(index));
  }

  /** An argument that must be a character string. */
  public String string(int index) {
    if (!Values.isString(values[index])) {
      throw SqlError.INCORRECT_TYPE.with(index + 1, function);
    }
    return text(index);
  }

  public String text(int index) {
    if (values[index] instanceof byte[]) {
      throw SqlError.INVALID_JSON_CHARSET.with();
    }
    return ValueText.of(values[index], types.get(index));
  }

  public JsonPath path(int index) {
    check.run();
    return JsonPath.parse(text(index));
  }

  /** The part of the first argument at an optional path without wildcards. */
  public Optional<JsonNode> partAt(int index) {
    if (index >= count()) {
      return Optional.of(document(0));
    }
    JsonPath path = path(index);
    path.requireOnePlace();
    return path.find(document(0)).stream().findFirst();
  }

  /** Reads an argument that is 'one' or 'all'. */
  public boolean isAll(int index) {
    return switch (text(index).toLowerCase(Locale.ROOT)) {
      case "all" -> true;
      case "one" -> false;
      default -> throw SqlError.JSON_BAD_ONE_OR_ALL.with(function);
    };
  }

  /** Checks that the arguments from {@code first} on come in pairs. */
  public void requirePairs(int first) {
    if ((count() - first) % 2 != 0) {
      throw SqlError.WRONG_PARAMCOUNT_TO_NATIVE_FCT.with(function);
    }
  }
}
