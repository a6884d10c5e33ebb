package io.polarj.bench.tpcc;

import java.util.Locale;

/** The nine tables of clause 1.3. A referenced table precedes the tables that reference it. */
enum Table {
  WAREHOUSE(
      """
      w_id INT NOT NULL, w_name VARCHAR(10), w_street_1 VARCHAR(20), w_street_2 VARCHAR(20),
      w_city VARCHAR(20), w_state CHAR(2), w_zip CHAR(9), w_tax DECIMAL(4,4), w_ytd DECIMAL(16,2),
      PRIMARY KEY (w_id)\
      """,
      ""),
  DISTRICT(
      """
      d_id TINYINT NOT NULL, d_w_id INT NOT NULL, d_name VARCHAR(10), d_street_1 VARCHAR(20),
      d_street_2 VARCHAR(20), d_city VARCHAR(20), d_state CHAR(2), d_zip CHAR(9),
      d_tax DECIMAL(4,4), d_ytd DECIMAL(16,2), d_next_o_id INT, PRIMARY KEY (d_w_id, d_id)\
      """,
      "FOREIGN KEY (d_w_id) REFERENCES warehouse (w_id)"),
  CUSTOMER(
      """
      c_id INT NOT NULL, c_d_id TINYINT NOT NULL, c_w_id INT NOT NULL, c_first VARCHAR(16),
      c_middle CHAR(2), c_last VARCHAR(16), c_street_1 VARCHAR(20), c_street_2 VARCHAR(20),
      c_city VARCHAR(20), c_state CHAR(2), c_zip CHAR(9), c_phone CHAR(16), c_since DATETIME,
      c_credit CHAR(2), c_credit_lim DECIMAL(12,2), c_discount DECIMAL(4,4),
      c_balance DECIMAL(12,2), c_ytd_payment DECIMAL(12,2), c_payment_cnt INT, c_delivery_cnt INT,
      c_data VARCHAR(500), PRIMARY KEY (c_w_id, c_d_id, c_id),
      KEY customer_by_name (c_w_id, c_d_id, c_last, c_first)\
      """,
      "FOREIGN KEY (c_w_id, c_d_id) REFERENCES district (d_w_id, d_id)"),
  HISTORY(
      """
      h_c_id INT, h_c_d_id TINYINT, h_c_w_id INT, h_d_id TINYINT, h_w_id INT, h_date DATETIME,
      h_amount DECIMAL(6,2), h_data VARCHAR(24)\
      """,
      """
      FOREIGN KEY (h_c_w_id, h_c_d_id, h_c_id) REFERENCES customer (c_w_id, c_d_id, c_id),
      FOREIGN KEY (h_w_id, h_d_id) REFERENCES district (d_w_id, d_id)\
      """),
  ORDERS(
      """
      o_id INT NOT NULL, o_d_id TINYINT NOT NULL, o_w_id INT NOT NULL, o_c_id INT,
      o_entry_d DATETIME, o_carrier_id TINYINT, o_ol_cnt TINYINT, o_all_local TINYINT,
      PRIMARY KEY (o_w_id, o_d_id, o_id), KEY orders_by_customer (o_w_id, o_d_id, o_c_id, o_id)\
      """,
      "FOREIGN KEY (o_w_id, o_d_id, o_c_id) REFERENCES customer (c_w_id, c_d_id, c_id)"),
  NEW_ORDER(
      """
      no_o_id INT NOT NULL, no_d_id TINYINT NOT NULL, no_w_id INT NOT NULL,
      PRIMARY KEY (no_w_id, no_d_id, no_o_id)\
      """,
      "FOREIGN KEY (no_w_id, no_d_id, no_o_id) REFERENCES orders (o_w_id, o_d_id, o_id)"),
  ITEM(
      """
      i_id INT NOT NULL, i_im_id INT, i_name VARCHAR(24), i_price DECIMAL(5,2), i_data VARCHAR(50),
      PRIMARY KEY (i_id)\
      """,
      ""),
  STOCK(
      """
      s_i_id INT NOT NULL, s_w_id INT NOT NULL, s_quantity SMALLINT, s_dist_01 CHAR(24),
      s_dist_02 CHAR(24), s_dist_03 CHAR(24), s_dist_04 CHAR(24), s_dist_05 CHAR(24),
      s_dist_06 CHAR(24), s_dist_07 CHAR(24), s_dist_08 CHAR(24), s_dist_09 CHAR(24),
      s_dist_10 CHAR(24), s_ytd INT, s_order_cnt INT, s_remote_cnt INT, s_data VARCHAR(50),
      PRIMARY KEY (s_w_id, s_i_id)\
      """,
      """
      FOREIGN KEY (s_w_id) REFERENCES warehouse (w_id),
      FOREIGN KEY (s_i_id) REFERENCES item (i_id)\
      """),
  ORDER_LINE(
      """
      ol_o_id INT NOT NULL, ol_d_id TINYINT NOT NULL, ol_w_id INT NOT NULL,
      ol_number TINYINT NOT NULL, ol_i_id INT, ol_supply_w_id INT, ol_delivery_d DATETIME,
      ol_quantity TINYINT, ol_amount DECIMAL(6,2), ol_dist_info CHAR(24),
      PRIMARY KEY (ol_w_id, ol_d_id, ol_o_id, ol_number)\
      """,
      """
      FOREIGN KEY (ol_w_id, ol_d_id, ol_o_id) REFERENCES orders (o_w_id, o_d_id, o_id),
      FOREIGN KEY (ol_supply_w_id, ol_i_id) REFERENCES stock (s_w_id, s_i_id)\
      """);

  private final String definition;
  private final String foreignKeys;

  Table(String definition, String foreignKeys) {
    this.definition = definition;
    this.foreignKeys = foreignKeys;
  }

  String sqlName() {
    return name().toLowerCase(Locale.ROOT);
  }

  String createStatement(boolean withForeignKeys) {
    String constraints = withForeignKeys && !foreignKeys.isEmpty() ? ", " + foreignKeys : "";
    return "CREATE TABLE " + sqlName() + " (" + definition + constraints + ")";
  }
}
