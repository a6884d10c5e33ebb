package io.polarj.sql.catalog.system;

import static io.polarj.sql.catalog.SystemSchemas.PERFORMANCE_SCHEMA;
import static io.polarj.sql.catalog.SystemSchemas.SYS;

import io.polarj.sql.session.Session;
import io.polarj.sql.session.monitor.DigestTotals;
import io.polarj.sql.session.monitor.StatementDigest;
import io.polarj.sql.session.monitor.StatementTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The tables of performance_schema and sys that sum this node's statements by their digest. */
final class DigestViews {
  private DigestViews() {}

  static List<VirtualTable> tables() {
    List<VirtualTable> tables = new ArrayList<>();
    tables.add(
        VirtualTable.in(PERFORMANCE_SCHEMA, "events_statements_summary_by_digest")
            .namedRows(session -> digests(session).map(DigestViews::digestRow)));
    tables.add(
        VirtualTable.in(PERFORMANCE_SCHEMA, "events_statements_summary_global_by_event_name")
            .namedRows(DigestViews::eventRows));
    tables.add(
        VirtualTable.in(PERFORMANCE_SCHEMA, "polarj_statement_times")
            .namedRows(session -> digests(session).map(DigestViews::timesRow)));
    for (String prefix : List.of("", "x$")) {
      tables.add(
          VirtualTable.in(SYS, prefix + "statement_analysis")
              .namedRows(session -> digests(session).map(DigestViews::analysisRow)));
      tables.add(
          VirtualTable.in(SYS, prefix + "statements_with_errors_or_warnings")
              .namedRows(session ->
                  digests(session)
                      .filter(totals -> totals.errors() + totals.warnings() > 0)
                      .map(DigestViews::errorRow)));
    }
    return tables;
  }

  /** The most expensive first. */
  private static Stream<DigestTotals> digests(Session session) {
    return session.services().sessions().statistics().digests().all().stream()
        .sorted(Comparator.comparingLong(DigestTotals::totalNanos).reversed());
  }

  static String eventName(StatementDigest digest) {
    return "statement/sql/"
        + digest.command().name().substring("COM_".length()).toLowerCase(Locale.ROOT);
  }

  private static Row sums(DigestTotals totals) {
    return Row.of("COUNT_STAR", totals.calls())
        .and("SUM_TIMER_WAIT", Duration.ofNanos(totals.totalNanos()))
        .and("MIN_TIMER_WAIT", Duration.ofNanos(totals.minNanos()))
        .and("AVG_TIMER_WAIT", Duration.ofNanos(totals.totalNanos() / totals.calls()))
        .and("MAX_TIMER_WAIT", Duration.ofNanos(totals.maxNanos()))
        .and("SUM_LOCK_TIME", Duration.ofNanos(totals.times().rowLockNanos()))
        .and("SUM_CPU_TIME", Duration.ofNanos(totals.times().cpuNanos()))
        .and("SUM_ERRORS", totals.errors())
        .and("SUM_WARNINGS", totals.warnings())
        .and("SUM_ROWS_AFFECTED", totals.rowsAffected())
        .and("SUM_ROWS_SENT", totals.rowsSent())
        .and("SUM_ROWS_EXAMINED", totals.rowsExamined());
  }

  private static Row identified(Row row, DigestTotals totals) {
    return row.and("DIGEST", totals.digest().hash())
        .and("FIRST_SEEN", totals.firstSeen())
        .and("LAST_SEEN", totals.lastSeen());
  }

  private static Row digestRow(DigestTotals totals) {
    return identified(sums(totals), totals)
        .and("SCHEMA_NAME", totals.digest().schema())
        .and("DIGEST_TEXT", totals.digest().text())
        .and("QUERY_SAMPLE_SEEN", totals.lastSeen());
  }

  private static Row timesRow(DigestTotals totals) {
    StatementTimes times = totals.times();
    return Row.of("SCHEMA_NAME", totals.digest().schema())
        .and("DIGEST", totals.digest().hash())
        .and("DIGEST_TEXT", totals.digest().text())
        .and("COUNT_STAR", totals.calls())
        .and("TOTAL_SECONDS", totals.totalNanos() / 1e9)
        .and("CPU_SECONDS", times.cpuNanos() / 1e9)
        .and("PAGE_READ_SECONDS", times.pageReadNanos() / 1e9)
        .and("ROW_LOCK_SECONDS", times.rowLockNanos() / 1e9)
        .and("METADATA_LOCK_SECONDS", times.metadataLockNanos() / 1e9)
        .and("COMMIT_SECONDS", times.commitNanos() / 1e9)
        .and("QUEUE_SECONDS", times.queueNanos() / 1e9);
  }

  private static Stream<Row> eventRows(Session session) {
    Map<String, DigestTotals> byEvent = new TreeMap<>();
    digests(session)
        .forEach(totals -> byEvent.merge(eventName(totals.digest()), totals, DigestTotals::plus));
    return byEvent.entrySet().stream()
        .map(event -> sums(event.getValue()).and("EVENT_NAME", event.getKey()));
  }

  private static Row query(DigestTotals totals) {
    return identified(Row.of("query", totals.digest().text()), totals)
        .and("db", totals.digest().schema())
        .and("exec_count", totals.calls());
  }

  private static Row analysisRow(DigestTotals totals) {
    double calls = (double) totals.calls();
    return query(totals)
        .and("err_count", totals.errors())
        .and("warn_count", totals.warnings())
        .and("total_latency", Duration.ofNanos(totals.totalNanos()))
        .and("max_latency", Duration.ofNanos(totals.maxNanos()))
        .and("avg_latency", Duration.ofNanos(totals.totalNanos() / totals.calls()))
        .and("lock_latency", Duration.ofNanos(totals.times().rowLockNanos()))
        .and("cpu_latency", Duration.ofNanos(totals.times().cpuNanos()))
        .and("rows_sent", totals.rowsSent())
        .and("rows_sent_avg", totals.rowsSent() / calls)
        .and("rows_examined", totals.rowsExamined())
        .and("rows_examined_avg", totals.rowsExamined() / calls)
        .and("rows_affected", totals.rowsAffected())
        .and("rows_affected_avg", totals.rowsAffected() / calls);
  }

  private static Row errorRow(DigestTotals totals) {
    return query(totals)
        .and("errors", totals.errors())
        .and("error_pct", 100.0 * totals.errors() / totals.calls())
        .and("warnings", totals.warnings())
        .and("warning_pct", 100.0 * totals.warnings() / totals.calls());
  }
}
