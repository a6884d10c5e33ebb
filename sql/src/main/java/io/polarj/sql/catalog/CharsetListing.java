package io.polarj.sql.catalog;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** The supported character sets and collations as rows of information_schema, sorted by name. */
public final class CharsetListing {
  private CharsetListing() {}

  /** Name, default collation, description and maximum bytes per character. */
  public static List<Object[]> characterSets() {
    return Arrays.stream(CharacterSet.values())
        .sorted(Comparator.comparing(CharacterSet::sqlName))
        .map(set ->
            new Object[] {
              set.sqlName(),
              set.defaultCollation().sqlName(),
              set.description(),
              (long) set.maxBytes()
            })
        .toList();
  }

  /** The columns of SHOW COLLATION. */
  public static List<Object[]> collations() {
    return Collation.DECLARABLE.stream()
        .sorted(Comparator.comparing(Collation::sqlName))
        .map(CharsetListing::row)
        .toList();
  }

  private static Object[] row(Collation collation) {
    String name = collation.sqlName();
    CharacterSet set = collation.characterSet();
    boolean uca = name.contains("_unicode_") || collation.tailoringOf() != null;
    long sortLength = name.endsWith("_ks") ? 24 : name.contains("_0900_a") ? 0 : uca ? 8 : 1;
    return new Object[] {
      name,
      set.sqlName(),
      (long) collation.id(),
      collation == set.defaultCollation() ? "Yes" : "",
      "Yes",
      sortLength,
      collation.padSpace() ? "PAD SPACE" : "NO PAD"
    };
  }
}
