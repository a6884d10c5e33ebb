package io.polarj.binlog.follow;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.polarj.binlog.follow.LoggedStatement.Name;
import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.ReplicationError;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Spells the databases and tables in DDL as a source with lower_case_table_names = 1 stores them.
 * Columns, indexes and stored programs keep their case there.
 */
final class NameCase {
  private NameCase() {}

  static LoggedStatement lowered(LoggedStatement statement) {
    Set<Integer> names = new HashSet<>();
    boolean program =
        Set.of("TRIGGER", "PROCEDURE", "FUNCTION", "EVENT").contains(statement.object());
    for (Name target : statement.targets()) {
      if (!program) {
        add(target, names);
      } else if (target.from() < target.to()) {
        names.add(target.from());
      }
    }
    for (int i = 1; i < statement.tokens().size(); i++) {
      if (statement.isIdentifier(i) && precedesTable(statement, i - 1)) {
        add(statement.name(i), names);
      }
    }
    if (program || statement.object().equals("VIEW")) {
      addNamesInBody(statement, names);
    }
    SortedMap<Integer, String> replaced = new TreeMap<>();
    names.forEach(i -> replaced.put(i, lower(statement.text(i, i))));
    return statement.rewritten(lower(statement.schema()), statement.textWith(replaced));
  }

  /** With lower_case_table_names = 2, IF EXISTS would hide that a name has another case here. */
  static void requireStoredCase(LoggedStatement statement, Catalog catalog) {
    for (Name target : statement.targets()) {
      ObjectName name = statement.objectName(target);
      if (!catalog.schemaExists(name.schema())) {
        requireNoOtherCase(name.schema(), catalog.schemas().stream());
      } else if (statement.object().equals("TABLE")
          && catalog.table(name.schema(), name.table()) == null) {
        requireNoOtherCase(
            name.table(), catalog.tables(name.schema()).stream().map(TableDef::name));
      }
    }
  }

  private static void requireNoOtherCase(String name, Stream<String> stored) {
    if (stored.anyMatch(name::equalsIgnoreCase)) {
      throw ReplicationError.REPLICA_FATAL_ERROR.with(
          "the name " + name + " is stored in another letter case here");
    }
  }

  private static boolean precedesTable(LoggedStatement statement, int at) {
    return switch (statement.word(at)) {
      case "REFERENCES", "TABLE" -> true;
      case "EXISTS" -> at > statement.targets().getFirst().to();
      case "LIKE" -> at <= statement.targets().getFirst().to() + 2;
      case "ON" -> Set.of("BEFORE", "AFTER").contains(statement.word(at - 2));
      default -> false;
    };
  }

  /** An alias keeps its case, unless it has two spellings or is also the name of a table. */
  private static void addNamesInBody(LoggedStatement statement, Set<Integer> names) {

    TableMentions mentions = new TableMentions(statement);
    Set<Integer> aliases = new HashSet<>(mentions.derivedAliases());
    for (TableMentions.Mention mention : mentions.all()) {
      add(mention.name(), names);
      aliases.add(mention.aliasAt());
    }
    for (int i = 0; i < statement.tokens().size(); i++) {
      if (!statement.isIdentifier(i)) {
        continue;
      }
      boolean qualifier = statement.isSymbol(i + 1, ".");
      if (qualifier
          && (statement.isSymbol(i + 3, "(")
              || statement.isSymbol(i + 3, ".")
              || statement.word(i - 1).equals("CALL"))) {
        names.add(i);
      } else if (qualifier
          ? !Set.of("NEW", "OLD").contains(statement.word(i))
          : namesSubquery(statement, i)) {
        aliases.add(i);
      }
    }
    SetMultimap<String, String> spellings = HashMultimap.create();
    names.stream()
        .map(i -> lower(statement.token(i).text()))
        .forEach(name -> spellings.put(name, name));
    aliases.stream()
        .map(i -> statement.token(i).text())
        .forEach(name -> spellings.put(lower(name), name));
    aliases.stream()
        .filter(i -> spellings.get(lower(statement.token(i).text())).size() > 1)
        .forEach(names::add);
  }

  /** Whether the token can name a common table expression . */
  private static boolean namesSubquery(LoggedStatement statement, int at) {
    int as = statement.isSymbol(at + 1, "(") ? statement.next(at + 1) : at + 1;
    return statement.word(as).equals("AS") && statement.isSymbol(as + 1, "(");
  }

  private static void add(Name name, Set<Integer> names) {
    names.add(name.from());
    names.add(name.to());
  }

  private static String lower(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
