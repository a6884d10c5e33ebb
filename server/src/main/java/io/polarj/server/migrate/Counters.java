package io.polarj.server.migrate;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The AUTO_INCREMENT counters of both sides. They drift apart without a fault: the binlog lacks the
 * ids of failed inserts, and a crash of PolarJ skips some.
 */
final class Counters {
  private static final BigInteger SKIPPED_BY_CRASH = BigInteger.valueOf(256);

  private record Name(String database, String table) {}

  /** {@code tableId} is PolarJ's, and changes when TRUNCATE resets the counter. */
  private record Counter(Name name, String tableId, BigInteger there, BigInteger here) {
    boolean isBehind() {
      return here.compareTo(there) < 0;
    }

    String alignment() {
      return "ALTER TABLE %s.%s AUTO_INCREMENT = %s"
          .formatted(Client.name(name.database()), Client.name(name.table()), there);
    }

    @Override
    public String toString() {
      return "table %s.%s has the AUTO_INCREMENT counter %s on the source and %s in PolarJ"
          .formatted(name.database(), name.table(), there, here);
    }
  }

  private final List<Counter> counters = new ArrayList<>();

  /** Reads the source last, so that its concurrent inserts cannot put PolarJ ahead. */
  Counters(Client source, Client target, List<String> databases) {
    Map<Name, BigInteger> here = read(target, databases);
    Map<String, String> ids = new HashMap<>();
    target.scan(
        "SELECT SUBSTRING_INDEX(name, '#p#', 1), table_id FROM information_schema.innodb_tables",
        row -> ids.putIfAbsent(row.getString(1), row.getString(2)));
    read(source, databases)
        .forEach((name, there) -> {
          if (here.containsKey(name)) {
            String path = name.database() + "/" + name.table();
            counters.add(new Counter(name, ids.getOrDefault(path, path), there, here.get(name)));
          }
        });
  }

  private static Map<Name, BigInteger> read(Client server, List<String> databases) {
    Map<Name, BigInteger> values = new HashMap<>();
    server.scan(
        "SELECT table_schema, table_name, auto_increment FROM information_schema.tables WHERE auto_increment > 0 AND table_schema IN "
            + Client.quoteAll(databases),
        row ->
            values.put(
                new Name(row.getString(1), row.getString(2)), new BigInteger(row.getString(3))));
    return values;
  }

  /** The values that both sides have reached, by table id. */
  Map<String, BigInteger> reached() {
    return counters.stream()
        .collect(Collectors.toMap(Counter::tableId, each -> each.here().min(each.there())));
  }

  /** Drift cannot take a counter below what it has {@link #reached}, or far above the source's. */
  void compare(
      Map<String, BigInteger> reached, Consumer<String> onDifference, Consumer<String> onDrift) {
    for (Counter counter : counters) {
      BigInteger lowest =
          reached.getOrDefault(counter.tableId(), BigInteger.ONE).min(counter.there());
      if (counter.here().compareTo(lowest) < 0
          || counter.here().compareTo(counter.there().add(SKIPPED_BY_CRASH)) > 0) {
        onDifference.accept(
            counter + "; in PolarJ, run MIGRATION ATTACH and " + counter.alignment());
      } else if (!counter.here().equals(counter.there())) {
        onDrift.accept(
            counter
                + (counter.isBehind() ? "; `finish` raises it" : ", as after a crash or failover"));
      }
    }
  }

  /** Keeps PolarJ from generating an id that the source has already used. */
  void raise(Client target) {
    counters.stream().filter(Counter::isBehind).map(Counter::alignment).forEach(target::execute);
  }
}
