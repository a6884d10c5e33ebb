package io.polarj.bench.tpcc;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Delivers the oldest open order of each district of a warehouse (clause 2.7). The order is read
 * after it is updated, because it may be newer than the transaction's snapshot.
 */
record Delivery(int warehouse, int carrier) implements Transaction {
  private static final String LOCK_OLDEST =
      """
      SELECT no_o_id FROM new_order WHERE no_w_id = ? AND no_d_id = ?
      ORDER BY no_o_id LIMIT 1 FOR UPDATE\
      """;
  private static final String DELETE_NEW_ORDER =
      "DELETE FROM new_order WHERE no_w_id = ? AND no_d_id = ? AND no_o_id = ?";
  private static final String UPDATE_ORDER =
      "UPDATE orders SET o_carrier_id = ? WHERE o_w_id = ? AND o_d_id = ? AND o_id = ?";
  private static final String READ_ORDER =
      "SELECT o_c_id FROM orders WHERE o_w_id = ? AND o_d_id = ? AND o_id = ?";
  private static final String UPDATE_LINES =
      "UPDATE order_line SET ol_delivery_d = ? WHERE ol_w_id = ? AND ol_d_id = ? AND ol_o_id = ?";
  private static final String SUM_LINES =
      "SELECT SUM(ol_amount) FROM order_line WHERE ol_w_id = ? AND ol_d_id = ? AND ol_o_id = ?";
  private static final String UPDATE_CUSTOMER =
      """
      UPDATE customer SET c_balance = c_balance + ?, c_delivery_cnt = c_delivery_cnt + 1
      WHERE c_w_id = ? AND c_d_id = ? AND c_id = ?\
      """;

  @Override
  public boolean execute(Database database) throws SQLException {
    for (int district = 1; district <= Scale.DISTRICTS; district++) {
      ResultSet oldest = database.query(LOCK_OLDEST, warehouse, district);
      if (oldest.next()) {
        deliver(database, district, oldest.getInt(1));
      }
    }
    return true;
  }

  private void deliver(Database database, int district, int order) throws SQLException {
    database.write(DELETE_NEW_ORDER, warehouse, district, order);
    database.write(UPDATE_ORDER, carrier, warehouse, district, order);
    int customer = database.row(READ_ORDER, warehouse, district, order).getInt(1);
    database.write(UPDATE_LINES, Transaction.now(), warehouse, district, order);
    BigDecimal amount = database.row(SUM_LINES, warehouse, district, order).getBigDecimal(1);
    database.write(UPDATE_CUSTOMER, amount, warehouse, district, customer);
  }
}
