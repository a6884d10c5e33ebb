package io.polarj.sql.metadata.variable;

import io.polarj.sql.error.Deprecation;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The system variables, and the values of variables, that MySQL 8.4 has deprecated. */
@NullMarked
public final class DeprecatedVariables {
  /** Besides these, each name with "slave" or "master" has a replacement. */
  private static final Set<String> WITHOUT_REPLACEMENT =
      Set.of(
          """
          binlog_format binlog_max_flush_queue_time delayed_insert_limit delayed_insert_timeout
          delayed_queue_size have_profiling have_query_cache log_bin_trust_function_creators
          log_statements_unsafe_for_binlog max_delayed_threads max_insert_delayed_threads
          max_length_for_sort_data profiling profiling_history_size query_prealloc_size
          replica_parallel_type ssl_fips_mode sync_relay_log_info terminology_use_previous
          transaction_prealloc_size\
          """
              .split("\\s+"));

  private DeprecatedVariables() {}

  /** Reports a variable that is read or set. {@code written} may begin with a scope. */
  public static void checkName(String written, Deprecation.Sink warn) {
    String name = written.substring(written.indexOf('.') + 1).toLowerCase(Locale.ROOT);
    String replacement = name.replace("slave", "replica").replace("master", "source");
    if (WITHOUT_REPLACEMENT.contains(name)) {
      warn.accept(Deprecation.VARIABLE, "@@" + name, "");
    } else if (!replacement.equals(name) && VariableCatalog.find(replacement).isPresent()) {
      warn.accept(Deprecation.VARIABLE, "@@" + name, " Please use " + replacement + " instead.");
    }
  }

  /** Reports an assignment. */
  public static void checkAssignment(
      SystemVariable<?> variable, @Nullable Object value, Deprecation.Sink warn) {
    checkName(variable.name(), warn);
    if (value instanceof SqlModes modes && isPartlyStrict(modes)) {
      warn.accept(Deprecation.MODES_WITHOUT_STRICT);
    } else if (variable == Variables.EXPLICIT_DEFAULTS_FOR_TIMESTAMP
        && Boolean.FALSE.equals(value)) {
      warn.accept(Deprecation.VARIABLE, variable.name(), "");
    } else if (variable == Variables.RESTRICT_FK_ON_NON_STANDARD_KEY) {
      if (Boolean.FALSE.equals(value)) {
        warn.accept(Deprecation.NON_STANDARD_KEYS);
      } else {
        warn.accept(Deprecation.WITHOUT_REPLACEMENT, "'" + variable + "'");
      }
    }
  }

  private static boolean isPartlyStrict(SqlModes modes) {
    long companions =
        Stream.of(SqlMode.NO_ZERO_DATE, SqlMode.NO_ZERO_IN_DATE, SqlMode.ERROR_FOR_DIVISION_BY_ZERO)
            .filter(modes::has)
            .count();
    return companions != (modes.strict() ? 3 : 0);
  }
}
