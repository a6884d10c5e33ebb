package io.polarj.sql.catalog.text;

import io.polarj.engine.api.Reference;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.session.Session;
import java.util.List;
import java.util.stream.Collectors;

/** Formats foreign keys for SHOW CREATE TABLE and for error messages. Drivers parse both. */
public final class ForeignKeyText {
  private ForeignKeyText() {}

  /** The clause in the CREATE TABLE statement of a child in {@code schema}. */
  static String definition(ForeignKey key, String schema) {
    String qualifier =
        key.parentSchema().equals(schema) ? "" : Identifiers.quote(key.parentSchema()) + ".";
    return "CONSTRAINT %s FOREIGN KEY %s REFERENCES %s %s"
            .formatted(
                Identifiers.quote(key.name()),
                list(key.columns()),
                qualifier + Identifiers.quote(key.parentTable()),
                list(key.parentColumns()))
        + action("DELETE", key.onDelete())
        + action("UPDATE", key.onUpdate());
  }

  /** The child table and the clause, as errors 1451 and 1452 report them. */
  public static String describe(Reference reference, Session session) {
    String schema = reference.child().schema();
    return NameQuoting.of(session)
        .requote(
            "%s.%s, %s"
                .formatted(
                    Identifiers.quote(schema),
                    Identifiers.quote(reference.child().name()),
                    definition(reference.key(), schema)));
  }

  private static String action(String event, ForeignKey.Action action) {
    return action == ForeignKey.Action.NO_ACTION ? "" : " ON " + event + " " + action.sql();
  }

  private static String list(List<String> names) {
    return names.stream().map(Identifiers::quote).collect(Collectors.joining(", ", "(", ")"));
  }
}
