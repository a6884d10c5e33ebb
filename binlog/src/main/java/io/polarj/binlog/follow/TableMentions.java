package io.polarj.binlog.follow;

import io.polarj.binlog.follow.LoggedStatement.Name;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Finds the tables in the queries and DML of a statement or a stored program, and those of them
 * that are written. It needs no grammar, and so reads any dialect. Immutable once constructed.
 */
final class TableMentions {
  /** {@code aliasAt} is the token by which the statement refers to the table. */
  record Mention(Name name, int aliasAt) {}

  /** The table is written if it has the {@code column}, or in any case if that is null. */
  record Write(Name table, String column) {}

  private static final Set<String> MODIFIERS =
      Set.of("LOW_PRIORITY", "HIGH_PRIORITY", "DELAYED", "QUICK", "IGNORE", "INTO", "TABLE");
  private static final Set<String> JOINS = Set.of("JOIN", "STRAIGHT_JOIN");
  private static final Set<String> QUERIES = Set.of("SELECT", "WITH", "VALUES", "TABLE");
  private static final Set<String> CLAUSES =
      Set.of(
          "SET",
          "FROM",
          "WHERE",
          "GROUP",
          "HAVING",
          "WINDOW",
          "ORDER",
          "LIMIT",
          "UNION",
          "EXCEPT",
          "INTERSECT",
          "INTO",
          "UPDATE",
          "RETURNING");

  private final LoggedStatement statement;
  private final List<Mention> all = new ArrayList<>();
  private final List<Write> writes = new ArrayList<>();
  private final List<Integer> derivedAliases = new ArrayList<>();

  TableMentions(LoggedStatement statement) {
    this.statement = statement;
    for (int i = 0; i < statement.tokens().size(); i++) {
      // These words precede the event of a trigger or a foreign key, or a clause of another verb.
      if (!Set.of("ON", "BEFORE", "AFTER", "KEY", "FOR", "OR").contains(statement.word(i - 1))) {
        read(i);
      }
    }
  }

  List<Mention> all() {
    return all;
  }

  List<Write> writes() {
    return writes;
  }

  /** The tokens that name derived tables. */
  List<Integer> derivedAliases() {
    return derivedAliases;
  }

  private void read(int at) {
    switch (statement.word(at)) {
      case "FROM" -> readList(at + 1, all);
      case "INSERT", "REPLACE", "TRUNCATE" -> readTarget(afterModifiers(at));
      case "TABLE" -> {
        if (statement.word(at - 1).equals("INTO")) {
          readTarget(at + 1);
        }
      }
      case "UPDATE" -> readUpdate(afterModifiers(at));
      case "DELETE" -> readDelete(afterModifiers(at));
      default -> {}
    }
  }

  private int afterModifiers(int verb) {
    int at = verb + 1;
    while (MODIFIERS.contains(statement.word(at))) {
      at++;
    }
    return at;
  }

  private void readTarget(int at) {
    if (statement.isIdentifier(at)) {
      Name name = statement.name(at);
      all.add(new Mention(name, name.to()));
      writes.add(new Write(name, null));
    }
  }

  private void readUpdate(int first) {
    List<Mention> tables = new ArrayList<>();
    int set = readList(first, tables);
    all.addAll(tables);
    for (int i = set + 1; !endsClause(i); i = statement.next(i)) {
      if (i == set + 1 || statement.isSymbol(i - 1, ",")) {
        if (statement.isSymbol(i + 1, ".")) {
          write(
              statement.isSymbol(i + 3, ".")
                  ? statement.name(i)
                  : new Name(statement.schema(), i, i),
              tables);
        } else {
          String column = tables.size() > 1 ? statement.token(i).text() : null;
          tables.forEach(table -> writes.add(new Write(table.name(), column)));
        }
      }
    }
  }

  private void readDelete(int first) {
    List<Mention> targets = new ArrayList<>();
    int end = readList(statement.word(first).equals("FROM") ? first + 1 : first, targets);
    all.addAll(targets);
    if (Set.of("FROM", "USING").contains(statement.word(end))) {
      List<Mention> tables = new ArrayList<>();
      readList(end + 1, tables);
      all.addAll(tables);
      targets.forEach(target -> write(target.name(), tables));
    } else {
      targets.forEach(target -> writes.add(new Write(target.name(), null)));
    }
  }

  /** Resolves a name or an alias. One that matches no table can mean any of them. */
  private void write(Name target, List<Mention> tables) {
    String alias = statement.token(target.to()).text();
    List<Mention> matches =
        tables.stream()
            .filter(table -> statement.token(table.aliasAt()).text().equalsIgnoreCase(alias))
            .filter(table ->
                target.from() == target.to()
                    || target.schema().equalsIgnoreCase(table.name().schema()))
            .toList();
    (matches.isEmpty() ? tables : matches)
        .forEach(table -> writes.add(new Write(table.name(), null)));
  }

  /** Reads joined tables, without those of subqueries. Returns the index after them. */
  private int readList(int first, List<Mention> tables) {
    int i = first;
    for (; !endsClause(i); i = statement.next(i)) {
      if (i == first || statement.isSymbol(i - 1, ",") || JOINS.contains(statement.word(i - 1))) {
        if (statement.isIdentifier(i)) {
          tables.add(mention(statement.name(i)));
        } else if (statement.isSymbol(i, "(") && !QUERIES.contains(statement.word(i + 1))) {
          readList(i + 1, tables);
        } else if (statement.isSymbol(i, "(")) {
          aliasAt(statement.next(i)).ifPresent(derivedAliases::add);
        }
      } else if (statement.word(i).equals("USING") && followsDeleteFrom(first)) {
        break;
      }
    }
    return i;
  }

  /** Elsewhere, USING lists the columns of a join. */
  private boolean followsDeleteFrom(int list) {
    String verb = statement.word(list - 2);
    return statement.word(list - 1).equals("FROM")
        && (verb.equals("DELETE") || MODIFIERS.contains(verb));
  }

  private Mention mention(Name name) {
    int at = name.to() + 1;
    at = statement.word(at).equals("PARTITION") ? statement.next(at + 1) : at;
    return new Mention(name, aliasAt(at).orElse(name.to()));
  }

  private OptionalInt aliasAt(int afterTable) {
    int at = statement.word(afterTable).equals("AS") ? afterTable + 1 : afterTable;
    return statement.isIdentifier(at) && statement.token(at).isName()
        ? OptionalInt.of(at)
        : OptionalInt.empty();
  }

  private boolean endsClause(int at) {
    return at >= statement.tokens().size()
        || statement.isSymbol(at, ")")
        || statement.isSymbol(at, ";")
        || (CLAUSES.contains(statement.word(at)) && !statement.word(at - 1).equals("FOR"));
  }
}
