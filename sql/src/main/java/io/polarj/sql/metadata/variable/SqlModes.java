package io.polarj.sql.metadata.variable;

import io.polarj.sql.error.SqlError;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A value of {@code @@sql_mode}: a set of flags. */
public record SqlModes(long bits) {
  public static final SqlModes DEFAULT =
      of(
          SqlMode.ONLY_FULL_GROUP_BY,
          SqlMode.STRICT_TRANS_TABLES,
          SqlMode.NO_ZERO_IN_DATE,
          SqlMode.NO_ZERO_DATE,
          SqlMode.ERROR_FOR_DIVISION_BY_ZERO,
          SqlMode.NO_ENGINE_SUBSTITUTION);

  static final VariableType<SqlModes> TYPE = (variable, given, onClamp) -> parse(variable, given);

  /** Flags that would change results and are not implemented. SET refuses them. */
  private static final List<SqlMode> UNSUPPORTED = List.of(SqlMode.PAD_CHAR_TO_FULL_LENGTH);

  /** The given flags and those that they imply. */
  public static SqlModes of(SqlMode... flags) {
    long bits = 0;
    for (SqlMode flag : flags) {
      bits |= flag.mask;
      for (SqlMode implied : flag.implied()) {
        bits |= implied.mask;
      }
    }
    return new SqlModes(bits);
  }

  public boolean has(SqlMode flag) {
    return (bits & flag.mask) != 0;
  }

  public SqlModes with(SqlMode flag, boolean set) {
    return set ? new SqlModes(bits | of(flag).bits) : without(flag);
  }

  public SqlModes without(SqlMode flag) {
    return new SqlModes(bits & ~flag.mask);
  }

  public boolean strict() {
    return has(SqlMode.STRICT_TRANS_TABLES) || has(SqlMode.STRICT_ALL_TABLES);
  }

  private static SqlModes parse(String variable, Object given) {
    if (given instanceof Long bits && (bits & ~of(SqlMode.values()).bits) != 0) {
      throw VariableTypes.wrongValue(variable, bits);
    }
    String list =
        given instanceof Long bits
            ? new SqlModes(bits).toString()
            : VariableTypes.toText(variable, given);
    VariableType<SqlMode> flagType = VariableTypes.oneOf(List.of(SqlMode.values()));
    SqlModes modes =
        of(
            Stream.of(list.split(","))
                .filter(word -> !word.isBlank())
                .map(word -> flagType.parse(variable, word.strip(), () -> {}))
                .toArray(SqlMode[]::new));
    for (SqlMode flag : UNSUPPORTED) {
      if (modes.has(flag)) {
        throw SqlError.NOT_SUPPORTED_YET.with("sql_mode " + flag);
      }
    }
    return modes;
  }

  @Override
  public String toString() {
    return Stream.of(SqlMode.values())
        .filter(this::has)
        .map(SqlMode::name)
        .collect(Collectors.joining(","));
  }
}
