package io.polarj.server.container;

import io.polarj.platform.disk.ByteSize;
import io.polarj.server.config.ConfigurationException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * One option in the syntax of mysqld. Messages omit the value, which may be a password.
 *
 * @param spelling the option as it was written, without its value
 * @param name without prefixes; with underscores, unless it has a dot like most settings
 * @param loose whether the server starts even if it cannot apply the option
 */
@NullMarked
record MysqldOption(String spelling, String name, String value, boolean loose) {
  private static final Pattern OPTION = Pattern.compile("(?s)(--(loose[-_])?([\\w.-]+))(?:=(.*))?");
  private static final Pattern SWITCH = Pattern.compile("(skip|disable|enable)[-_](.+)");

  /**
   * Returns the last occurrence of each option, ordered by name. {@code known} is needed because
   * some names begin like a prefix, as {@code skip_name_resolve} does.
   */
  static Collection<MysqldOption> parse(List<String> arguments, Predicate<String> known) {
    Map<String, MysqldOption> options = new TreeMap<>();
    List<String> rest = new ArrayList<>(arguments);
    while (!rest.isEmpty()) {
      String argument = rest.removeFirst();
      Matcher option = OPTION.matcher(argument);
      if (!option.matches()) {
        throw new ConfigurationException("'" + argument + "' must have the form --NAME=VALUE");
      }
      String value = option.group(4);
      if (value == null) {
        value = rest.isEmpty() || rest.getFirst().startsWith("--") ? "ON" : rest.removeFirst();
      }
      String name = option.group(3).contains(".") ? option.group(3) : underscored(option.group(3));
      MysqldOption whole = new MysqldOption(option.group(1), name, value, option.group(2) != null);
      MysqldOption parsed = known.test(name) ? whole : whole.withoutSwitch();
      options.put(parsed.name, parsed);
    }
    return options.values();
  }

  private static String underscored(String name) {
    return name.replace('-', '_').toLowerCase(Locale.ROOT);
  }

  /** As in mysqld, {@code --skip-x=0} is a double negation. */
  private MysqldOption withoutSwitch() {
    Matcher prefixed = SWITCH.matcher(name);
    if (!prefixed.matches()) {
      return this;
    }
    if (!has("ON") && !has("OFF")) {
      throw new ConfigurationException(spelling + " takes no value; remove it");
    }
    return as(prefixed.group(2), prefixed.group(1).equals("enable") == has("ON") ? "ON" : "OFF");
  }

  /** The same argument, expressed as another option. */
  MysqldOption as(String otherName, String otherValue) {
    return new MysqldOption(spelling, otherName, otherValue, loose);
  }

  /** Whether the value is any spelling of {@code other}, such as 1 for ON or 16K for 16384. */
  boolean has(String other) {
    return normalized(value).equals(normalized(other));
  }

  private static List<String> normalized(String text) {
    return Stream.of(text.toUpperCase(Locale.ROOT).split(",", -1))
        .map(item ->
            switch (item) {
              case "ON", "TRUE" -> "1";
              case "OFF", "FALSE" -> "0";
              default ->
                  typed(item) instanceof BigDecimal number
                      ? number.stripTrailingZeros().toPlainString()
                      : item;
            })
        .sorted()
        .toList();
  }

  /** The value for SET: a number if it is one, and otherwise the text. */
  Object sqlValue() {
    return typed(value);
  }

  private static Object typed(String text) {
    if (text.matches("(?i)\\d{1,15}K|\\d{1,12}M|\\d{1,9}G|\\d{1,6}T")) {
      return BigDecimal.valueOf(ByteSize.parse(text));
    }
    return text.matches("-?\\d+(\\.\\d+)?") ? new BigDecimal(text) : text;
  }

  void warn(String problem, Consumer<String> out) {
    out.accept("warning: " + spelling + " " + problem);
  }

  /** Stops the start, or only warns if the option is loose. */
  void refuse(String reason, Consumer<String> out) {
    if (!loose) {
      throw new ConfigurationException(
          "cannot apply %s: %s; correct or remove it".formatted(spelling, reason));
    }
    warn("is ignored: " + reason, out);
  }
}
