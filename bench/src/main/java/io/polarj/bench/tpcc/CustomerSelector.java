package io.polarj.bench.tpcc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Identifies a customer by last name (60%) or, if {@code lastName} is null, by number. */
record CustomerSelector(int warehouse, int district, int number, String lastName) {
  private static final String BY_NAME =
      "SELECT c_id FROM customer WHERE c_w_id = ? AND c_d_id = ? AND c_last = ? ORDER BY c_first";

  static CustomerSelector draw(TpccRandom random, int warehouse, int district) {
    return random.percent(60)
        ? new CustomerSelector(warehouse, district, 0, random.lastNameToFind())
        : new CustomerSelector(warehouse, district, random.customer(), null);
  }

  /** Returns the customer number. Among namesakes, the middle one by first name is chosen. */
  int resolve(Database database) throws SQLException {
    if (lastName == null) {
      return number;
    }
    List<Integer> namesakes = new ArrayList<>();
    ResultSet rows = database.row(BY_NAME, warehouse, district, lastName);
    do {
      namesakes.add(rows.getInt(1));
    } while (rows.next());
    return namesakes.get((namesakes.size() - 1) / 2);
  }
}
