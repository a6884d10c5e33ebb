package io.polarj.engine.api;

import io.polarj.engine.schema.TableDef;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A way to find tables by a part of their definitions, for {@link Catalog#find}. A catalog builds
 * an index on first use and then maintains it, so an implementation is a constant or has value
 * equality.
 */
public interface TableIndex {
  /** The keys under which the table is found. They depend only on the definition. */
  Stream<String> keys(TableDef table);

  /** Whether one of the table's keys starts with the prefix. */
  default boolean matches(TableDef table, String prefix) {
    return keys(table).anyMatch(key -> key.startsWith(prefix));
  }

  /** Joins complete parts of a key. No name contains the terminator, a NUL character. */
  static String key(String schema, String name) {
    return schema + '\0' + name + '\0';
  }

  /** The name, if the prefix is a whole {@link #key}. */
  @Internal
  static Optional<ObjectName> nameIn(String prefix) {
    String[] parts = prefix.split("\0", -1);
    return parts.length == 3 && parts[2].isEmpty()
        ? Optional.of(new ObjectName(parts[0], parts[1]))
        : Optional.empty();
  }

  /** Maps a name to the same text as every name that {@code equalsIgnoreCase} accepts. */
  static String ignoringCase(String name) {
    StringBuilder folded = new StringBuilder();
    name.codePoints()
        .forEach(c -> folded.appendCodePoint(Character.toLowerCase(Character.toUpperCase(c))));
    return folded.toString();
  }
}
