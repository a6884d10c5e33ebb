package io.polarj.server.console;

import io.polarj.backup.schedule.BackupScheduler;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.server.node.NodeReport;
import io.polarj.server.node.NodeRow;
import io.polarj.sql.session.monitor.LatencyHistogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Renders one scrape of the database nodes in Prometheus's text format. */
final class DatabaseMetrics {
  private static final String PREFIX = "polarj_db_";
  private static final String COMMAND = "Com_";
  private static final Pattern GAUGE =
      Pattern.compile(
          "Uptime|Max_used.*|Threads_.*|Open_.*|Prepared_stmt_count|.*_(lsn|length|size|total|free|dirty|current_waits|avg|max|backlog|seconds|millis|bytes|leaves|serving|failing)");

  private final Map<String, GaugeSnapshot.Builder> gauges = new HashMap<>();
  private final Map<String, CounterSnapshot.Builder> counters = new HashMap<>();
  private final HistogramSnapshot.Builder latency =
      HistogramSnapshot.builder()
          .name(PREFIX + "statement_duration_seconds")
          .help("Duration of client statements, including the commit");

  private DatabaseMetrics() {}

  static String render(List<DatabaseProbe.Node> nodes, boolean backupFailed) throws IOException {
    return render(nodes, backupFailed, List.of());
  }

  /** Only further instances have the label {@code database}, so that existing series continue. */
  static String render(
      List<DatabaseProbe.Node> nodes, boolean backupFailed, List<InstanceReading> instances)
      throws IOException {
    DatabaseMetrics metrics = new DatabaseMetrics();
    nodes.forEach(node -> metrics.add(node, Labels.EMPTY));
    instances.forEach(metrics::add);
    metrics.addBackup(backupFailed, Labels.EMPTY);
    MetricSnapshots.Builder all = MetricSnapshots.builder().metricSnapshot(metrics.latency.build());
    metrics.gauges.values().forEach(gauge -> all.metricSnapshot(gauge.build()));
    metrics.counters.values().forEach(counter -> all.metricSnapshot(counter.build()));
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.create().write(text, all.build());
    return text.toString(StandardCharsets.UTF_8);
  }

  private void addBackup(boolean failed, Labels database) {
    gauge(
        "backup_failed", "1 if the latest backup of the last day failed", database, failed ? 1 : 0);
  }

  private void add(InstanceReading instance) {
    Labels database = Labels.of("database", instance.record().name());
    gauge(
        "instance_failing",
        "1 if the instance should take writes and does not, or a host cannot run it",
        database,
        instance.failing() ? 1 : 0);
    gauge(
        "instance_sleeping",
        "1 while the instance sleeps",
        database,
        instance.record().state() == InstanceState.SLEEPING ? 1 : 0);
    if (instance.record().state().isStarted()) {
      addBackup(instance.backupFailed(), database);
    }
    instance
        .proxies()
        .forEach(proxy -> addProxy(proxy.details(), database.add("proxy", proxy.name())));
    if (instance.record().spec().hasBlock()) {
      instance.nodes().forEach(node -> add(node, database));
    }
  }

  private void add(DatabaseProbe.Node node, Labels database) {
    NodeRow row = node.row();
    Labels labels = database.add("node", row.name());
    gauge("role", "1 for the node's current role", labels.add("role", row.role()), 1);
    gauge("writable", "1 if the node takes writes", labels, row.takesWrites() ? 1 : 0);
    gauge("lag_bytes", "Durable redo that the node has not applied", labels, row.lagBytes());
    addDetails(row, labels);
    if (row.role().equals("primary") && row.details().containsKey(BackupScheduler.AGE)) {
      addSchedule(row.details(), labels);
    }
    if (!row.isRemoteStandby()) {
      gauge(
          "connection_limit_reached",
          "1 if the node has reached max_connections",
          labels,
          row.details().containsKey(NodeReport.CONNECTION_LIMIT_REACHED) ? 1 : 0);
      gauge(
          "up",
          "1 if the node reported its statistics",
          labels,
          node.snapshot().isPresent() ? 1 : 0);
    }
    node.snapshot()
        .ifPresent(snapshot -> {
          snapshot.status().forEach((variable, value) -> status(variable, labels, value));
          latency.dataPoint(
              HistogramSnapshot.HistogramDataPointSnapshot.builder()
                  .labels(labels)
                  .sum(snapshot.latency().totalNanos() / 1e9)
                  .classicHistogramBuckets(
                      ClassicHistogramBuckets.of(
                          LatencyHistogram.boundsSeconds(), snapshot.latency().counts()))
                  .build());
        });
  }

  private void addProxy(Map<String, String> details, Labels labels) {
    Map.of("primary", "primary_commands", "replica", "replica_commands")
        .forEach((target, detail) ->
            counter(
                "proxy_commands",
                "Commands by the kind of node that ran them",
                labels.add("target", target),
                Long.parseLong(details.get(detail))));
    Map.of("report_replica", "reports", "other", "reports_elsewhere")
        .forEach((target, detail) ->
            counter(
                "proxy_reports",
                "Expensive queries by the kind of node that ran them",
                labels.add("target", target),
                Long.parseLong(details.get(detail))));
  }

  private void addDetails(NodeRow row, Labels labels) {
    String certificateDays = row.details().get("certificate_days");
    if (certificateDays != null) {
      gauge(
          "certificate_days",
          "Whole days until the host's certificate or tls.certificate expires",
          labels,
          Long.parseLong(certificateDays));
    }
    String holder = row.details().get(NodeReport.PURGE_HELD_BY);
    if (holder != null) {
      gauge(
          "purge_holder_seconds",
          "How long the named reader has held undo purge back",
          labels.add("holder", holder),
          Long.parseLong(row.details().get(NodeReport.PURGE_HELD_SECONDS)));
    }
    String archivedLsn = row.details().get("archived_lsn");
    if (archivedLsn != null) {
      gauge(
          "archive_lag_bytes",
          "Durable redo that is not archived yet",
          labels,
          Math.max(0, row.durableLsn() - Long.parseLong(archivedLsn)));
      gauge(
          "archive_failing",
          "1 if archiving fails or the archive has a gap",
          labels,
          row.details().containsKey("archive_error") ? 1 : 0);
    }
  }

  private void addSchedule(Map<String, String> details, Labels labels) {
    String age = details.get(BackupScheduler.AGE);
    gauge(
        "backup_age_seconds",
        "Age of the last backup; +Inf if none is known",
        labels,
        age.matches("\\d+") ? Double.parseDouble(age) : Double.POSITIVE_INFINITY);
    gauge(
        "backup_overdue",
        "1 if there is no backup, or the next one is two hours late",
        labels,
        details.containsKey(BackupScheduler.OVERDUE) ? 1 : 0);
    gauge(
        "backup_schedule_failing",
        "1 if scheduled backups or prunes fail or cannot run",
        labels,
        details.containsKey(BackupScheduler.ERROR) ? 1 : 0);
    gauge(
        "backup_verify_failed",
        "1 if the last scheduled verification failed",
        labels,
        details.containsKey(BackupScheduler.VERIFY_ERROR) ? 1 : 0);
  }

  private void status(String variable, Labels labels, long value) {
    if (variable.equals("Threads_created")) {
      return; // Prometheus reserves the suffix, and Connections has the same value.
    }
    String name = variable.toLowerCase(Locale.ROOT).replaceAll("^polarj_|_total$", "");
    String help = "The node's " + variable;
    if (variable.startsWith(COMMAND)) {
      counter(
          "commands",
          "Client commands by type",
          labels.add("command", name.substring(COMMAND.length())),
          value);
    } else if (GAUGE.matcher(variable).matches()) {
      gauge(name, help, labels, value);
    } else {
      counter(name, help, labels, value);
    }
  }

  private void gauge(String name, String help, Labels labels, Number value) {
    gauges
        .computeIfAbsent(name, _ -> GaugeSnapshot.builder().name(PREFIX + name).help(help))
        .dataPoint(
            GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value(value.doubleValue())
                .build());
  }

  private void counter(String name, String help, Labels labels, long value) {
    counters
        .computeIfAbsent(name, _ -> CounterSnapshot.builder().name(PREFIX + name).help(help))
        .dataPoint(
            CounterSnapshot.CounterDataPointSnapshot.builder()
                .labels(labels)
                .value((double) value)
                .build());
  }
}
