package io.polarj.binlog.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A definition in CREATE TABLE or a clause of ALTER TABLE: tokens {@code from} to {@code end},
 * exclusive.
 *
 * @param listed whether it is in a parenthesized list, where it has no ADD
 */
record TableElement(LoggedStatement statement, int from, int end, boolean listed) {
  private static final Set<String> NOT_COLUMNS =
      Set.of(
          "CONSTRAINT",
          "CHECK",
          "PRIMARY",
          "UNIQUE",
          "FOREIGN",
          "KEY",
          "INDEX",
          "FULLTEXT",
          "SPATIAL",
          "PARTITION",
          "LIKE");

  /** Empty for other statements. */
  static List<TableElement> of(LoggedStatement statement) {
    List<TableElement> elements = new ArrayList<>();
    if (statement.object().equals("TABLE")) {
      int first = statement.targets().getFirst().to() + 1;
      if (statement.verb().equals("ALTER")) {
        split(statement, first, statement.tokens().size(), false, elements);
      } else if (statement.isSymbol(first, "(")) {
        split(statement, first + 1, statement.next(first) - 1, true, elements);
      }
    }
    return elements;
  }

  private static void split(
      LoggedStatement statement, int first, int last, boolean listed, List<TableElement> elements) {
    for (int from = first; from < last; ) {
      int end = from;
      while (end < last && !statement.isSymbol(end, ",") && !repartitions(statement, end)) {
        end = statement.next(end);
      }
      TableElement element = new TableElement(statement, from, end, listed);
      int body = element.body();
      if (element.verb().equals("ADD") && statement.isSymbol(body, "(")) {
        split(statement, body + 1, statement.next(body) - 1, true, elements);
      } else {
        elements.add(element);
      }
      from = end + 1;
    }
  }

  private static boolean repartitions(LoggedStatement statement, int at) {
    return Set.of("PARTITION BY", "REMOVE PARTITIONING")
        .contains(statement.word(at) + " " + statement.word(at + 1));
  }

  String verb() {
    return listed ? "ADD" : statement.word(from);
  }

  /** The token after the verb and the optional word COLUMN. */
  int body() {
    return listed ? from : from + (statement.word(from + 1).equals("COLUMN") ? 2 : 1);
  }

  boolean definesColumn() {
    return Set.of("ADD", "MODIFY", "CHANGE").contains(verb())
        && !NOT_COLUMNS.contains(statement.word(body()))
        && !(statement.word(body()).equals("VECTOR")
            && Set.of("INDEX", "KEY").contains(statement.word(body() + 1)))
        && typeAt() < end;
  }

  /** In a column's definition, the token after its new name. */
  int typeAt() {
    return body() + (verb().equals("CHANGE") ? 2 : 1);
  }

  /** The first place of a word outside parentheses and after a column's name, or -1. */
  int find(String word) {
    for (int i = definesColumn() ? typeAt() : from; i < end; i = statement.next(i)) {
      if (statement.word(i).equals(word)) {
        return i;
      }
    }
    return -1;
  }

  /** A column's new name, as it is written. */
  String name() {
    return statement.text(typeAt() - 1, typeAt() - 1);
  }

  /** In a column's definition, KEY alone stands for PRIMARY KEY. */
  boolean declaresPrimaryKey() {
    return find("PRIMARY") >= 0
        || (definesColumn()
            && IntStream.range(typeAt(), end)
                .anyMatch(i ->
                    statement.word(i).equals("KEY") && !statement.word(i - 1).equals("UNIQUE")));
  }

  /** The end of a column's definition without its reference, which MariaDB can give a name. */
  int attributesEnd() {
    int references = find("REFERENCES");
    return references < 0
        ? definitionEnd()
        : IntStream.range(references - 2, references)
            .filter(i -> statement.word(i).equals("CONSTRAINT"))
            .findFirst()
            .orElse(references);
  }

  /** The end of a column's definition, before FIRST or AFTER. */
  int definitionEnd() {
    return statement.word(end - 2).equals("AFTER") && end - 2 > typeAt()
        ? end - 2
        : statement.word(end - 1).equals("FIRST") ? end - 1 : end;
  }
}
