package io.polarj.bench.tpcc;

import java.sql.SQLException;

/** Counts the items of a district's last 20 orders that are low in stock (clause 2.8). */
record StockLevel(int warehouse, int district, int threshold) implements Transaction {
  private static final String READ_DISTRICT =
      "SELECT d_next_o_id FROM district WHERE d_w_id = ? AND d_id = ?";
  private static final String COUNT_LOW_STOCK =
      """
      SELECT COUNT(DISTINCT s_i_id) FROM order_line JOIN stock ON s_i_id = ol_i_id
      WHERE ol_w_id = ? AND ol_d_id = ? AND ol_o_id >= ? AND ol_o_id < ?
      AND s_w_id = ? AND s_quantity < ?\
      """;

  @Override
  public boolean execute(Database database) throws SQLException {
    int next = database.row(READ_DISTRICT, warehouse, district).getInt(1);
    database.row(COUNT_LOW_STOCK, warehouse, district, next - 20, next, warehouse, threshold);
    return true;
  }
}
