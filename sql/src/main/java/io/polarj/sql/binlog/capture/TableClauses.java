package io.polarj.sql.binlog.capture;

import io.polarj.sql.ast.Statement;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Neutralizes the clauses of table DDL that choose how PolarJ stores or alters a table. */
final class TableClauses {
  private TableClauses() {}

  /** {@code engines} are the values of the statement's ENGINE options. */
  static void rewrite(StatementText text, List<String> engines) {
    if (removeConversion(text)) {
      return;
    }
    int depth = 0;
    boolean inPartitions = false;
    for (int i = 0; i < text.size(); i++) {
      depth += text.at(i).isOperator("(") ? 1 : text.at(i).isOperator(")") ? -1 : 0;
      inPartitions |= depth == 0 && text.at(i).is("PARTITION");
      // These words are followed by the name of a column or a table.
      if (text.isAny(i - 1, "ADD", "CHANGE", "MODIFY", "COLUMN", "TABLE", "TO", "AFTER")
          || text.at(i - 1).isOperator(".")) {
        continue;
      }
      int value = text.at(i + 1).isOperator("=") ? i + 2 : i + 1;
      if (depth == 0 && choosesMethod(text, i, value)) {
        text.replace(value, value, "DEFAULT");
      } else if (text.at(i).is("ENGINE")
          && namesOtherEngine(text.at(value))
          && (depth == 0
              ? engines.stream().anyMatch(StatementText.string(text.at(value))::equalsIgnoreCase)
              : inPartitions && !text.isAny(i - 1, "PARTITION", "SUBPARTITION"))) {
        text.replace(value, value, "InnoDB");
      } else if ((depth == 0 || inPartitions)
          && text.isAny(i, "COLD_STORAGE", "HOT_PARTITIONS")
          && text.at(value).text().matches("[0-9]+")) {
        // MySQL lacks these. An option without effect keeps the commas around it valid.
        text.replace(i, value, inPartitions ? "" : "DELAY_KEY_WRITE=0");
      }
    }
  }

  /** A column or an index can be named ENGINE too, so only the syntax tree can tell. */
  static List<String> engines(Statement.Ddl ddl) {
    Stream<Map<String, String>> options =
        switch (ddl) {
          case Statement.CreateTable create -> Stream.of(create.options());
          case Statement.AlterTable alter ->
              alter.actions().stream()
                  .flatMap(action ->
                      action instanceof Statement.AlterAction.Options given
                          ? Stream.of(given.options())
                          : Stream.empty());
          default -> Stream.empty();
        };
    return options.map(given -> given.get("ENGINE")).filter(Objects::nonNull).toList();
  }

  /** MySQL's REBUILD PARTITION takes no options. Returns whether the statement had any. */
  private static boolean removeConversion(StatementText text) {
    boolean rebuilds = false;
    for (int i = 0; i < text.size(); i++) {
      if (rebuilds
          && text.isAny(i, "STORAGE", "ENGINE", "COLD_STORAGE")
          && !text.at(i - 1).is("PARTITION")
          && !text.at(i - 1).isOperator(",")) {
        text.replace(i, text.size() - 2, "");
        return true;
      }
      rebuilds |= text.at(i).is("PARTITION") && text.at(i - 1).is("REBUILD");
    }
    return false;
  }

  /** MySQL cannot make every change with the algorithm or the lock that PolarJ can. */
  private static boolean choosesMethod(StatementText text, int option, int value) {
    return (text.at(option).is("ALGORITHM") && text.isAny(value, "INSTANT", "INPLACE", "COPY"))
        || (text.at(option).is("LOCK") && text.isAny(value, "NONE", "SHARED", "EXCLUSIVE"));
  }

  /** Every table of PolarJ is transactional, whatever engine its statement names. */
  private static boolean namesOtherEngine(Token value) {
    return (value.isName() || value.kind() == TokenKind.STRING)
        && !value.text().equalsIgnoreCase("InnoDB");
  }
}
