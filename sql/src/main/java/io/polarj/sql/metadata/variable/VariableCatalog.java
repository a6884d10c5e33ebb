package io.polarj.sql.metadata.variable;

import io.polarj.sql.error.SqlError;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds system variables by name. Immutable. */
public final class VariableCatalog {
  private static final Map<String, String> ALIASES =
      Map.of(
          "tx_isolation",
          "transaction_isolation",
          "tx_read_only",
          "transaction_read_only",
          "identity",
          "last_insert_id");
  private static final Map<String, SystemVariable<?>> BY_NAME =
      Stream.of(
              Variables.ALL,
              BinlogVariables.ALL,
              CacheVariables.ALL,
              CharsetVariables.ALL,
              QueryVariables.ALL,
              LoginVariables.ALL,
              MemoryVariables.ALL,
              ReplicationVariables.ALL,
              RetentionVariables.ALL,
              SlowLogVariables.ALL,
              TableVariables.ALL,
              TrackingVariables.ALL,
              ServerFacts.ALL,
              CompatibilityVariables.FACTS,
              UnusedVariables.ALL)
          .flatMap(List::stream)
          .collect(
              Collectors.toUnmodifiableMap(
                  SystemVariable::name, variable -> variable, (declared, _) -> declared));

  private VariableCatalog() {}

  /** Returns the variable with this name in any case, or throws error 1193. */
  public static SystemVariable<?> require(String name) {
    return find(name).orElseThrow(() -> SqlError.UNKNOWN_SYSTEM_VARIABLE.with(name));
  }

  public static Optional<SystemVariable<?>> find(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return Optional.ofNullable(BY_NAME.get(ALIASES.getOrDefault(lower, lower)));
  }

  public static Collection<SystemVariable<?>> all() {
    return BY_NAME.values();
  }
}
