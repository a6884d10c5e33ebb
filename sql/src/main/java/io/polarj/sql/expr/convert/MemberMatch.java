package io.polarj.sql.expr.convert;

import io.polarj.engine.codec.CollationOrder;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.SetValues;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.expr.Values;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/**
 * The ENUM or SET value that a number or a string denotes.
 *
 * @param exact false if a part of the input denotes no member
 */
public record MemberMatch(String value, boolean exact) {
  private static final MemberMatch NONE = new MemberMatch("", false);

  /** A string of digits is a number unless it is the name of a member. */
  public static MemberMatch of(Object given, ColumnType type) {
    return type.kind() == TypeKind.ENUM ? ofEnum(given, type) : ofSet(given, type);
  }

  private static MemberMatch ofEnum(Object given, ColumnType type) {
    if (given instanceof Number number) {
      return at((long) number.doubleValue(), type);
    }
    String text = StoreConversion.trailing((String) given);
    int index = indexOf(text, type);
    if (index >= 0 || !text.matches("\\d{1,5}")) {
      return at(index + 1L, type);
    }
    int position = Integer.parseInt(text);
    return position == 0 ? new MemberMatch("", true) : at(position, type);
  }

  private static MemberMatch at(long position, ColumnType type) {
    return position >= 1 && position <= type.members().size()
        ? new MemberMatch(type.members().get((int) position - 1), true)
        : NONE;
  }

  private static MemberMatch ofSet(Object given, ColumnType type) {
    if (given instanceof String text && (indexOf(text, type) >= 0 || !text.matches("\\d{1,20}"))) {
      return ofNames(text, type);
    }
    long bits = Values.toBits(Values.toDecimal(given).setScale(0, RoundingMode.DOWN));
    boolean exact = type.members().size() == Long.SIZE || bits >>> type.members().size() == 0;
    return exact || given instanceof Number ? new MemberMatch(names(bits, type), exact) : NONE;
  }

  private static MemberMatch ofNames(String text, ColumnType type) {
    long bits = 0;
    boolean exact = true;
    for (String item : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      int index = indexOf(StoreConversion.trailing(item), type);
      exact &= index >= 0;
      bits |= index < 0 ? 0 : 1L << index;
    }
    return new MemberMatch(names(bits, type), exact);
  }

  private static String names(long bits, ColumnType type) {
    List<String> chosen = new ArrayList<>();
    for (int i = 0; i < type.members().size(); i++) {
      if (((bits >> i) & 1) != 0) {
        chosen.add(type.members().get(i));
      }
    }
    return SetValues.join(chosen);
  }

  private static int indexOf(String name, ColumnType type) {
    for (int i = 0; i < type.members().size(); i++) {
      if (CollationOrder.equal(type.collation(), type.members().get(i), name)) {
        return i;
      }
    }
    return -1;
  }
}
