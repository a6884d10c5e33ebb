package io.polarj.verify.soak;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.MultiRowInsert;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The permanent tables, one set per engine, and their invariants: row counts are constant, balances
 * add up to zero, documents match their checksums, and each transfer is applied once. Thread-safe.
 */
final class SoakData {
  static final List<String> ENGINES = List.of("innodb", "xengine");
  static final int DOCUMENTS = 32;
  static final int ALTERED_ROWS = 100;
  static final int BRANCHES = 1000;

  private static final int QUEUE_LENGTH = 500;

  private final int accounts;
  private final LongAdder transfers = new LongAdder();

  SoakData(int accounts) {
    this.accounts = accounts;
  }

  static String anyEngine(SplittableRandom random) {
    return ENGINES.get(random.nextInt(ENGINES.size()));
  }

  static String note(SplittableRandom random) {
    byte[] bytes = new byte[150];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  int anyAccount(SplittableRandom random) {
    return random.nextInt(accounts);
  }

  void countTransfer() {
    transfers.increment();
  }

  long transfers() {
    return transfers.sum();
  }

  void load(Endpoint primary, SplittableRandom random) throws SQLException {
    primary.createDatabase();
    try (Connection connection = primary.connect();
        Statement statement = connection.createStatement()) {
      for (String engine : ENGINES) {
        statement.execute("SET default_storage_engine = " + engine);
        statement.execute(
            "CREATE TABLE account_"
                + engine
                + " (id INT PRIMARY KEY, branch INT, balance BIGINT, transfers BIGINT,"
                + " note VARCHAR(300), KEY (branch))");
        statement.execute(
            "CREATE TABLE queue_"
                + engine
                + " (id BIGINT AUTO_INCREMENT PRIMARY KEY, note VARCHAR(300))");
        statement.execute(
            "CREATE TABLE document_"
                + engine
                + " (id INT PRIMARY KEY, crc BIGINT, body MEDIUMBLOB)");
        statement.execute("CREATE TABLE altered_" + engine + " (id INT PRIMARY KEY)");
        fill(
            statement,
            "account_" + engine,
            accounts,
            id -> id + "," + random.nextInt(BRANCHES) + ",0,0,'" + note(random) + "'");
        fill(statement, "queue_" + engine, QUEUE_LENGTH, _ -> "NULL,'" + note(random) + "'");
        fill(statement, "document_" + engine, DOCUMENTS, id -> id + ",0,''");
        fill(statement, "altered_" + engine, ALTERED_ROWS, String::valueOf);
      }
    }
  }

  private static void fill(
      Statement statement, String table, int rows, Function<Integer, String> row)
      throws SQLException {
    MultiRowInsert insert = new MultiRowInsert(statement, table);
    for (int id = 0; id < rows; id++) {
      insert.add(row.apply(id));
    }
    insert.flush();
  }

  /** Checks the invariants that hold in every snapshot. */
  List<String> violations(Endpoint node) throws SQLException {
    return check(node, invariants());
  }

  /** Also checks the number of transfers, so the clients must have stopped. */
  List<String> finalViolations(Endpoint node) throws SQLException {
    Map<String, Long> expected = invariants();
    expected.put(sumOfAccounts("transfers"), 2 * transfers());
    return check(node, expected);
  }

  private Map<String, Long> invariants() {
    Map<String, Long> expected = new TreeMap<>(Map.of(sumOfAccounts("balance"), 0L));
    for (String engine : ENGINES) {
      expected.put(
          "SELECT COUNT(*) FROM account_" + engine + " WHERE branch >= 0", (long) accounts);
      expected.put("SELECT COUNT(*) FROM queue_" + engine, (long) QUEUE_LENGTH);
      expected.put(
          "SELECT COUNT(*) FROM document_" + engine + " WHERE CRC32(body) = crc", (long) DOCUMENTS);
    }
    return expected;
  }

  private static String sumOfAccounts(String column) {
    return ENGINES.stream()
        .map(engine -> "(SELECT SUM(%s) FROM account_%s)".formatted(column, engine))
        .collect(Collectors.joining(" + ", "SELECT ", ""));
  }

  private static List<String> check(Endpoint node, Map<String, Long> expected) throws SQLException {
    List<String> violations = new ArrayList<>();
    try (Client client = new Client(node)) {
      for (Map.Entry<String, Long> query : expected.entrySet()) {
        String actual = client.value(query.getKey());
        if (!query.getValue().toString().equals(actual)) {
          violations.add(
              "%s returned %s instead of %d for: %s"
                  .formatted(node, actual, query.getValue(), query.getKey()));
        }
      }
    }
    return violations;
  }
}
