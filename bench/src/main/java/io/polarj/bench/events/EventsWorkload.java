package io.polarj.bench.events;

import io.polarj.bench.jdbc.Answer;
import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.TableDefinition;
import io.polarj.bench.jdbc.TimedWorkload;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The reports of a web analytics dashboard, one after another on one connection. Each LIMIT follows
 * an order that a number makes unique, because the servers sort text differently.
 */
@NullMarked
public record EventsWorkload(int events) implements TimedWorkload {
  private record Report(String name, String sql) {}

  private static final List<Report> REPORTS =
      List.of(
          new Report(
              "daily totals",
              """
              SELECT DATE(occurred_at), COUNT(*), SUM(revenue), AVG(load_seconds), SUM(bytes_sent)
              FROM events GROUP BY 1 ORDER BY 1
              """),
          new Report(
              "daily users",
              """
              SELECT DATE(occurred_at), COUNT(DISTINCT user_id), COUNT(DISTINCT session_id)
              FROM events WHERE is_bot = 0 GROUP BY 1 ORDER BY 1
              """),
          new Report(
              "hours of one week",
              """
              SELECT HOUR(occurred_at), device, COUNT(*), MAX(load_seconds) FROM events
              WHERE occurred_at >= '2025-03-03' AND occurred_at < '2025-03-10'
              GROUP BY 1, 2 ORDER BY 1, 2
              """),
          new Report(
              "monthly sales",
              """
              SELECT DATE_FORMAT(received_at, '%Y-%m'), country, COUNT(*), AVG(revenue),
                SUM(revenue * (1 - COALESCE(discount, 0)))
              FROM events WHERE event_type = 'purchase' AND country IN ('US', 'DE', 'FR', 'JP')
              GROUP BY 1, 2 ORDER BY 1, 2
              """),
          new Report(
              "text filters",
              """
              SELECT os, COUNT(*), COUNT(DISTINCT url) FROM events
              WHERE url LIKE '%/garden/%' AND user_agent LIKE '%Firefox/1%'
                AND (referrer IS NULL OR referrer NOT LIKE 'https://mail.%')
              GROUP BY os ORDER BY os
              """),
          new Report(
              "funnel",
              """
              SELECT browser, device, COUNT(*),
                SUM(CASE WHEN event_type = 'add_to_cart' THEN 1 ELSE 0 END),
                COUNT(revenue) / COUNT(*), AVG(quantity)
              FROM events WHERE http_status IN (200, 301) GROUP BY browser, device ORDER BY 3 DESC
              """),
          new Report(
              "top pages",
              """
              SELECT url, COUNT(*) AS views, AVG(load_seconds) FROM events
              GROUP BY url ORDER BY views DESC, MIN(id) LIMIT 20
              """),
          new Report(
              "top searches",
              """
              SELECT search_phrase, COUNT(DISTINCT user_id) AS users FROM events
              WHERE search_phrase IS NOT NULL
              GROUP BY search_phrase ORDER BY users DESC, MIN(id) LIMIT 20
              """),
          new Report(
              "top customers",
              """
              SELECT user_id, COALESCE(SUM(revenue), 0) AS spent, COUNT(*), MAX(occurred_at)
              FROM events GROUP BY user_id ORDER BY spent DESC, user_id LIMIT 100
              """),
          new Report(
              "session lengths",
              """
              SELECT steps, COUNT(*), AVG(sent) FROM (
                SELECT session_id, COUNT(*) AS steps, SUM(bytes_sent) AS sent
                FROM events GROUP BY session_id) AS sessions
              GROUP BY steps ORDER BY steps
              """),
          new Report(
              "slowest requests",
              """
              SELECT id, received_at, url, city, load_seconds FROM events
              WHERE load_seconds IS NOT NULL ORDER BY load_seconds DESC, id LIMIT 50
              """),
          new Report(
              "campaign channels",
              """
              SELECT c.channel, COUNT(*), COUNT(DISTINCT e.user_id), SUM(e.revenue)
              FROM events e JOIN campaigns c ON c.id = e.campaign_id
              WHERE c.budget >= 10000 GROUP BY c.channel ORDER BY 4 DESC
              """));

  @Override
  public String name() {
    return "events";
  }

  @Override
  public String description() {
    return "Reports on " + events + " web events of 30 columns";
  }

  @Override
  public List<Dataset> datasets() {
    return List.of(new EventsDataset(events));
  }

  @Override
  public boolean runsOnDuckDb() {
    return true;
  }

  @Override
  public void run(Endpoint endpoint, long seed, Stopwatch stopwatch) throws SQLException {
    boolean duckDb = endpoint.duckDb().isPresent();
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      if (!duckDb) {
        statement.execute(TableDefinition.USE_UTC);
      }
      for (Report report : REPORTS) {
        String sql = duckDb ? report.sql.replace("DATE_FORMAT(", "strftime(") : report.sql;
        stopwatch.time(report.name, () -> Answer.of(statement, sql));
      }
    }
  }
}
