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
        VirtualTable.named("CHARACTER_SETS").rows(s -> CharsetListing.characterSets()),
        VirtualTable.named("COLLATIONS").rows(s -> CharsetListing.collations()),
        VirtualTable.named("COLLATION_CHARACTER_SET_APPLICABILITY")
            .rows(s ->
                CharsetListing.collations().stream()
                    .map(row -> new Object[] {row[0], row[1]})
                    .toList()),
        VirtualTable.named("PROCESSLIST").rows(s -> processes.get()),
        VirtualTable.named("KEYWORDS")
            .rows(s ->
                Keywords.reservedWords().stream().map(word -> new Object[] {word, 1L}).toList()));
  }
}
