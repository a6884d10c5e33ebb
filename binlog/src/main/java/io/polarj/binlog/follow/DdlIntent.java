package io.polarj.binlog.follow;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.ObjectKey;
import io.polarj.sql.metadata.account.AccountCatalog;
import io.polarj.sql.metadata.program.TableTriggers;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Decides after a crash whether a DDL statement has committed. DDL cannot share a transaction with
 * the position, so the applier first stores an intent: a hash of the statement, and one of the
 * catalog objects that it names. DDL is atomic, so it has committed if the second hash has changed.
 * If not, the statement has either not committed or changed nothing, and can run again.
 */
final class DdlIntent {
  private DdlIntent() {}

  static String of(LoggedStatement statement, Catalog catalog) {
    return hash(statement.sql()) + " " + hash(state(statement, catalog));
  }

  static boolean isDone(String stored, String current) {
    return !stored.equals(current) && stored.startsWith(current.substring(0, current.indexOf(' ')));
  }

  /** Every word counts as a possible name, so that no kind of statement needs a rule of its own. */
  private static String state(LoggedStatement statement, Catalog catalog) {
    Set<String> names = new TreeSet<>();
    statement
        .tokens()
        .forEach(token -> names.add(token.value() instanceof String text ? text : token.text()));
    Set<String> schemas = new TreeSet<>();
    if (statement.changesAccounts()) {
      StringBuilder accounts = new StringBuilder();
      new AccountCatalog(catalog.objects())
          .all().stream()
              .filter(account -> names.contains(account.name().user()))
              .forEach(account ->
                  accounts.append(
                      catalog
                          .objects()
                          .definition(
                              new ObjectKey(ObjectKey.Kind.ACCOUNT, "", account.name().key()))));
      return accounts.toString();
    }
    statement.targets().forEach(target -> schemas.add(target.schema()));
    StringBuilder state = new StringBuilder();
    schemas.stream()
        .filter(catalog::schemaExists)
        .forEach(schema -> describe(catalog, schema, names, state));
    return state.toString();
  }

  private static void describe(
      Catalog catalog, String schema, Set<String> names, StringBuilder state) {
    state.append(schema).append(catalog.collation(schema));
    Set<String> anyCase = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    anyCase.addAll(names);
    for (String name : names) {
      Stream.of(catalog.table(schema, name), TableTriggers.owner(catalog, schema, name))
          .filter(Objects::nonNull)
          .forEach(table ->
              state
                  .append(' ')
                  .append(name)
                  .append(table.id())
                  .append('.')
                  .append(table.version()));
    }
    for (ObjectKey.Kind kind : ObjectKey.Kind.values()) {
      catalog
          .objects()
          .from(
              new ObjectKey(kind, schema, ""),
              key -> key.kind() == kind && key.schema().equals(schema))
          .forEach((key, definition) ->
              state.append(anyCase.contains(key.name()) ? key + definition : ""));
    }
  }

  private static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
