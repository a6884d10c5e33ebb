package io.polarj.server.migrate;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.type.Collations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Scans a table of the source for values that PolarJ cannot keep as they are. */
record ValueChecks(Client source, Client target, SourceTable table, Findings findings) {
  /** A text column. Its name is quoted. */
  private record Text(String column, CharacterSet charset) {
    /**
     * In UTF-8, the source accepts only one invalid kind of code: surrogates, which begin with
     * 0xED.
     */
    String suspectRows() {
      return charset == CharacterSet.UTF8MB4 || charset == CharacterSet.UTF8MB3
          ? "LOCATE(x'ED', CONVERT(" + column + " USING binary))"
          : column + " IS NOT NULL";
    }

    /** In hexadecimal, or null if the value is valid. */
    String invalidBytes(byte[] value) {
      TextCodec codec = TextCodec.of(charset);
      String text = codec.decode(value);
      return codec.firstInvalid(text) < 0 ? null : codec.invalidBytes(text);
    }
  }

  void run() {
    table.columns().stream().filter(SourceTable.Column::isDate).forEach(this::checkDates);
    table.columns().stream().filter(SourceTable.Column::isJson).forEach(this::checkDocuments);
    table.columns().stream().filter(SourceTable.Column::isJson).forEach(this::checkDecimals);
    checkTexts();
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

  /** PolarJ stores a document as text, in which only its digits can mark a number as DECIMAL. */
  private void checkDecimals(SourceTable.Column column) {
    source.scanLong(
        """
        SELECT 1 FROM %2$s t LEFT JOIN
          JSON_TABLE(JSON_EXTRACT(t.%1$s, '$**.*', '$**[*]'), '$[*]' COLUMNS (v JSON PATH '$')) e ON TRUE
        WHERE JSON_TYPE(t.%1$s) = 'DECIMAL' OR JSON_TYPE(e.v) = 'DECIMAL' LIMIT 1
        """
            .formatted(Client.name(column.name()), table.qualifiedName()),
        _ ->
            findings.warning(
                "table %s: the decimals in the JSON column %s keep their digits, but those such as 10.5 and 10 become DOUBLE and INTEGER; check queries that use JSON_TYPE"
                    .formatted(table, column.name())));
  }

  /** The source stores codes that have no Unicode character of their own, and PolarJ does not. */
  private void checkTexts() {
    List<Text> texts =
        source
            .query(
                """
                SELECT column_name n, character_set_name c FROM information_schema.columns
                WHERE table_schema = %s AND table_name = %s AND character_set_name NOT IN ('latin1', 'binary')
                  AND data_type NOT IN ('enum', 'set') AND extra NOT LIKE '%%VIRTUAL%%'
                """
                    .formatted(Client.quote(table.database()), Client.quote(table.name())))
            .stream()
            .map(row ->
                new Text(Client.name(row.get("n")), Collations.findCharacterSet(row.get("c"))))
            .toList();
    if (texts.isEmpty()) {
      return;
    }
    String query =
        "SELECT %s FROM %s WHERE %s"
            .formatted(
                texts.stream().map(Text::column).collect(Collectors.joining(", ")),
                table.qualifiedName(),
                texts.stream().map(Text::suspectRows).collect(Collectors.joining(" OR ")));
    Map<Text, String> examples = new LinkedHashMap<>();
    source.withoutConversion(() ->
        source.scanLong(
            query,
            row -> {
              for (int i = 0; i < texts.size(); i++) {
                byte[] value = row.getBytes(i + 1);
                if (value != null) {
                  examples.computeIfAbsent(texts.get(i), text -> text.invalidBytes(value));
                }
              }
            }));
    examples.forEach((text, bytes) ->
        findings.problem(
            "table %s: PolarJ cannot store the %s code at the start of 0x%s in column %s; on the source, correct such values or convert the column to %sa binary type"
                .formatted(
                    table,
                    text.charset().sqlName(),
                    bytes,
                    text.column(),
                    text.charset().isUnicode() ? "" : "utf8mb4 or ")));
  }

  /** Lets PolarJ try one value of each kind of date that the calendar lacks. */
  private void checkDates(SourceTable.Column column) {
    String query =
        ("SELECT CONCAT(MIN(%1$s)) FROM %2$s WHERE MONTH(%1$s) = 0 OR DAYOFMONTH(%1$s) = 0 OR DAYOFMONTH(%1$s) > DAYOFMONTH(LAST_DAY(%1$s))"
                + " GROUP BY YEAR(%1$s) = 0, MONTH(%1$s) = 0, DAYOFMONTH(%1$s) = 0")
            .formatted(Client.name(column.name()), table.qualifiedName());
    for (String value : source.column(query)) {
      target.execute("SET sql_mode = 'STRICT_ALL_TABLES'");
      target.allowInvalidDates();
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
