package io.polarj.sql.catalog.system;

import io.polarj.engine.api.Catalog;
import io.polarj.sql.metadata.variable.PersistedVariables;
import io.polarj.sql.metadata.variable.VariableScope;
import io.polarj.sql.session.ReportedVariables;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.variable.ReportedStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/** SHOW VARIABLES and SHOW STATUS as tables of performance_schema. */
final class VariableViews {
  private VariableViews() {}

  /** {@code sqlStatus} supplies the status variables that no session knows. */
  static List<VirtualTable> tables(Catalog catalog, Supplier<Map<String, Long>> sqlStatus) {
    return List.of(
        table("global_variables", session -> ReportedVariables.show(session, VariableScope.GLOBAL)),
        table(
            "session_variables", session -> ReportedVariables.show(session, VariableScope.SESSION)),
        table("persisted_variables", _ -> PersistedVariables.of(catalog.objects()).shown()),
        table(
            "global_status",
            session -> merged(ReportedStatus.show(session, true), sqlStatus.get())),
        table(
            "session_status",
            session -> merged(ReportedStatus.show(session, false), sqlStatus.get())));
  }

  private static Map<String, Object> merged(Map<String, Object> values, Map<String, Long> more) {
    values.putAll(more);
    return values;
  }

  private static VirtualTable table(String name, Function<Session, Map<String, ?>> values) {
    return VirtualTable.in("performance_schema", name)
        .rows(session ->
            values.apply(session).entrySet().stream()
                .map(entry ->
                    new Object[] {entry.getKey(), Objects.toString(entry.getValue(), null)}));
  }
}
