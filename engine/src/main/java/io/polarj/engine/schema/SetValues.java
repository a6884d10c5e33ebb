package io.polarj.engine.schema;

import java.util.List;

/**
 * The form of a SET value in a row: its members, joined by commas. Unlike the text that MySQL
 * shows, it reveals whether the value includes the member {@code ''}.
 */
public final class SetValues {
  private SetValues() {}

  public static String join(List<String> members) {
    String joined = String.join(",", members);
    return joined.isEmpty() && !members.isEmpty() ? "," : joined;
  }

  /** Whether {@link #text} changes some values of the type. */
  public static boolean hasEmptyMember(ColumnType type) {
    return type.kind() == TypeKind.SET && type.members().contains("");
  }

  /** The value as MySQL shows it. */
  public static String text(String value) {
    return value.startsWith(",") ? value.substring(1) : value;
  }
}
