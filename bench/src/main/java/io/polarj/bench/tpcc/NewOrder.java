package io.polarj.bench.tpcc;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Enters an order of 5 to 15 lines (clause 2.4). One in a hundred has an unknown item. */
record NewOrder(int warehouse, int district, int customer, List<Line> lines)
    implements Transaction {
  record Line(int item, int supplier, int quantity) {}

  private static final String READ_CUSTOMER =
      """
      SELECT c_discount, c_last, c_credit, w_tax FROM warehouse JOIN customer ON c_w_id = w_id
      WHERE w_id = ? AND c_d_id = ? AND c_id = ?\
      """;
  private static final String LOCK_DISTRICT =
      "SELECT d_next_o_id, d_tax FROM district WHERE d_w_id = ? AND d_id = ? FOR UPDATE";
  private static final String UPDATE_DISTRICT =
      "UPDATE district SET d_next_o_id = ? WHERE d_w_id = ? AND d_id = ?";
  private static final String INSERT_ORDER =
      "INSERT INTO orders VALUES (?, ?, ?, ?, ?, NULL, ?, ?)";
  private static final String INSERT_NEW_ORDER = "INSERT INTO new_order VALUES (?, ?, ?)";
  private static final String READ_ITEM = "SELECT i_price, i_name, i_data FROM item WHERE i_id = ?";
  private static final List<String> LOCK_STOCK_BY_DISTRICT =
      IntStream.rangeClosed(1, Scale.DISTRICTS).mapToObj(NewOrder::lockStock).toList();
  private static final String UPDATE_STOCK =
      """
      UPDATE stock SET s_quantity = ?, s_ytd = s_ytd + ?, s_order_cnt = s_order_cnt + 1,
      s_remote_cnt = s_remote_cnt + ? WHERE s_w_id = ? AND s_i_id = ?\
      """;
  private static final String INSERT_LINE =
      "INSERT INTO order_line VALUES (?, ?, ?, ?, ?, ?, NULL, ?, ?, ?)";

  static NewOrder draw(TpccRandom random, int warehouse) {
    int count = random.uniform(5, 15);
    boolean invalid = random.percent(1);
    List<Line> lines = new ArrayList<>(count);
    for (int number = 1; number <= count; number++) {
      int item = invalid && number == count ? random.unusedItem() : random.item();
      int supplier = random.percent(1) ? random.remoteWarehouse(warehouse) : warehouse;
      lines.add(new Line(item, supplier, random.uniform(1, 10)));
    }
    // A common lock order prevents deadlocks on stock rows. The unknown item remains last.
    lines.sort(Comparator.comparingInt(Line::item).thenComparingInt(Line::supplier));
    return new NewOrder(warehouse, random.district(), random.customer(), lines);
  }

  @Override
  public boolean execute(Database database) throws SQLException {
    database.row(READ_CUSTOMER, warehouse, district, customer);
    int order = database.row(LOCK_DISTRICT, warehouse, district).getInt(1);
    database.write(UPDATE_DISTRICT, order + 1, warehouse, district);
    int allLocal = lines.stream().allMatch(line -> line.supplier == warehouse) ? 1 : 0;
    database.write(
        INSERT_ORDER,
        order,
        district,
        warehouse,
        customer,
        Transaction.now(),
        lines.size(),
        allLocal);
    database.write(INSERT_NEW_ORDER, order, district, warehouse);
    for (int number = 1; number <= lines.size(); number++) {
      Line line = lines.get(number - 1);
      ResultSet item = database.query(READ_ITEM, line.item);
      if (!item.next()) {
        return false;
      }
      BigDecimal amount = item.getBigDecimal(1).multiply(BigDecimal.valueOf(line.quantity));
      String info = takeFromStock(database, line);
      database.write(
          INSERT_LINE,
          order,
          district,
          warehouse,
          number,
          line.item,
          line.supplier,
          line.quantity,
          amount,
          info);
    }
    return true;
  }

  /** Updates the line's stock row and returns its district information. */
  private String takeFromStock(Database database, Line line) throws SQLException {
    ResultSet stock =
        database.row(LOCK_STOCK_BY_DISTRICT.get(district - 1), line.supplier, line.item);
    int left = stock.getInt(1) - line.quantity;
    int quantity = left >= 10 ? left : left + 91;
    int remote = line.supplier == warehouse ? 0 : 1;
    database.write(UPDATE_STOCK, quantity, line.quantity, remote, line.supplier, line.item);
    return stock.getString(2);
  }

  private static String lockStock(int district) {
    return String.format(
        Locale.ROOT,
        """
        SELECT s_quantity, s_dist_%02d, s_data FROM stock
        WHERE s_w_id = ? AND s_i_id = ? FOR UPDATE\
        """,
        district);
  }
}
