package io.polarj.sql.metadata.variable;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A value of {@code @@block_encryption_mode}. */
@NullMarked
public record AesMode(int keyBits, Chaining chaining) {
  /** The modes of operation. */
  public enum Chaining {
    ECB,
    CBC,
    CFB1,
    CFB8,
    CFB128,
    OFB
  }

  /** In the order of MySQL's numbers. The first is the default. */
  static final List<AesMode> ALL =
      Stream.of(Chaining.values())
          .flatMap(
              chaining -> IntStream.of(128, 192, 256).mapToObj(bits -> new AesMode(bits, chaining)))
          .toList();

  @Override
  public String toString() {
    return "aes-" + keyBits + "-" + chaining.name().toLowerCase(Locale.ROOT);
  }
}
