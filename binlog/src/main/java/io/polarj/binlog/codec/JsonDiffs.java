package io.polarj.binlog.codec;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.value.json.JsonPath;
import io.polarj.sql.value.json.JsonText;

/** The changes that MySQL logs for a JSON value with binlog_row_value_options = PARTIAL_JSON. */
public final class JsonDiffs {
  private static final int REPLACE = 0;
  private static final int INSERT = 1;
  private static final int REMOVE = 2;

  private final byte[] encoded;

  JsonDiffs(byte[] encoded) {
    this.encoded = encoded;
  }

  /** Applies the changes to a stored value, which must have the paths that they name. */
  public String applyTo(String stored) {
    if (stored == null) {
      throw ReplicationError.CANT_APPLY_JSON_DIFF.with("$");
    }
    JsonNode document = JsonText.parsePrinted(stored);
    for (FieldReader in = new FieldReader(encoded); in.remaining() > 0; ) {
      int operation = in.u8();
      String text = in.text(in.packed());
      JsonPath path = JsonPath.parse(text);
      if (operation != INSERT && path.find(document).isEmpty()) {
        throw ReplicationError.CANT_APPLY_JSON_DIFF.with(text);
      }
      document =
          switch (operation) {
            case REPLACE -> path.change(document, value(in), JsonPath.Change.REPLACE);
            case INSERT -> insert(document, path, value(in));
            case REMOVE -> path.remove(document);
            default -> throw FieldReader.invalid("JSON operation " + operation + " is unknown");
          };
    }
    return JsonText.print(document);
  }

  private static JsonNode insert(JsonNode document, JsonPath path, JsonNode value) {
    JsonNode before = document.deepCopy();
    JsonNode after =
        path.toString().endsWith("]")
            ? path.insertBefore(document, value)
            : path.change(document, value, JsonPath.Change.INSERT);
    if (after.equals(before)) {
      throw ReplicationError.CANT_APPLY_JSON_DIFF.with(path);
    }
    return after;
  }

  private static JsonNode value(FieldReader in) {
    return PackedJson.read(in.bytes(in.packed()));
  }
}
