package io.polarj.server.migrate;

import com.google.common.base.Suppliers;
import io.polarj.sql.error.Deprecation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Creates the source's definitions in PolarJ, and reports each one that it refuses. The check that
 * precedes a migration is this real attempt, so it needs no list of supported features.
 */
final class SchemaCopy {
  static final String DEFAULT_SETTINGS =
      "SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO', time_zone = '+00:00', collation_connection = 'utf8mb4_0900_ai_ci'";

  private final Client target;
  private final Findings findings;

  /** PolarJ's name for the zone that the source calls SYSTEM. */
  private final Supplier<String> systemZone;

  SchemaCopy(Client source, Client target, Findings findings) {
    this.target = target;
    this.findings = findings;
    systemZone =
        Suppliers.memoize(() -> {
          ZoneSamples zone = ZoneSamples.of(source, "SYSTEM");
          return zone.equals(ZoneSamples.of(target, "SYSTEM")) ? "SYSTEM" : zone.nearestZone();
        });
  }

  /** Returns the definitions that were created. */
  List<Definition> create(List<Definition> definitions) {
    definitions.forEach(
        each -> each.obstacles().forEach(reason -> findings.problem(each + ": " + reason)));
    List<Definition> created = new ArrayList<>();
    Map<Definition, String> refused = new LinkedHashMap<>();
    List<Definition> pending =
        definitions.stream().filter(each -> each.obstacles().isEmpty()).toList();
    // A view can read views that follow it in the list.
    for (int before = -1; created.size() > before; ) {
      before = created.size();
      for (Definition definition : pending) {
        refused.remove(definition);
        refusal(definition)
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

  private Optional<String> refusal(Definition definition) {
    List<String> statements = new ArrayList<>();
    List<String> cleanup = new ArrayList<>(List.of(DEFAULT_SETTINGS));
    if (definition.databaseCollation() != null) {
      // Parameters and variables get the collation that the database has at this moment.
      String alter = "ALTER DATABASE " + Client.name(definition.database()) + " COLLATE ";
      for (String current :
          target.column(
              "SELECT default_collation_name FROM information_schema.schemata WHERE schema_name = "
                  + Client.quote(definition.database()))) {
        if (!current.equals(definition.databaseCollation())) {
          statements.add(alter + Client.quote(definition.databaseCollation()));
          cleanup.add(alter + Client.quote(current));
        }
      }
    }
    if (definition.kind() != Definition.Kind.DATABASE) {
      statements.add("USE " + Client.name(definition.database()));
    }
    definition
        .settings()
        .forEach((variable, value) ->
            statements.add(
                "SET "
                    + variable
                    + " = "
                    + Client.quote(value.equals("SYSTEM") ? systemZone.get() : value)));
    statements.add(definition.localSql());
    Optional<String> refusal =
        statements.stream().map(target::refusal).flatMap(Optional::stream).findFirst();
    if (refusal.isEmpty()) {
      target.query("SHOW WARNINGS").stream()
          .filter(row -> !Deprecation.hasCode(Integer.parseInt(row.get("Code"))))
          .forEach(row -> findings.warning(definition + ": " + row.get("Message")));
    }
    cleanup.forEach(target::execute);
    return refusal;
  }
}
