package io.polarj.sql.catalog.system;

import io.polarj.engine.api.TableIndex;
import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds tables by names under a collation. A key is the concatenation of one key per part. Only the
 * last part may be searched by LIKE, which makes its key a prefix.
 */
record NameIndex(List<Part> parts) implements TableIndex {

  record Part(NameKind kind, Collation collation, boolean like) {
    /** LIKE compares one character at a time, so its keys are made that way too. */
    String key(String name) {
      return like
          ? name.codePoints()
              .mapToObj(character -> sortKey(Character.toString(character)))
              .collect(Collectors.joining())
          : sortKey(name) + '\uffff';
    }

    /** The prefix of the keys of all names that match a value or a pattern. */
    String prefix(String value) {
      return key(like ? literalPrefix(value) : value);
    }

    private String sortKey(String text) {
      return new String(CollationOrder.sortKey(collation, text), StandardCharsets.ISO_8859_1);
    }
  }

  /** The characters of a pattern before its first wildcard. */
  static String literalPrefix(String pattern) {
    StringBuilder prefix = new StringBuilder();
    for (int i = 0; i < pattern.length() && "%_".indexOf(pattern.charAt(i)) < 0; i++) {
      if (pattern.charAt(i) == '\\' && i + 1 < pattern.length()) {
        i++;
      }
      prefix.append(pattern.charAt(i));
    }
    return prefix.toString();
  }

  @Override
  public Stream<String> keys(TableDef table) {
    Stream<String> keys = Stream.of("");
    for (Part part : parts) {
      keys = keys.flatMap(start -> part.kind().namesIn(table).map(name -> start + part.key(name)));
    }
    return keys;
  }
}
