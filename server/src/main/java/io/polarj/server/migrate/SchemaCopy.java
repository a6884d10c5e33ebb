package io.polarj.server.migrate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the source's definitions in PolarJ, and reports each one that it refuses. The check that
 * precedes a migration is this real attempt, so it needs no list of supported features.
 */
final class SchemaCopy {
  private static final String DEFAULT_SETTINGS =
      "SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO', time_zone = '+00:00', collation_connection = 'utf8mb4_0900_ai_ci'";

  private SchemaCopy() {}

  /** Returns the definitions that were created. */
  static List<Definition> create(Client target, List<Definition> definitions, Findings findings) {
    List<Definition> created = new ArrayList<>();
    Map<Definition, String> refused = new LinkedHashMap<>();
    List<Definition> pending = definitions;
    // A view can read views that follow it in the list.
    for (int before = -1; created.size() > before; ) {
      before = created.size();
      for (Definition definition : pending) {
        refused.remove(definition);
        refusal(target, definition)
            .ifPresentOrElse(
                reason -> refused.put(definition, reason), () -> created.add(definition));
      }
      pending =
          refused.keySet().stream().filter(each -> each.kind() == Definition.Kind.VIEW).toList();
    }
    refused.forEach((definition, reason) -> findings.problem(definition + ": " + reason));
    created.stream()
        .filter(Definition::losesEncryption)
        .forEach(each ->
            findings.warning(each + ": ENCRYPTION is removed; encrypt PolarJ's disks instead"));
    return created;
  }

  private static Optional<String> refusal(Client target, Definition definition) {
    if (definition.sql() == null) {
      return Optional.of("the source's account may not read its definition");
    }
    List<String> statements = new ArrayList<>();
    if (definition.kind() != Definition.Kind.DATABASE) {
      statements.add("USE " + Client.name(definition.database()));
    }
    if (!definition.settings().isEmpty()) {
      statements.add("SET " + String.join(", ", definition.settings()));
    }
    statements.add(definition.localSql());
    Optional<String> refusal =
        statements.stream().map(target::refusal).flatMap(Optional::stream).findFirst();
    target.execute(DEFAULT_SETTINGS);
    return refusal;
  }

  /** Lets PolarJ try one value of each kind of date that the calendar lacks. Scans the source. */
  static void checkDates(Client source, Client target, SourceTable table, Findings findings) {
    for (SourceTable.Column column : table.columns()) {
      if (!column.isDate()) {
        continue;
      }
      String query =
          ("SELECT CONCAT(MIN(%1$s)) FROM %2$s WHERE MONTH(%1$s) = 0 OR DAYOFMONTH(%1$s) = 0 OR DAYOFMONTH(%1$s) > DAYOFMONTH(LAST_DAY(%1$s))"
                  + " GROUP BY YEAR(%1$s) = 0, MONTH(%1$s) = 0, DAYOFMONTH(%1$s) = 0")
              .formatted(Client.name(column.name()), table.qualifiedName());
      for (String value : source.column(query)) {
        target.execute("SET sql_mode = 'STRICT_ALL_TABLES'");
        target.execute(
            "CREATE TEMPORARY TABLE "
                + Client.name(table.database())
                + ".`date check` (d DATETIME(6))");
        target
            .refusal(
                "INSERT INTO "
                    + Client.name(table.database())
                    + ".`date check` VALUES ("
                    + Client.quote(value)
                    + ")")
            .ifPresent(_ ->
                findings.problem(
                    "table %s: PolarJ cannot store the date %s of column %s; correct such values"
                        .formatted(table, value, column.name())));
        target.execute("DROP TEMPORARY TABLE " + Client.name(table.database()) + ".`date check`");
        target.execute(DEFAULT_SETTINGS);
      }
    }
  }
}
