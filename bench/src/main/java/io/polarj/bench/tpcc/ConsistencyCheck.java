package io.polarj.bench.tpcc;

import io.polarj.bench.jdbc.Endpoint;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Verifies the twelve consistency conditions of clause 3.3.2, and two more for the stock and the
 * cardinalities. All queries read one snapshot, so the check may overlap a run.
 *
 * <p>A condition is a list of aggregates whose values must add up to zero for each key. The client
 * adds them, so a row that is missing on either side is a violation.
 */
final class ConsistencyCheck {
  /** Bounds the number of groups that the server and the client hold in memory. */
  private static final int WAREHOUSES_PER_QUERY = 2;

  private static final String ORDERS_WITH_LINES =
      "orders JOIN order_line ON ol_w_id = o_w_id AND ol_d_id = o_d_id AND ol_o_id = o_id";

  /** The outcome of one condition. {@code example} is null if the condition holds. */
  record Result(int number, String condition, long violations, String example) {
    boolean holds() {
      return violations == 0;
    }

    String line() {
      String line = "%-6s %2d. %s".formatted(holds() ? "ok" : "FAILED", number, condition);
      return holds() ? line : line + ": " + violations + " violation(s), for example " + example;
    }
  }

  /** An aggregate per key. The first column of the key is a warehouse number. */
  private record Term(String value, String from, String key) {
    String sql() {
      return "SELECT %s, %s FROM %s WHERE %s BETWEEN ? AND ? GROUP BY %s"
          .formatted(value, key, from, key.split(",", 2)[0], key);
    }
  }

  private final Database database;
  private final Scale scale;
  private final List<Result> results = new ArrayList<>();

  private ConsistencyCheck(Database database, Scale scale) {
    this.database = database;
    this.scale = scale;
  }

  static List<Result> run(Endpoint endpoint, Scale scale) throws SQLException {
    try (Database database = new Database(endpoint, Isolation.REPEATABLE_READ)) {
      ConsistencyCheck check = new ConsistencyCheck(database, scale);
      check.checkDistrictsAndOrders();
      check.checkPayments();
      check.checkStockAndCardinalities();
      return check.results;
    }
  }

  private void checkDistrictsAndOrders() throws SQLException {
    check(
        "W_YTD = sum(D_YTD)",
        new Term("SUM(w_ytd)", "warehouse", "w_id"),
        new Term("-SUM(d_ytd)", "district", "d_w_id"));
    checkAll(
        "D_NEXT_O_ID - 1 = max(O_ID) = max(NO_O_ID)",
        List.of(
            List.of(
                new Term("MAX(d_next_o_id) - 1", "district", "d_w_id, d_id"),
                new Term("-MAX(o_id)", "orders", "o_w_id, o_d_id")),
            List.of(
                new Term(
                    "MAX(d_next_o_id) - 1 - MAX(no_o_id)",
                    "district JOIN new_order ON no_w_id = d_w_id AND no_d_id = d_id",
                    "d_w_id, d_id"))));
    check(
        "The NO_O_ID values of a district are contiguous",
        new Term("MAX(no_o_id) - MIN(no_o_id) + 1 - COUNT(*)", "new_order", "no_w_id, no_d_id"));
    check(
        "sum(O_OL_CNT) = number of order lines of the district",
        new Term("SUM(o_ol_cnt)", "orders", "o_w_id, o_d_id"),
        new Term("-COUNT(*)", "order_line", "ol_w_id, ol_d_id"));
    check(
        "O_CARRIER_ID is NULL exactly for new orders",
        new Term("SUM(o_carrier_id IS NULL)", "orders", "o_w_id, o_d_id, o_id"),
        new Term("-COUNT(*)", "new_order", "no_w_id, no_d_id, no_o_id"));
    check(
        "O_OL_CNT = number of lines of the order",
        new Term("SUM(o_ol_cnt)", "orders", "o_w_id, o_d_id, o_id"),
        new Term("-COUNT(*)", "order_line", "ol_w_id, ol_d_id, ol_o_id"));
    check(
        "OL_DELIVERY_D is NULL exactly if O_CARRIER_ID is NULL",
        new Term("SUM(IF(o_carrier_id IS NULL, o_ol_cnt, 0))", "orders", "o_w_id, o_d_id, o_id"),
        new Term("-SUM(ol_delivery_d IS NULL)", "order_line", "ol_w_id, ol_d_id, ol_o_id"));
  }

  private void checkPayments() throws SQLException {
    Term delivered =
        new Term(
            "-SUM(IF(ol_delivery_d IS NULL, 0, ol_amount))",
            ORDERS_WITH_LINES,
            "o_w_id, o_d_id, o_c_id");
    check(
        "W_YTD = sum(H_AMOUNT)",
        new Term("SUM(w_ytd)", "warehouse", "w_id"),
        new Term("-SUM(h_amount)", "history", "h_w_id"));
    check(
        "D_YTD = sum(H_AMOUNT)",
        new Term("SUM(d_ytd)", "district", "d_w_id, d_id"),
        new Term("-SUM(h_amount)", "history", "h_w_id, h_d_id"));
    check(
        "C_BALANCE = sum(delivered OL_AMOUNT) - sum(H_AMOUNT)",
        new Term("SUM(c_balance)", "customer", "c_w_id, c_d_id, c_id"),
        delivered,
        new Term("SUM(h_amount)", "history", "h_c_w_id, h_c_d_id, h_c_id"));
    // Without C_DELIVERY_CNT, this condition would hold only until the first Delivery.
    check(
        "orders - new orders = " + scale.deliveredOrders() + " + sum(C_DELIVERY_CNT)",
        new Term("COUNT(*) - " + scale.deliveredOrders(), "orders", "o_w_id, o_d_id"),
        new Term("-COUNT(*)", "new_order", "no_w_id, no_d_id"),
        new Term("-SUM(c_delivery_cnt)", "customer", "c_w_id, c_d_id"));
    check(
        "C_BALANCE + C_YTD_PAYMENT = sum(delivered OL_AMOUNT)",
        new Term("SUM(c_balance + c_ytd_payment)", "customer", "c_w_id, c_d_id, c_id"),
        delivered);
  }

  private void checkStockAndCardinalities() throws SQLException {
    String ordered = "-SUM(IF(ol_o_id > " + scale.customers() + ", ol_quantity, 0))";
    check(
        "sum(S_YTD) = quantity ordered since loading",
        new Term("SUM(s_ytd)", "stock", "s_w_id"),
        new Term(ordered, "order_line", "ol_supply_w_id"));
    checkAll(
        "Each warehouse has all its districts, customers and stock",
        List.of(
            rowsPerWarehouse("district", "d_w_id", Scale.DISTRICTS),
            rowsPerWarehouse("customer", "c_w_id", Scale.DISTRICTS * scale.customers()),
            rowsPerWarehouse("stock", "s_w_id", scale.items())));
  }

  private static List<Term> rowsPerWarehouse(String table, String key, int rows) {
    return List.of(
        new Term("COUNT(*)", table, key), new Term("-COUNT(*) * " + rows, "warehouse", "w_id"));
  }

  private void check(String condition, Term... terms) throws SQLException {
    checkAll(condition, List.of(List.of(terms)));
  }

  private void checkAll(String condition, List<List<Term>> equations) throws SQLException {
    long violations = 0;
    String example = null;
    for (List<Term> terms : equations) {
      for (int first = 1; first <= scale.warehouses(); first += WAREHOUSES_PER_QUERY) {
        int next = first + WAREHOUSES_PER_QUERY;
        // The last range is open, to include the rows of a warehouse that is itself missing.
        int last = next > scale.warehouses() ? Integer.MAX_VALUE : next - 1;
        for (var sum : sums(terms, first, last).entrySet()) {
          if (sum.getValue().signum() != 0 && violations++ == 0) {
            example =
                "[%s] = %s is off by %s"
                    .formatted(terms.getFirst().key, sum.getKey(), sum.getValue());
          }
        }
      }
    }
    results.add(new Result(results.size() + 1, condition, violations, example));
  }

  private Map<List<Integer>, BigDecimal> sums(
      List<Term> terms, int firstWarehouse, int lastWarehouse) throws SQLException {
    Map<List<Integer>, BigDecimal> sums = new LinkedHashMap<>();
    for (Term term : terms) {
      try (ResultSet rows = database.query(term.sql(), firstWarehouse, lastWarehouse)) {
        int columns = rows.getMetaData().getColumnCount();
        while (rows.next()) {
          List<Integer> key = new ArrayList<>(columns - 1);
          for (int column = 2; column <= columns; column++) {
            key.add(rows.getInt(column));
          }
          BigDecimal value = rows.getBigDecimal(1);
          sums.merge(key, value == null ? BigDecimal.ZERO : value, BigDecimal::add);
        }
      }
    }
    return sums;
  }
}
