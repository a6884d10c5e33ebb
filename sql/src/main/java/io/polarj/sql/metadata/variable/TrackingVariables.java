package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.implemented;
import static io.polarj.sql.metadata.variable.VariableScope.BOTH;
import static io.polarj.sql.metadata.variable.VariableTypes.BOOLEAN;
import static io.polarj.sql.metadata.variable.VariableTypes.oneOf;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The system variables that choose which changes of a session its OK packets report. */
@NullMarked
public final class TrackingVariables {
  public enum Gtids {
    OFF,
    OWN_GTID,
    ALL_GTIDS
  }

  public enum TransactionInfo {
    OFF,
    STATE,
    CHARACTERISTICS
  }

  /** In the list of tracked variables, stands for all of them. */
  public static final String EVERY_VARIABLE = "*";

  public static final SystemVariable<Boolean> SCHEMA =
      implemented("session_track_schema", BOTH, BOOLEAN, true);
  public static final SystemVariable<String> SYSTEM_VARIABLES =
      implemented(
              "session_track_system_variables",
              BOTH,
              VariableTypes.TEXT_OR_NULL,
              "time_zone,autocommit,character_set_client,character_set_results,"
                  + "character_set_connection,polarj_commit_position")
          .newValues(Objects::isNull);
  public static final SystemVariable<Boolean> STATE_CHANGE =
      implemented("session_track_state_change", BOTH, BOOLEAN, false).newValues();
  public static final SystemVariable<Gtids> GTIDS =
      implemented("session_track_gtids", BOTH, oneOf(List.of(Gtids.values())), Gtids.OFF).newName();
  public static final SystemVariable<TransactionInfo> TRANSACTION_INFO =
      implemented(
              "session_track_transaction_info",
              BOTH,
              oneOf(List.of(TransactionInfo.values())),
              TransactionInfo.OFF)
          .newValues();

  static final List<SystemVariable<?>> ALL =
      List.of(SCHEMA, SYSTEM_VARIABLES, STATE_CHANGE, GTIDS, TRANSACTION_INFO);

  private TrackingVariables() {}

  /** The items of a value of {@link #SYSTEM_VARIABLES}. As in MySQL, some may be unknown names. */
  public static List<String> names(@Nullable String list) {
    return Stream.of(Objects.requireNonNullElse(list, "").split(","))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .toList();
  }
}
