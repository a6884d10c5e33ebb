package io.polarj.bench.tpcc;

import java.math.BigDecimal;
import java.sql.SQLException;

/** Records a payment (clause 2.5). 15% of the customers belong to a remote warehouse. */
record Payment(int warehouse, int district, CustomerSelector customer, BigDecimal amount)
    implements Transaction {
  private static final int MAX_DATA_LENGTH = 500;

  private static final String UPDATE_WAREHOUSE =
      "UPDATE warehouse SET w_ytd = w_ytd + ? WHERE w_id = ?";
  private static final String READ_WAREHOUSE =
      "SELECT w_name, w_street_1, w_street_2, w_city, w_state, w_zip FROM warehouse WHERE w_id = ?";
  private static final String UPDATE_DISTRICT =
      "UPDATE district SET d_ytd = d_ytd + ? WHERE d_w_id = ? AND d_id = ?";
  private static final String READ_DISTRICT =
      """
      SELECT d_name, d_street_1, d_street_2, d_city, d_state, d_zip FROM district
      WHERE d_w_id = ? AND d_id = ?\
      """;
  private static final String LOCK_CUSTOMER =
      """
      SELECT c_credit, c_first, c_middle, c_last, c_street_1, c_street_2, c_city, c_state, c_zip,
      c_phone, c_since, c_credit_lim, c_discount, c_balance FROM customer
      WHERE c_w_id = ? AND c_d_id = ? AND c_id = ? FOR UPDATE\
      """;
  private static final String READ_DATA =
      "SELECT c_data FROM customer WHERE c_w_id = ? AND c_d_id = ? AND c_id = ? FOR UPDATE";
  private static final String UPDATE_CUSTOMER =
      """
      UPDATE customer SET c_balance = c_balance - ?, c_ytd_payment = c_ytd_payment + ?,
      c_payment_cnt = c_payment_cnt + 1 WHERE c_w_id = ? AND c_d_id = ? AND c_id = ?\
      """;
  private static final String UPDATE_CUSTOMER_AND_DATA =
      """
      UPDATE customer SET c_balance = c_balance - ?, c_ytd_payment = c_ytd_payment + ?,
      c_payment_cnt = c_payment_cnt + 1, c_data = ? WHERE c_w_id = ? AND c_d_id = ? AND c_id = ?\
      """;
  private static final String INSERT_HISTORY =
      "INSERT INTO history VALUES (?, ?, ?, ?, ?, ?, ?, ?)";

  static Payment draw(TpccRandom random, int warehouse) {
    int district = random.district();
    CustomerSelector customer =
        random.percent(85)
            ? CustomerSelector.draw(random, warehouse, district)
            : CustomerSelector.draw(random, random.remoteWarehouse(warehouse), random.district());
    return new Payment(warehouse, district, customer, random.decimal(100, 500_000, 2));
  }

  @Override
  public boolean execute(Database database) throws SQLException {
    database.write(UPDATE_WAREHOUSE, amount, warehouse);
    String warehouseName = database.row(READ_WAREHOUSE, warehouse).getString(1);
    database.write(UPDATE_DISTRICT, amount, warehouse, district);
    String districtName = database.row(READ_DISTRICT, warehouse, district).getString(1);

    int w = customer.warehouse();
    int d = customer.district();
    int id = customer.resolve(database);
    boolean badCredit = database.row(LOCK_CUSTOMER, w, d, id).getString(1).equals("BC");
    if (badCredit) {
      String earlier = database.row(READ_DATA, w, d, id).getString(1);
      String data =
          "%s %s %s %s %s %s|%s".formatted(id, d, w, district, warehouse, amount, earlier);
      data = data.substring(0, Math.min(data.length(), MAX_DATA_LENGTH));
      database.write(UPDATE_CUSTOMER_AND_DATA, amount, amount, data, w, d, id);
    } else {
      database.write(UPDATE_CUSTOMER, amount, amount, w, d, id);
    }
    String names = warehouseName + "    " + districtName;
    database.write(INSERT_HISTORY, id, d, w, district, warehouse, Transaction.now(), amount, names);
    return true;
  }
}
