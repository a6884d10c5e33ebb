package io.polarj.sql.catalog.system;

import io.polarj.sql.catalog.CharsetListing;
import io.polarj.sql.catalog.StorageEngines;
import io.polarj.sql.lex.Keywords;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The information_schema tables that describe the server's capabilities and activity. */
final class ServerViews {
  private ServerViews() {}

  static List<VirtualTable> tables(Supplier<Stream<Object[]>> processes) {
    return List.of(
        VirtualTable.named("ENGINES").fixedRows(StorageEngines::rows),
        VirtualTable.named("CHARACTER_SETS").fixedRows(s -> CharsetListing.characterSets()),
        VirtualTable.named("COLLATIONS").fixedRows(s -> CharsetListing.collations()),
        VirtualTable.named("COLLATION_CHARACTER_SET_APPLICABILITY")
            .fixedRows(s ->
                CharsetListing.collations().stream()
                    .map(row -> new Object[] {row[0], row[1]})
                    .toList()),
        VirtualTable.named("PROCESSLIST").rows(s -> processes.get()),
        VirtualTable.named("PLUGINS")
            .namedRows(_ ->
                Stream.of(
                    plugin("InnoDB", "STORAGE ENGINE"),
                    plugin("caching_sha2_password", "AUTHENTICATION"),
                    plugin("mysql_native_password", "AUTHENTICATION"))),
        VirtualTable.named("KEYWORDS")
            .fixedRows(s ->
                Keywords.all().stream()
                    .map(word -> new Object[] {word, Keywords.reserved(word) ? 1L : 0L})
                    .toList()));
  }

  /** PolarJ loads no plugins. These are its built-in features that tools look for by name. */
  private static Row plugin(String name, String type) {
    return Row.of("PLUGIN_NAME", name)
        .and("PLUGIN_VERSION", "1.0")
        .and("PLUGIN_STATUS", "ACTIVE")
        .and("PLUGIN_TYPE", type)
        .and("PLUGIN_AUTHOR", "PolarJ")
        .and("PLUGIN_DESCRIPTION", "Built into PolarJ")
        .and("LOAD_OPTION", "FORCE");
  }
}
