package io.polarj.server.config;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The ports from {@code first} to {@code last}, inclusive. */
@NullMarked
public record PortRange(int first, int last) {
  public static final int MAX_PORT = 65_535;

  static final ValueType<Optional<PortRange>> OR_EMPTY =
      new ValueType<>(
          "FIRST-LAST, such as 4000-4999",
          text -> text.isEmpty() ? Optional.empty() : Optional.of(parse(text)),
          _ -> false);

  private static PortRange parse(String text) {
    String[] ends = text.split("-", 2);
    PortRange range =
        new PortRange(
            Integer.parseInt(ends[0].strip()), Integer.parseInt(ends[ends.length - 1].strip()));
    if (range.first < 1 || range.last <= range.first || range.last > MAX_PORT) {
      throw new IllegalArgumentException(text);
    }
    return range;
  }

  public boolean contains(int port) {
    return port >= first && port <= last;
  }

  @Override
  public String toString() {
    return first + "-" + last;
  }
}
