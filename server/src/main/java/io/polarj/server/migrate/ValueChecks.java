package io.polarj.server.migrate;

import java.util.List;

/** Scans a table of the source for values that PolarJ cannot keep as they are. */
record ValueChecks(Client source, Client target, SourceTable table, Findings findings) {
  void run() {
    table.columns().stream().filter(SourceTable.Column::isDate).forEach(this::checkDates);
    table.columns().stream().filter(SourceTable.Column::isJson).forEach(this::checkDocuments);
    if (table.columns().stream().anyMatch(SourceTable.Column::isVirtual)) {
      checkVirtualColumns();
    }
  }

  private void checkVirtualColumns() {
    List<TableText.Element> columns = TableText.read(source, table.qualifiedName()).columns();
    List<String> timestamps =
        columns.stream()
            .filter(column -> column.typeName().equals("timestamp"))
            .map(TableText.Element::name)
            .toList();
    for (TableText.Element column : columns) {
      if (column.terms().contains("VIRTUAL")
          && SqlText.tokens(column.after("AS").orElseThrow()).stream()
              .anyMatch(timestamps::contains)) {
        findings.warning(
            "table %s: the virtual column %s reads a TIMESTAMP, and gets its copied values in UTC instead of each reader's time zone; to keep local values, make it STORED on the source"
                .formatted(table, column.name()));
      }
    }
  }

  /** A document with a typed scalar differs from the document that its own text denotes. */
  private void checkDocuments(SourceTable.Column column) {
    source.scanLong(
        """
        SELECT 1 FROM %2$s
        WHERE (%1$s LIKE '%%"____-__-__"%%' OR %1$s LIKE '%%:__:__.______"%%' OR %1$s LIKE '%%"base64:type%%')
          AND %1$s <> CAST(CAST(%1$s AS CHAR) AS JSON) LIMIT 1
        """
            .formatted(Client.name(column.name()), table.qualifiedName()),
        _ ->
            findings.warning(
                "table %s: the dates, times or binary values in the JSON column %s keep their text, but become JSON strings; check queries that compare them or use JSON_TYPE"
                    .formatted(table, column.name())));
  }

  /** Lets PolarJ try one value of each kind of date that the calendar lacks. */
  private void checkDates(SourceTable.Column column) {
    String query =
        ("SELECT CONCAT(MIN(%1$s)) FROM %2$s WHERE MONTH(%1$s) = 0 OR DAYOFMONTH(%1$s) = 0 OR DAYOFMONTH(%1$s) > DAYOFMONTH(LAST_DAY(%1$s))"
                + " GROUP BY YEAR(%1$s) = 0, MONTH(%1$s) = 0, DAYOFMONTH(%1$s) = 0")
            .formatted(Client.name(column.name()), table.qualifiedName());
    for (String value : source.column(query)) {
      target.execute("SET sql_mode = 'STRICT_ALL_TABLES'");
      target.execute(
          "CREATE TEMPORARY TABLE "
              + Client.name(table.database())
              + ".`date check` (d DATETIME(6))");
      target
          .refusal(
              "INSERT INTO "
                  + Client.name(table.database())
                  + ".`date check` VALUES ("
                  + Client.quote(value)
                  + ")")
          .ifPresent(_ ->
              findings.problem(
                  "table %s: PolarJ cannot store the date %s of column %s; correct such values"
                      .formatted(table, value, column.name())));
      target.execute("DROP TEMPORARY TABLE " + Client.name(table.database()) + ".`date check`");
      target.execute(SchemaCopy.DEFAULT_SETTINGS);
    }
  }
}
