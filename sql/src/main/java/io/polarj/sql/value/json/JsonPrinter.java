package io.polarj.sql.value.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.sql.error.SqlError;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Prints one document. The text can be much longer than the input of its function, because of
 * indentation or because a tree has the same node in many places. Single-use.
 */
@NullMarked
public final class JsonPrinter {
  private static final int REPORT_LENGTH = 1 << 16;

  private final StringBuilder text = new StringBuilder();
  private final boolean indents;
  private final LongConsumer grown;
  private long nextReport = REPORT_LENGTH;

  private JsonPrinter(boolean indents, LongConsumer grown) {
    this.indents = indents;
    this.grown = grown;
  }

  /** {@code grown} gets the length of a long text periodically, and may throw. */
  public static String print(JsonNode node, LongConsumer grown) {
    return new JsonPrinter(false, grown).document(node);
  }

  /** JSON_PRETTY: one item per line, indented by two spaces per level. */
  public static String pretty(JsonNode node, LongConsumer grown) {
    return new JsonPrinter(true, grown).document(node);
  }

  private String document(JsonNode node) {
    value(node, 0);
    return text.toString();
  }

  private void value(JsonNode node, int depth) {
    if (depth > JsonText.MAX_DEPTH) {
      throw SqlError.JSON_DOCUMENT_TOO_DEEP.with(JsonText.MAX_DEPTH);
    }
    switch (node.getNodeType()) {
      case OBJECT -> object(node, depth);
      case ARRAY -> array(node, depth);
      case STRING -> JsonText.quote(node.textValue(), text);
      case NUMBER -> text.append(JsonText.number(node));
      default -> text.append(node.asText());
    }
    if (text.length() >= nextReport) {
      nextReport = (long) text.length() + REPORT_LENGTH;
      grown.accept(text.length());
    }
  }

  private void object(JsonNode node, int depth) {
    text.append('{');
    boolean first = true;
    for (String key : JsonText.keys(node)) {
      beginItem(first, depth + 1);
      JsonText.quote(key, text);
      text.append(": ");
      value(node.get(key), depth + 1);
      first = false;
    }
    end(node, depth, '}');
  }

  private void array(JsonNode node, int depth) {
    text.append('[');
    for (int i = 0; i < node.size(); i++) {
      beginItem(i == 0, depth + 1);
      value(node.get(i), depth + 1);
    }
    end(node, depth, ']');
  }

  private void beginItem(boolean first, int depth) {
    if (!first) {
      text.append(indents ? "," : ", ");
    }
    newLine(depth);
  }

  private void end(JsonNode container, int depth, char bracket) {
    if (!container.isEmpty()) {
      newLine(depth);
    }
    text.append(bracket);
  }

  private void newLine(int depth) {
    if (indents) {
      text.append('\n').repeat(' ', 2 * depth);
    }
  }
}
