package io.polarj.sql.metadata.statistics;

import io.polarj.engine.error.EngineException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Base64;
import org.jspecify.annotations.NullMarked;

/** The stored form of a bucket's bound: a letter for the class of the row's value, and its text. */
@NullMarked
public final class BoundText {
  private BoundText() {}

  public static String of(Object value) {
    return switch (value) {
      case Long number -> "L" + number;
      case BigDecimal number -> "N" + number;
      case Float number -> "F" + number;
      case Double number -> "D" + number;
      case LocalDate date -> "d" + date;
      case LocalDateTime time -> "t" + time;
      case Duration time -> "p" + time;
      case String text -> "s" + text;
      case byte[] bytes -> "b" + Base64.getEncoder().encodeToString(bytes);
      default -> throw new IllegalArgumentException("a histogram of " + value.getClass());
    };
  }

  public static Object value(String bound) {
    String text = bound.substring(1);
    return switch (bound.charAt(0)) {
      case 'L' -> Long.valueOf(text);
      case 'N' -> new BigDecimal(text);
      case 'F' -> Float.valueOf(text);
      case 'D' -> Double.valueOf(text);
      case 'd' -> LocalDate.parse(text);
      case 't' -> LocalDateTime.parse(text);
      case 'p' -> Duration.parse(text);
      case 's' -> text;
      case 'b' -> Base64.getDecoder().decode(text);
      default -> throw new EngineException.Corruption("unreadable bound of a histogram: " + bound);
    };
  }
}
