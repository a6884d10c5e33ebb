package io.polarj.sql.metadata.variable;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The type of variables like optimizer_switch, whose value is {@code name=on,name=off}. SET changes
 * only the flags that it names, and the item {@code default} resets the others.
 */
@NullMarked
record FlagSet(String initial) implements VariableType<String> {
  private static final String DEFAULT = "default";

  /** Release 0.4 accepted any text, so unknown items can come from its sessions and its catalog. */
  @Override
  public String parse(String variable, Object given, Runnable onClamp) {
    Map<String, String> flags = flags(initial);
    for (String item :
        VariableTypes.toText(variable, given).toLowerCase(Locale.ROOT).split(",", -1)) {
      String[] parts = item.split("=", 2);
      if (parts.length == 2 && List.of("on", "off").contains(parts[1])) {
        flags.replace(parts[0], parts[1]);
      }
    }
    return text(flags);
  }

  @Override
  public String resolve(String variable, Object given, String current, String defaults) {
    Map<String, String> defaultFlags = flags(defaults);
    if (given instanceof Long bits) {
      List<String> names = List.copyOf(defaultFlags.keySet());
      if (bits >>> (names.size() + 1) != 0) { // MySQL has a last bit for "default".
        throw VariableTypes.wrongValue(variable, bits);
      }
      return IntStream.range(0, names.size())
          .mapToObj(i -> names.get(i) + ((bits >> i & 1) == 0 ? "=off" : "=on"))
          .collect(Collectors.joining(","));
    }
    Map<String, String> changes = changes(variable, VariableTypes.toText(variable, given));
    Map<String, String> flags = flags(changes.remove(DEFAULT) == null ? current : defaults);
    changes.forEach(
        (name, state) -> flags.put(name, state.equals(DEFAULT) ? defaultFlags.get(name) : state));
    return text(flags);
  }

  private static String text(Map<String, String> flags) {
    return flags.entrySet().stream()
        .map(flag -> flag.getKey() + "=" + flag.getValue())
        .collect(Collectors.joining(","));
  }

  private Map<String, String> changes(String variable, String text) {
    Map<String, String> known = flags(initial);
    Map<String, String> changes = new HashMap<>();
    for (String item : text.isEmpty() ? List.<String>of() : List.of(text.split(",", -1))) {
      String[] parts = item.toLowerCase(Locale.ROOT).split("=", 2);
      boolean valid =
          parts.length == 1
              ? parts[0].equals(DEFAULT)
              : known.containsKey(parts[0]) && List.of("on", "off", DEFAULT).contains(parts[1]);
      if (!valid || changes.put(parts[0], parts[parts.length - 1]) != null) {
        throw VariableTypes.wrongValue(variable, item);
      }
    }
    return changes;
  }

  private static Map<String, String> flags(String value) {
    Map<String, String> flags = new LinkedHashMap<>();
    Stream.of(value.split(","))
        .map(item -> item.split("=", 2))
        .forEach(parts -> flags.put(parts[0], parts[1]));
    return flags;
  }
}
