package io.polarj.tools.history;

import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.tools.site.Site;
import io.polarj.tools.site.SiteHost;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.NullMarked;

/** A {@link ProxyCounter} for the proxy of each host. */
@NullMarked
final class HostCounters {
  private final String password;
  private final Map<SiteHost, ProxyCounter> counters = new LinkedHashMap<>();
  private final Queue<String> findings = new ConcurrentLinkedQueue<>();
  private volatile List<SiteHost> excused = List.of();

  /** Creates the rows. */
  HostCounters(Site site) {
    password = site.rootPassword();
    for (SiteHost host : site.hosts()) {
      Duration primaryWait = Settings.read(host.data()).get(ClientKeys.PROXY_PRIMARY_WAIT);
      SqlPort primary = new SqlPort(host.address(), Site.PORT, password);
      counters.put(host, new ProxyCounter(primary, host.name(), primaryWait, findings::add));
    }
  }

  /** Any earlier clients must have ended. */
  void start(ClientThreads threads, Duration thinkTime) {
    counters.forEach((host, counter) ->
        threads.start(
            "counter on a proxy",
            new SqlPort(host.address(), Site.PROXY_PORT, password),
            thinkTime,
            statement -> counter.increments(statement, () -> excused.contains(host))));
  }

  /** Increments each counter once on another connection. The clients must have ended. */
  void continueOn(Statement statement) throws SQLException {
    for (ProxyCounter counter : counters.values()) {
      counter.increments(statement, () -> false).run();
    }
  }

  /** Sets the hosts whose proxies the coming faults can end. */
  void excuse(List<SiteHost> hosts) {
    excused = hosts;
  }

  /** The clients must be suspended. */
  void check(SqlPort primary) {
    counters.values().forEach(counter -> counter.check(primary));
    if (!findings.isEmpty()) {
      throw new StartException(String.join("\n", findings));
    }
  }

  void print() {
    counters.forEach((host, counter) -> System.out.printf("counter of %s: %s%n", host, counter));
  }
}
