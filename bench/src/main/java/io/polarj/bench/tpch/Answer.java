package io.polarj.bench.tpch;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.zip.CRC32;

/**
 * The rows of a query, with values separated by {@code |}. Rows are sorted, because ORDER BY leaves
 * ties, and decimals have no trailing zeros, because their scale differs between servers.
 */
record Answer(List<String> rows) {
  static Answer read(ResultSet result) throws SQLException {
    int columns = result.getMetaData().getColumnCount();
    List<String> rows = new ArrayList<>();
    while (result.next()) {
      StringJoiner row = new StringJoiner("|");
      for (int column = 1; column <= columns; column++) {
        row.add(
            result.getObject(column) instanceof BigDecimal number
                ? number.stripTrailingZeros().toPlainString()
                : result.getString(column));
      }
      rows.add(row.toString());
    }
    return new Answer(rows.stream().sorted().toList());
  }

  @Override
  public String toString() {
    CRC32 crc = new CRC32();
    crc.update(String.join("\n", rows).getBytes(StandardCharsets.UTF_8));
    return "%d row(s), checksum %08x".formatted(rows.size(), crc.getValue());
  }
}
