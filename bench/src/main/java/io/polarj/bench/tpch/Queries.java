package io.polarj.bench.tpch;

import io.trino.tpch.TpchTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;

/** The library's queries, which have the validation parameters, translated to MySQL's dialect. */
final class Queries {
  static final int COUNT = 22;

  private Queries() {}

  static String text(int number, double scale) {
    String sql = resource("q" + number + ".sql").replaceAll("--.*", "").replaceAll("\\s+", " ");
    sql =
        switch (number) {
          case 6 -> sql.replaceAll("decimal '([0-9.]+)'", "$1");
          // The specification divides this fraction by the scale factor.
          case 11 -> sql.replace("0.0001", fraction(scale));
          // MariaDB has no column lists for derived tables.
          case 13 ->
              sql.replace("count(o_orderkey)", "count(o_orderkey) AS c_count")
                  .replace("(c_custkey, c_count)", "");
          // A common table expression replaces the view, so the query also runs on a replica.
          case 15 -> sql.replaceFirst("CREATE OR REPLACE VIEW (\\w+) AS (.*?);", "WITH $1 AS ($2)");
          default -> sql;
        };
    return sql.replace(";", "").strip();
  }

  private static String fraction(double scale) {
    return new BigDecimal("0.0001")
        .divide(BigDecimal.valueOf(scale), MathContext.DECIMAL32)
        .toPlainString();
  }

  static String resource(String name) {
    try (InputStream in = TpchTable.class.getResourceAsStream("queries/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + name + " from the TPC-H library", e);
    }
  }
}
