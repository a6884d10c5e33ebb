package io.polarj.sql.plan.range;

import static org.assertj.core.api.Assertions.fail;

import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.codec.CollationTable;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.builtin.LikePattern;
import io.polarj.sql.expr.compare.ComparisonType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlKind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the ranges of random predicates on text with the keys that an index stores. */
class TextRangesTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int[] CHARACTERS = "aAáäbs  \tßeйи\uffff😀".codePoints().toArray();

  /** A control character and a combining accent, which some collations ignore. */
  private static final String IGNORABLE = "\u0001\u0301";

  private static final List<SqlKind> OPERATORS =
      List.of(
          SqlKind.EQUALS,
          SqlKind.NOT_EQUALS,
          SqlKind.LESS_THAN,
          SqlKind.GREATER_THAN_OR_EQUAL,
          SqlKind.LIKE,
          SqlKind.LIKE);

  private record Condition(String text, KeyTree keys, Predicate<String> holds) {}

  private final Random random = new Random(SEED);

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.MATCH_ANY,
      names = {
        "UTF8MB4_(0900|BIN|GENERAL|UNICODE|DA_|DANISH|GERMAN2|HU_|ZH_).*",
        "LATIN1_(SWEDISH_CI|GERMAN2_CI|BIN)"
      })
  void everyMatchingTextIsInExactlyOneRange(Collation collation) {
    for (int prefixLength = 0; prefixLength <= 3; prefixLength++) {
      check(collation, new IndexColumn(0, prefixLength, false));
      check(collation, new IndexColumn(0, prefixLength, true));
    }
  }

  private void check(Collation collation, IndexColumn part) {
    ColumnType type = new ColumnType(TypeKind.VARCHAR, false, 9, 0, collation, List.of());
    IndexDef index = new IndexDef(2, "k", false, false, List.of(part));
    TableDef table =
        new TableDef(
            1,
            1,
            "s",
            "t",
            List.of(ColumnDef.of("c", type, true)),
            List.of(new IndexDef(1, "PRIMARY", true, true, List.of()), index),
            Map.of());
    KeyLayout layout = new KeyLayout(table, index);
    KeyCodec codec = new KeyCodec(table, index);
    Map<String, byte[]> keys = new HashMap<>();
    for (int i = 0; i < 200; i++) {
      keys.computeIfAbsent(text(collation, part), text -> codec.encode(new Object[] {text}, 1));
    }
    for (int i = 0; i < 60; i++) {
      Condition a = condition(layout.column(0), type, text(collation, part));
      Condition b = condition(layout.column(0), type, text(collation, part));
      boolean and = random.nextBoolean();
      KeyTree tree = and ? KeyTree.and(a.keys, b.keys) : KeyTree.or(a.keys, b.keys);
      List<KeyBounds> ranges =
          tree.ranges(layout, new Object[0]).stream().map(codec::bounds).toList();
      keys.forEach((text, key) -> {
        long found = ranges.stream().filter(range -> range.contains(key)).count();
        boolean matches = (and ? a.holds.and(b.holds) : a.holds.or(b.holds)).test(text);
        if (found > 1 || (matches && found == 0)) {
          fail(
              "seed %d, %s: '%s' is in %d ranges of %s %s %s",
              SEED, part, text, found, a.text, and ? "AND" : "OR", b.text);
        }
      });
    }
  }

  /** A prefix index does not find a text that has ignorable characters within its prefix. */
  private String text(Collation collation, IndexColumn part) {
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(5); length > 0; length--) {
      int character =
          part.prefixLength() == 0 && random.nextInt(8) == 0
              ? IGNORABLE.charAt(random.nextInt(IGNORABLE.length()))
              : CHARACTERS[random.nextInt(CHARACTERS.length)];
      text.appendCodePoint(CollationTable.of(collation).contains(character) ? character : 'a');
    }
    return text.toString();
  }

  private Condition condition(KeyColumn column, ColumnType type, String value) {
    Collation collation = type.collation();
    SqlKind operator = OPERATORS.get(random.nextInt(OPERATORS.size()));
    if (operator == SqlKind.LIKE) {
      String pattern = value + List.of("%", "%", "_", "").get(random.nextInt(4));
      return new Condition(
          "LIKE '" + pattern + "'",
          column.like(pattern, -1),
          text -> LikePattern.matches(text, pattern, -1, collation));
    }
    KeyConversion conversion =
        new KeyConversion(
            type,
            new ComparisonType(
                ComparisonType.Domain.STRING,
                collation,
                0,
                Converter.IDENTITY,
                Converter.IDENTITY));
    return new Condition(
        operator.sql + " '" + value + "'",
        column.compared(operator, value, conversion, null),
        text -> {
          int order = CollationOrder.compare(collation, text, value);
          return switch (operator) {
            case EQUALS -> order == 0;
            case NOT_EQUALS -> order != 0;
            case LESS_THAN -> order < 0;
            default -> order >= 0;
          };
        });
  }
}
