package io.polarj.sql.value.type;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.Deprecation;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Reports the character sets that MySQL 8.4 has deprecated. Unknown names are left alone. */
@NullMarked
public final class DeprecatedCharsets {
  private static final Set<String> NAMES = Set.of("utf8mb3", "ucs2", "macroman", "macce", "dec8");

  private DeprecatedCharsets() {}

  public static void checkCharset(String written, Deprecation.Sink warn) {
    String name = written.toLowerCase(Locale.ROOT);
    if (name.equals("utf8")) {
      warn.accept(Deprecation.UTF8_ALIAS);
    } else if (NAMES.contains(name)) {
      warn.accept(Deprecation.REPLACED, name, "utf8mb4");
    }
  }

  public static void checkCollation(String written, Deprecation.Sink warn) {
    Collation collation =
        Collation.find(written.toLowerCase(Locale.ROOT).replace("utf8_", "utf8mb3_"));
    if (collation == null) {
      return;
    }
    CharacterSet characterSet = collation.characterSet();
    if (characterSet == CharacterSet.UTF8MB3) {
      warn.accept(Deprecation.UTF8MB3_COLLATION, collation.sqlName());
    } else if (NAMES.contains(characterSet.sqlName())) {
      warn.accept(Deprecation.COLLATION, collation.sqlName(), characterSet.sqlName());
    }
  }
}
