package io.polarj.sql.exec;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Repeats SQL text, with its number in place of {@code #} and the previous one for {@code ^}. */
@NullMarked
final class Templates {
  private Templates() {}

  static String each(int count, String item, String separator) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> numbered(item, i))
        .collect(Collectors.joining(separator));
  }

  /** Each level takes the place of the {@code @} in the previous one. */
  static String nest(int depth, String level, String innermost) {
    String query = innermost;
    for (int i = depth; i > 0; i--) {
      query = numbered(level, i).replace("@", query);
    }
    return query;
  }

  static String numbered(String item, int number) {
    return item.replace("#", "" + number).replace("^", "" + (number - 1));
  }
}
