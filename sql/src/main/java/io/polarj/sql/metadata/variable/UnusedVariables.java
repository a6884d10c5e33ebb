package io.polarj.sql.metadata.variable;

import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.variable.SystemVariable.Support;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The variables of MySQL that the server never reads. The resource describes its own format. */
@NullMarked
final class UnusedVariables {
  private static final String RESOURCE = "unused-variables.txt";

  static final List<SystemVariable<?>> ALL = load();

  private UnusedVariables() {}

  private static List<SystemVariable<?>> load() {
    List<SystemVariable<?>> variables = new ArrayList<>();
    Support support = Support.READ_ONLY;
    for (String line : lines()) {
      if (line.startsWith("[")) {
        support = Support.valueOf(line.substring(1, line.length() - 1));
      } else {
        List<String> fields = Stream.of(line.split(" \\|(?= |$)", -1)).map(String::strip).toList();
        variables.add(declare(fields, support, type(fields.get(2), fields.get(3))));
      }
    }
    return List.copyOf(variables);
  }

  private static List<String> lines() {
    try (InputStream in = UnusedVariables.class.getResourceAsStream(RESOURCE)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .replace("\n  ", "")
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static VariableType<?> type(String declaration, String initial) {
    List<String> words = List.of(declaration.split(" "));
    return switch (words.getFirst()) {
      case "boolean" -> VariableTypes.BOOLEAN;
      case "integer" ->
          VariableTypes.integer(
              number(words, 1, 0), number(words, 2, Long.MAX_VALUE), number(words, 3, 1));
      case "decimal" -> VariableTypes.decimal(new BigDecimal(words.get(1)));
      case "choice" ->
          VariableTypes.oneOf(words.stream().skip(1).map(word -> word.replace("''", "")).toList());
      case "flags" -> new FlagSet(initial);
      case "locale" -> VariableTypes.LOCALE;
      case "engine" -> VariableTypes.ENGINE;
      case "text" -> initial.equals("NULL") ? VariableTypes.TEXT_OR_NULL : VariableTypes.TEXT;
      default -> throw new IllegalStateException(RESOURCE + " has the type " + declaration);
    };
  }

  private static long number(List<String> words, int index, long absent) {
    return index >= words.size() || words.get(index).equals("*")
        ? absent
        : Long.parseLong(words.get(index));
  }

  private static <T> SystemVariable<T> declare(
      List<String> fields, Support support, VariableType<T> type) {
    String name = fields.getFirst();
    T initial =
        type.parse(
            name,
            value(fields.get(3)),
            () -> {
              throw new IllegalStateException("the default of " + name + " is out of range");
            });
    SystemVariable<T> variable =
        new SystemVariable<>(name, VariableScope.valueOf(fields.get(1)), support, type, initial);
    List<String> traits = fields.size() > 4 ? List.of(fields.get(4).split(" ")) : List.of();
    variable = traits.contains("hint") ? variable.hintable() : variable;
    variable = variable.restrictedTo(privileges(traits));
    if (traits.contains("0.4-default")) {
      return variable.newValues();
    }
    return traits.contains("0.4") ? variable : variable.newName();
  }

  private static List<Privilege> privileges(List<String> traits) {
    List<Privilege> privileges = new ArrayList<>();
    if (traits.contains("admin")) {
      privileges.addAll(SystemVariable.ADMINISTRATORS);
    }
    if (traits.contains("applier")) {
      privileges.add(Privilege.REPLICATION_APPLIER);
    }
    if (traits.contains("file")) {
      privileges.add(Privilege.FILE);
    }
    return List.copyOf(privileges);
  }

  private static @Nullable Object value(String text) {
    if (text.equals("NULL")) {
      return null;
    }
    if (text.matches("-?\\d+")) {
      return Long.valueOf(text);
    }
    return text.matches("\\d+\\.\\d+") ? new BigDecimal(text) : text;
  }
}
