package io.polarj.bench.tpcc;

import java.sql.SQLException;

/** Reads a customer's latest order (clause 2.6). */
record OrderStatus(CustomerSelector customer) implements Transaction {
  private static final String READ_CUSTOMER =
      """
      SELECT c_balance, c_first, c_middle, c_last FROM customer
      WHERE c_w_id = ? AND c_d_id = ? AND c_id = ?\
      """;
  private static final String READ_ORDER =
      """
      SELECT o_id, o_entry_d, o_carrier_id FROM orders
      WHERE o_w_id = ? AND o_d_id = ? AND o_c_id = ? ORDER BY o_id DESC LIMIT 1\
      """;
  private static final String READ_LINES =
      """
      SELECT ol_i_id, ol_supply_w_id, ol_quantity, ol_amount, ol_delivery_d FROM order_line
      WHERE ol_w_id = ? AND ol_d_id = ? AND ol_o_id = ?\
      """;

  @Override
  public boolean execute(Database database) throws SQLException {
    int id = customer.resolve(database);
    database.row(READ_CUSTOMER, customer.warehouse(), customer.district(), id);
    int order = database.row(READ_ORDER, customer.warehouse(), customer.district(), id).getInt(1);
    database.query(READ_LINES, customer.warehouse(), customer.district(), order);
    return true;
  }
}
