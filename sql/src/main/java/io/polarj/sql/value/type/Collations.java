package io.polarj.sql.value.type;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.SqlError;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Looks up collations and character sets by the names that statements give them. */
public final class Collations {
  /** The collation of names and other metadata. */
  public static final Collation SYSTEM = Collation.UTF8MB3_GENERAL_CI;

  private static final Map<String, CharacterSet> CHARACTER_SETS =
      Arrays.stream(CharacterSet.values()).collect(Collectors.toMap(CharacterSet::sqlName, c -> c));

  private Collations() {}

  /** Throws UNKNOWN_COLLATION. */
  public static Collation byName(String name) {
    Collation collation =
        Collation.find(name.toLowerCase(Locale.ROOT).replace("utf8_", "utf8mb3_"));
    if (collation == null) {
      throw SqlError.UNKNOWN_COLLATION.with(name);
    }
    return collation;
  }

  /** Returns the collation with MySQL's number, or null. */
  public static Collation byId(long id) {
    return Collation.DECLARABLE.stream().filter(c -> c.id() == id).findFirst().orElse(null);
  }

  /** Returns the character set, or null. */
  public static CharacterSet findCharacterSet(String name) {
    return name.equalsIgnoreCase("utf8")
        ? CharacterSet.UTF8MB3
        : CHARACTER_SETS.get(name.toLowerCase(Locale.ROOT));
  }

  /** A character set's default collation; throws UNKNOWN_CHARACTER_SET. */
  public static Collation ofCharset(String name) {
    CharacterSet characterSet = findCharacterSet(name);
    if (characterSet == null) {
      throw SqlError.UNKNOWN_CHARACTER_SET.with(name);
    }
    return characterSet.defaultCollation();
  }

  /** Resolves a CHARACTER SET and a COLLATE clause. Each is null if it was not written. */
  public static Collation of(String charset, String collation, Collation inherited) {
    if (charset == null) {
      return collation == null ? inherited : byName(collation);
    }
    Collation standard = ofCharset(charset);
    return collation == null ? standard : requireOf(standard.characterSet(), byName(collation));
  }

  /** Resolves the options of a statement about a table or a database. */
  public static Collation of(Map<String, String> options, Collation inherited) {
    return of(options.get("CHARSET"), options.get("COLLATE"), inherited);
  }

  /** Returns the collation; throws COLLATION_CHARSET_MISMATCH if it belongs to another set. */
  public static Collation requireOf(CharacterSet characterSet, Collation collation) {
    if (collation.characterSet() != characterSet) {
      throw SqlError.COLLATION_CHARSET_MISMATCH.with(collation.sqlName(), characterSet.sqlName());
    }
    return collation;
  }
}
