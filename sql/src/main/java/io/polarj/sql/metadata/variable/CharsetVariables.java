package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.defaultOnly;
import static io.polarj.sql.metadata.variable.SystemVariable.implemented;
import static io.polarj.sql.metadata.variable.SystemVariable.readOnly;
import static io.polarj.sql.metadata.variable.VariableScope.BOTH;
import static io.polarj.sql.metadata.variable.VariableScope.GLOBAL;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.type.Collations;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** The {@code character_set_*} and {@code collation_*} variables. */
public final class CharsetVariables {
  static final List<SystemVariable<?>> ALL = new ArrayList<>();

  private static final VariableType<Collation> COLLATION =
      new Named<>(CharsetVariables::parseCollation, Collation::sqlName);
  private static final VariableType<CharacterSet> CHARSET =
      new Named<>(CharsetVariables::parseCharset, CharacterSet::sqlName);
  private static final VariableType<CharacterSet> CLIENT_CHARSET =
      new Named<>(CharsetVariables::parseClientCharset, CharacterSet::sqlName);
  private static final VariableType<CharacterSet> CHARSET_OR_NULL =
      new Named<>(
          (name, given) -> given == null ? null : parseCharset(name, given), CharacterSet::sqlName);

  /** The encoding of statements and parameters. */
  public static final SystemVariable<CharacterSet> CHARACTER_SET_CLIENT =
      declare(
          implemented("character_set_client", BOTH, CLIENT_CHARSET, CharacterSet.UTF8MB4)
              .newValues(CharsetVariables::isNew)
              .inPlanKey());

  /** The encoding of results. With null or binary, each column is sent in its own. */
  public static final SystemVariable<CharacterSet> CHARACTER_SET_RESULTS =
      declare(
          implemented("character_set_results", BOTH, CHARSET_OR_NULL, CharacterSet.UTF8MB4)
              .newValues(CharsetVariables::isNew));

  /** The collation of literals. */
  public static final SystemVariable<Collation> COLLATION_CONNECTION =
      declare(
          collation("collation_connection", () -> CharsetVariables.CHARACTER_SET_CONNECTION)
              .inPlanKey());

  public static final SystemVariable<CharacterSet> CHARACTER_SET_CONNECTION =
      declare(charset("character_set_connection", COLLATION_CONNECTION));

  /** The collation of the current database. */
  public static final SystemVariable<Collation> COLLATION_DATABASE =
      declare(collation("collation_database", () -> CharsetVariables.CHARACTER_SET_DATABASE));

  public static final SystemVariable<CharacterSet> CHARACTER_SET_DATABASE =
      declare(charset("character_set_database", COLLATION_DATABASE));

  /** The default collation of a new database. */
  public static final SystemVariable<Collation> COLLATION_SERVER =
      declare(collation("collation_server", () -> CharsetVariables.CHARACTER_SET_SERVER));

  public static final SystemVariable<CharacterSet> CHARACTER_SET_SERVER =
      declare(charset("character_set_server", COLLATION_SERVER));

  static {
    declare(readOnly("character_set_system", GLOBAL, CHARSET, Collations.SYSTEM.characterSet()));
    declare(defaultOnly("character_set_filesystem", BOTH, CHARSET, CharacterSet.BINARY));
    declare(defaultOnly("default_collation_for_utf8mb4", BOTH, COLLATION, Collation.DEFAULT));
  }

  private CharsetVariables() {}

  private record Named<T>(BiFunction<String, Object, T> parser, Function<T, String> name)
      implements VariableType<T> {
    @Override
    public T parse(String variable, Object given, Runnable onClamp) {
      return parser.apply(variable, given);
    }

    @Override
    public Object toSql(T value) {
      return value == null ? null : name.apply(value);
    }
  }

  private static SystemVariable<Collation> collation(
      String name, Supplier<SystemVariable<CharacterSet>> charset) {
    return implemented(name, BOTH, COLLATION, Collation.DEFAULT)
        .newValues(value -> isNew(value.characterSet()))
        .alsoSets((values, value) -> values.with(charset.get(), value.characterSet()));
  }

  private static SystemVariable<CharacterSet> charset(
      String name, SystemVariable<Collation> collation) {
    return implemented(name, BOTH, CHARSET, CharacterSet.UTF8MB4)
        .newValues(CharsetVariables::isNew)
        .alsoSets((values, value) -> values.with(collation, value.defaultCollation()));
  }

  /** Whether release 0.4 lacks the character set. */
  public static boolean isNew(CharacterSet charset) {
    return charset == CharacterSet.DEC8;
  }

  private static Collation parseCollation(String variable, Object given) {
    Collation numbered = given instanceof Long id ? Collations.byId(id) : null;
    return numbered != null ? numbered : Collations.byName(name(variable, given));
  }

  private static CharacterSet parseCharset(String variable, Object given) {
    Collation numbered = given instanceof Long id ? Collations.byId(id) : null;
    return (numbered != null ? numbered : Collations.ofCharset(name(variable, given)))
        .characterSet();
  }

  private static CharacterSet parseClientCharset(String variable, Object given) {
    CharacterSet charset = parseCharset(variable, given);
    if (charset.minBytes() > 1) {
      throw SqlError.WRONG_VALUE_FOR_VAR.with(variable, charset.sqlName());
    }
    return charset;
  }

  private static String name(String variable, Object given) {
    return switch (given) {
      case null -> throw SqlError.WRONG_VALUE_FOR_VAR.with(variable, "NULL");
      case byte[] bytes -> new String(bytes, StandardCharsets.UTF_8);
      default -> given.toString();
    };
  }

  private static <T> SystemVariable<T> declare(SystemVariable<T> variable) {
    ALL.add(variable);
    return variable;
  }
}
