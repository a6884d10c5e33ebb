package io.polarj.server.migrate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Compares whether full-text indexes contain stopwords. The session that built an index has decided
 * that, and neither the catalog nor the binary log shows it, so both servers are searched.
 */
final class Stopwords {
  private record Index(String table, String name) {}

  private Stopwords() {}

  static void compare(
      Client source, Client target, String database, Consumer<String> onDifference) {
    Map<Index, List<String>> copies = indexes(target, database);
    String words =
        String.join(
            " ", target.column("SELECT value FROM information_schema.innodb_ft_default_stopword"));
    indexes(source, database)
        .forEach((index, columns) -> {
          if (!columns.equals(copies.get(index))) {
            return; // SchemaComparison reports the index
          }
          String search =
              "SELECT 1 FROM %s.%s WHERE MATCH (%s) AGAINST (%s IN BOOLEAN MODE) LIMIT 1"
                  .formatted(
                      Client.name(database),
                      Client.name(index.table),
                      String.join(", ", columns),
                      Client.quote(words));
          boolean omitted = source.column(search).isEmpty();
          if (omitted != target.column(search).isEmpty()) {
            onDifference.accept(
                "table %s.%s, key %s has other stopwords; in PolarJ, create it again with innodb_ft_enable_stopword = %s"
                    .formatted(database, index.table, index.name, omitted ? "ON" : "OFF"));
          }
        });
  }

  /** The quoted columns of each full-text index that a search can use. */
  private static Map<Index, List<String>> indexes(Client server, String database) {
    Map<Index, List<String>> indexes = new LinkedHashMap<>();
    for (Map<String, String> row :
        server.query(
            "SELECT * FROM information_schema.statistics WHERE index_type = 'FULLTEXT' AND table_schema = %s ORDER BY seq_in_index"
                .formatted(Client.quote(database)))) {
      if (!"NO".equals(row.get("IS_VISIBLE")) && !"YES".equals(row.get("IGNORED"))) {
        indexes
            .computeIfAbsent(
                new Index(row.get("TABLE_NAME"), row.get("INDEX_NAME")), _ -> new ArrayList<>())
            .add(Client.name(row.get("COLUMN_NAME")));
      }
    }
    return indexes;
  }
}
