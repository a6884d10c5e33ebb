package io.polarj.verify.workload;

import io.polarj.testbed.site.SqlPort;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * A {@link ProxyCounter} for each proxy. A row is named after its proxy, so a client that reaches
 * another instance finds none.
 */
@NullMarked
public final class Counters {
  private final Map<SqlPort, ProxyCounter> counters = new LinkedHashMap<>();

  /** Creates the rows. */
  Counters(List<SqlPort> proxies, Duration primaryWait) {
    proxies.forEach(proxy -> counters.put(proxy, new ProxyCounter(proxy, primaryWait)));
  }

  /**
   * Any earlier clients must have ended. {@code excuse} is asked for each new connection, and its
   * result tells whether a fault can have ended that connection's proxy.
   */
  void start(ClientThreads threads, Duration thinkTime, Function<SqlPort, BooleanSupplier> excuse) {
    counters.forEach((proxy, counter) ->
        threads.start(
            "counter on a proxy",
            proxy,
            thinkTime,
            statement -> counter.increments(statement, excuse.apply(proxy))));
  }

  /** Increments each counter once on another connection. The clients must have ended. */
  void continueOn(Statement statement) throws SQLException {
    for (ProxyCounter counter : counters.values()) {
      counter.increments(statement, () -> false).run();
    }
  }

  /** The clients must be suspended. */
  void check(SqlPort port) {
    counters.values().forEach(counter -> counter.check(port));
  }

  void print() {
    counters.forEach((proxy, counter) -> System.out.printf("counter at %s: %s%n", proxy, counter));
  }
}
