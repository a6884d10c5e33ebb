package io.polarj.bench.tpcc;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates the initial rows of clause 4.3.3. Used by one thread. */
final class Population {
  private static final int FIRST_PAYMENT = 10;

  private final Scale scale;
  private final TpccRandom random;
  private final BulkInsert rows;
  private final String now =
      Transaction.now().format(DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss"));

  Population(Scale scale, TpccRandom random, BulkInsert rows) {
    this.scale = scale;
    this.random = random;
    this.rows = rows;
  }

  void items() throws SQLException {
    for (int item = 1; item <= scale.items(); item++) {
      BigDecimal price = random.decimal(100, 10_000, 2);
      rows.add(
          Table.ITEM,
          item,
          random.uniform(1, 10_000),
          random.text(14, 24),
          price,
          random.itemData());
    }
  }

  void warehouses() throws SQLException {
    int paid = FIRST_PAYMENT * scale.customers() * Scale.DISTRICTS;
    for (int warehouse = 1; warehouse <= scale.warehouses(); warehouse++) {
      rows.add(Table.WAREHOUSE, warehouse, random.text(6, 10), random.address(), tax(), paid);
    }
  }

  void stock(int warehouse, int firstItem, int lastItem) throws SQLException {
    for (int item = firstItem; item <= lastItem; item++) {
      List<String> info =
          Stream.generate(() -> random.text(24, 24)).limit(Scale.DISTRICTS).toList();
      rows.add(
          Table.STOCK, item, warehouse, random.uniform(10, 100), info, 0, 0, 0, random.itemData());
    }
  }

  /** Generates a district with its customers, their history and their orders. */
  void district(int warehouse, int district) throws SQLException {
    List<Integer> key = List.of(district, warehouse);
    int count = scale.customers();
    rows.add(
        Table.DISTRICT,
        key,
        random.text(6, 10),
        random.address(),
        tax(),
        FIRST_PAYMENT * count,
        count + 1);
    List<Integer> customers = new ArrayList<>(IntStream.rangeClosed(1, count).boxed().toList());
    for (int customer : customers) {
      customer(key, customer);
    }
    random.shuffle(customers);
    for (int order = 1; order <= count; order++) {
      order(warehouse, district, order, customers.get(order - 1));
    }
  }

  private void customer(List<Integer> district, int customer) throws SQLException {
    rows.add(
        Table.CUSTOMER,
        customer,
        district,
        List.of(random.text(8, 16), "OE", random.lastNameToLoad(customer)),
        random.address(),
        random.digits(16),
        now,
        List.of(random.percent(10) ? "BC" : "GC", 50_000, random.decimal(0, 5_000, 4)),
        List.of(-FIRST_PAYMENT, FIRST_PAYMENT, 1, 0),
        random.text(300, 500));
    rows.add(Table.HISTORY, customer, district, district, now, FIRST_PAYMENT, random.text(12, 24));
  }

  private void order(int warehouse, int district, int order, int customer) throws SQLException {
    List<Integer> key = List.of(order, district, warehouse);
    boolean delivered = order <= scale.deliveredOrders();
    int lines = random.uniform(5, 15);
    rows.add(Table.ORDERS, key, customer, now, delivered ? random.uniform(1, 10) : null, lines, 1);
    for (int line = 1; line <= lines; line++) {
      int item = random.uniform(1, scale.items());
      String date = delivered ? now : null;
      BigDecimal amount = delivered ? BigDecimal.ZERO : random.decimal(1, 999_999, 2);
      rows.add(Table.ORDER_LINE, key, line, item, warehouse, date, 5, amount, random.text(24, 24));
    }
    if (!delivered) {
      rows.add(Table.NEW_ORDER, key);
    }
  }

  private BigDecimal tax() {
    return random.decimal(0, 2_000, 4);
  }
}
