package io.polarj.sql.plan.range;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.PartialValue;
import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.builtin.LikePattern;
import io.polarj.sql.operator.order.ValueOrder;
import io.polarj.sql.value.charset.TextCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.sql.SqlKind;

/**
 * One column of a {@link KeyLayout}. It orders the column's {@link Cut}s and finds the keys that
 * can satisfy a predicate on it. Immutable.
 */
public final class KeyColumn {
  /** A character without weight in every collation that has such characters. */
  private static final String IGNORABLE = "\u0001";

  private final int position;
  private final IndexColumn part;
  private final ColumnDef def;
  private final ValueOrder order;

  KeyColumn(int position, IndexColumn part, ColumnDef def) {
    this.position = position;
    this.part = part;
    this.def = def;
    this.order = ValueOrder.of(def.type());
  }

  public int position() {
    return position;
  }

  /** The column's ordinal in its table. */
  public int ordinal() {
    return part.column();
  }

  public IndexColumn part() {
    return part;
  }

  public boolean descending() {
    return part.descending();
  }

  /** Whether the index holds the whole value, and not a prefix. */
  public boolean whole() {
    return part.prefixLength() == 0;
  }

  public boolean nullable() {
    return def.nullable();
  }

  ValueOrder order() {
    return order;
  }

  private Collation collation() {
    return def.type().collation();
  }

  int compare(Cut a, Cut b) {
    if (a.value() == null || b.value() == null) {
      return a.value() != null ? 1 : b.value() != null ? -1 : Boolean.compare(a.above(), b.above());
    }
    if (!a.atValue() || !b.atValue()) {
      return compareSortKeys(a, b);
    }
    int byValue = order.compare(a.value(), b.value());
    return byValue != 0 ? byValue : Boolean.compare(a.above(), b.above());
  }

  private int compareSortKeys(Cut a, Cut b) {
    byte[] first = sortKey(a);
    byte[] second = sortKey(b);
    boolean aSpansB = !a.atValue() && startsWith(second, first);
    boolean bSpansA = !b.atValue() && startsWith(first, second);
    if (aSpansB && bSpansA) {
      return Boolean.compare(a.above(), b.above());
    }
    if (aSpansB || bSpansA) {
      return (aSpansB ? a.above() : !b.above()) ? 1 : -1;
    }
    return Arrays.compareUnsigned(first, second);
  }

  private byte[] sortKey(Cut cut) {
    return cut.value() instanceof PartialValue.StartingWith(String text)
        ? CollationOrder.prefixKey(collation(), text)
        : CollationOrder.sortKey(collation(), (String) cut.value());
  }

  private static boolean startsWith(byte[] key, byte[] prefix) {
    return key.length >= prefix.length
        && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }

  /** Whether a single value lies between two cuts. A null cut is the end of the column. */
  boolean isPoint(Cut low, Cut high) {
    if (high == null || !high.above() || !high.atValue()) {
      return false;
    }
    return low == null
        ? high.value() == null
        : !low.above() && low.atValue() && order.compare(low.value(), high.value()) == 0;
  }

  /** The value as a part of a {@link KeyRange}'s bound. */
  Object bound(Object value) {
    return whole() || value == null || value instanceof PartialValue
        ? value
        : new PartialValue.Truncated(value);
  }

  KeyTree isNull() {
    return nullable() ? KeyTree.between(this, null, Cut.ABOVE_NULL) : KeyTree.NONE;
  }

  KeyTree isNotNull() {
    return between(null, null);
  }

  /** {@code value} is a value of the column, or null to match nothing. */
  KeyTree point(Object value) {
    return value == null ? KeyTree.NONE : between(Cut.below(value), Cut.above(value));
  }

  /** The values between two cuts, without NULL. */
  private KeyTree between(Cut low, Cut high) {
    return KeyTree.between(this, low == null && nullable() ? Cut.ABOVE_NULL : low, high);
  }

  /** The keys for which {@code column operator value} can be true. */
  KeyTree compared(SqlKind operator, Object value, KeyConversion conversion, EvalContext context) {
    if (value == null) {
      return switch (operator) {
        case IS_NOT_DISTINCT_FROM -> isNull();
        case IS_DISTINCT_FROM -> isNotNull();
        default -> KeyTree.NONE;
      };
    }
    return switch (operator) {
      case EQUALS, IS_NOT_DISTINCT_FROM -> equalTo(value, conversion, context);
      case NOT_EQUALS ->
          KeyTree.or(
              beyond(value, false, false, conversion, context),
              beyond(value, true, false, conversion, context));
      case IS_DISTINCT_FROM ->
          KeyTree.or(isNull(), compared(SqlKind.NOT_EQUALS, value, conversion, context));
      case LESS_THAN -> beyond(value, false, false, conversion, context);
      case LESS_THAN_OR_EQUAL -> beyond(value, false, true, conversion, context);
      case GREATER_THAN -> beyond(value, true, false, conversion, context);
      case GREATER_THAN_OR_EQUAL -> beyond(value, true, true, conversion, context);
      default -> throw new IllegalArgumentException(operator + " is not a comparison");
    };
  }

  private KeyTree equalTo(Object value, KeyConversion conversion, EvalContext context) {
    if (!whole()) {
      return equalToPrefix(value);
    }
    return conversion.exact()
        ? point(conversion.equal(value, context))
        : KeyTree.and(
            beyond(value, true, true, conversion, context),
            beyond(value, false, true, conversion, context));
  }

  /** The keys above or below a value. */
  private KeyTree beyond(
      Object value,
      boolean above,
      boolean inclusive,
      KeyConversion conversion,
      EvalContext context) {
    if (conversion.enumerated()) {
      return members(conversion, value, above, inclusive);
    }
    if (!whole()) {
      Object prefix = storedPrefix(value);
      return KeyTree.or(
          above ? between(Cut.below(prefix), null) : between(null, Cut.above(prefix)),
          shorterPrefixes(value, prefix));
    }
    KeyConversion.Limit limit = conversion.limit(value, inclusive, above, context);
    if (limit.value() == null) {
      return limit.equals(KeyConversion.UNBOUNDED) ? isNotNull() : KeyTree.NONE;
    }
    Cut cut = new Cut(limit.value(), above != limit.inclusive());
    return above ? between(cut, null) : between(null, cut);
  }

  /**
   * A stored prefix has fewer letters than the value's if the collation ignores some of its
   * characters. It then sorts like a beginning of the value, whatever follows in the row. As in
   * MySQL, such rows are found only for a value that is longer than the index's prefix.
   */
  private KeyTree shorterPrefixes(Object value, Object prefix) {
    if (!(prefix instanceof PartialValue.StartingWith(String start))
        || characters((String) value) <= part.prefixLength()
        || !CollationOrder.equal(collation(), IGNORABLE, "")) {
      return KeyTree.NONE;
    }
    KeyTree keys = KeyTree.NONE;
    for (int end = 0; end < start.length(); end = start.offsetByCodePoints(end, 1)) {
      String shorter = start.substring(0, end);
      if (CollationOrder.letterCount(collation(), start.codePointAt(end)) > 1) {
        return KeyTree.or(keys, startingWith(shorter));
      }
      keys = KeyTree.or(keys, sameLetters(shorter));
    }
    return keys;
  }

  /** Includes the texts that differ only in accents and case. No letter sorts before a tab. */
  private KeyTree sameLetters(String text) {
    return collation().padSpace()
        ? point(text)
        : KeyTree.and(startingWith(text), between(null, Cut.below(text + '\t')));
  }

  private KeyTree startingWith(String text) {
    PartialValue start = new PartialValue.StartingWith(text);
    return text.isEmpty() ? isNotNull() : between(Cut.below(start), Cut.above(start));
  }

  private KeyTree members(
      KeyConversion conversion, Object value, boolean above, boolean inclusive) {
    List<Cut> cuts = new ArrayList<>();
    for (String name : conversion.allValues()) {
      int sign = conversion.compare(name, value);
      if (sign == 0 ? inclusive : (sign > 0) == above) {
        cuts.add(Cut.below(name));
        cuts.add(Cut.above(name));
      }
    }
    return KeyTree.intervals(this, cuts);
  }

  /** The stored prefix of an equal text is as long as the value's, or it has more letters. */
  private KeyTree equalToPrefix(Object value) {
    Object prefix = storedPrefix(value);
    return prefix instanceof PartialValue.StartingWith(String text)
            && characters(text) == part.prefixLength()
        ? between(Cut.below(text), Cut.above(prefix))
        : between(Cut.below(prefix), Cut.above(prefix));
  }

  /**
   * The prefix that the index stores for any value equal to this one. It is only known how that
   * prefix starts if one character can equal several, as ß equals ss.
   */
  private Object storedPrefix(Object value) {
    if (value instanceof byte[] bytes) {
      return Arrays.copyOf(bytes, Math.min(bytes.length, part.prefixLength()));
    }
    String text = (String) value;
    // The prefix can end inside a contraction, and an equal text can spell each letter as one.
    int contraction = CollationOrder.maxContraction(collation());
    int end = 0;
    int letters = 0;
    while (end < text.length()) {
      int character = text.codePointAt(end);
      letters += CollationOrder.letterCount(collation(), character);
      if (letters > part.prefixLength() / contraction) {
        break;
      }
      end += Character.charCount(character);
    }
    if (contraction > 1) {
      return new PartialValue.StartingWith(
          CollationOrder.stablePrefix(collation(), text.substring(0, end)));
    }
    return letters < part.prefixLength() || collation().isBin()
        ? text.substring(0, end)
        : new PartialValue.StartingWith(text.substring(0, end));
  }

  private static int characters(String text) {
    return text.codePointCount(0, text.length());
  }

  /** The keys that can match a LIKE pattern. {@code escape} is -1 for none. */
  KeyTree like(Object pattern, int escape) {
    if (pattern == null) {
      return KeyTree.NONE;
    }
    LikePattern.Prefix prefix = LikePattern.prefix(unitsOf(pattern), escape);
    return startingWith(prefix.text(), prefix.complete(), pattern instanceof byte[]);
  }

  /** The keys of the texts that have this value's characters, and with {@code padded} spaces. */
  KeyTree sameText(Object value, boolean padded) {
    if (value == null) {
      return KeyTree.NONE;
    }
    String units = unitsOf(value);
    int end = units.length();
    while (padded && end > 0 && units.charAt(end - 1) == ' ') {
      end--;
    }
    boolean complete = !padded || collation().padSpace();
    return startingWith(units.substring(0, end), complete, value instanceof byte[]);
  }

  /** A text, or one character for each byte. */
  private static String unitsOf(Object value) {
    return value instanceof byte[] bytes
        ? new String(bytes, StandardCharsets.ISO_8859_1)
        : (String) value;
  }

  private KeyTree startingWith(String units, boolean complete, boolean unitsAreBytes) {
    boolean binary = collation() == Collation.BINARY;
    String text = units;
    if (unitsAreBytes && !binary) {
      TextCodec codec = TextCodec.of(collation());
      text = codec.decode(units.getBytes(StandardCharsets.ISO_8859_1));
      if (codec.firstInvalid(text) >= 0) {
        return KeyTree.ALL;
      }
    }
    String stable = CollationOrder.stablePrefix(collation(), text);
    boolean unchanged = stable.length() == text.length();
    text = stable;
    boolean truncated = !whole() && characters(text) >= part.prefixLength();
    if (truncated) {
      text = text.substring(0, text.offsetByCodePoints(0, part.prefixLength()));
    }
    Object value = binary ? text.getBytes(StandardCharsets.ISO_8859_1) : text;
    if (truncated || (complete && unchanged)) {
      return point(value);
    }
    if (text.isEmpty()) {
      return KeyTree.ALL;
    }
    if (value instanceof byte[] bytes) {
      byte[] after = KeyBounds.after(bytes);
      return between(Cut.below(bytes), after == null ? null : Cut.below(after));
    }
    return startingWith(text);
  }
}
