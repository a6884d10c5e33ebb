package io.polarj.sql.catalog;

import io.polarj.sql.lex.Keywords;
import java.util.List;
import java.util.function.Supplier;

/** The information_schema tables that describe the server's capabilities and activity. */
final class ServerViews {
  private ServerViews() {}

  static List<VirtualTable> tables(Supplier<List<Object[]>> processes) {
    return List.of(
        VirtualTable.named("ENGINES")
            .text("ENGINE", "SUPPORT", "COMMENT", "TRANSACTIONS", "XA", "SAVEPOINTS")
            .rows(s ->
                List.<Object[]>of(
                    new Object[] {
                      "InnoDB",
                      "DEFAULT",
                      "PolarJ's transactional B+tree tables",
                      "YES",
                      "YES",
                      "YES"
                    })),
        VirtualTable.named("CHARACTER_SETS")
            .text("CHARACTER_SET_NAME", "DEFAULT_COLLATE_NAME", "DESCRIPTION")
            .number("MAXLEN")
            .rows(s -> CharsetListing.characterSets()),
        VirtualTable.named("COLLATIONS")
            .text("COLLATION_NAME", "CHARACTER_SET_NAME")
            .number("ID")
            .text("IS_DEFAULT", "IS_COMPILED")
            .number("SORTLEN")
            .text("PAD_ATTRIBUTE")
            .rows(s -> CharsetListing.collations()),
        VirtualTable.named("COLLATION_CHARACTER_SET_APPLICABILITY")
            .text("COLLATION_NAME", "CHARACTER_SET_NAME")
            .rows(s ->
                CharsetListing.collations().stream()
                    .map(row -> new Object[] {row[0], row[1]})
                    .toList()),
        VirtualTable.named("PROCESSLIST")
            .number("ID")
            .text("USER", "HOST", "DB", "COMMAND")
            .number("TIME")
            .text("STATE")
            .longText("INFO")
            .rows(s -> processes.get()),
        VirtualTable.named("PLUGINS")
            .text("PLUGIN_NAME", "PLUGIN_VERSION", "PLUGIN_STATUS", "PLUGIN_TYPE")
            .empty(),
        VirtualTable.named("KEYWORDS")
            .text("WORD")
            .number("RESERVED")
            .rows(s ->
                Keywords.reservedWords().stream().map(word -> new Object[] {word, 1L}).toList()));
  }
}
