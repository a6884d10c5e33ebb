package io.polarj.engine.schema;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the parts of a table definition that release 0.2 cannot read. */
public final class NewFeatures {
  private NewFeatures() {}

  /** The name of the first such part, for an error message. */
  public static Optional<String> firstIn(TableDef table) {
    return Stream.of(
            table.extensions().stream().map(TableExtension::feature),
            table.columns().stream().flatMap(NewFeatures::in),
            table.indexes().stream().flatMap(NewFeatures::in),
            Stream.ofNullable(table.options().get("COLLATE"))
                .map(Collation::find)
                .filter(Objects::nonNull)
                .flatMap(NewFeatures::in))
        .flatMap(features -> features)
        .findFirst();
  }

  private static Stream<String> in(IndexDef index) {
    WordRules words = index.options().words();
    if (!words.equals(WordRules.DEFAULT)) {
      return Stream.of(words.ngram() ? "the ngram parser" : "an index without stopwords");
    }
    return index.kind() == IndexKind.MULTI_VALUED
        ? Stream.of("a multi-valued index")
        : Stream.empty();
  }

  private static Stream<String> in(ColumnDef column) {
    return column.invisible() ? Stream.of("an invisible column") : in(column.type().collation());
  }

  public static Stream<String> in(Collation collation) {
    return collation.isNew() ? Stream.of("the collation " + collation.sqlName()) : Stream.empty();
  }
}
