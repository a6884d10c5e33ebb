package io.polarj.sql.session.variable;

import com.sun.management.UnixOperatingSystemMXBean;
import io.polarj.engine.api.EngineStatus;
import io.polarj.engine.page.PageLayout;
import io.polarj.sql.memory.HeapGuard;
import io.polarj.sql.metadata.variable.CacheVariables;
import io.polarj.sql.session.ClientTls;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionServices;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The status variables of a node's engine and sessions. */
public final class ReportedStatus {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

  /** They count the use of what PolarJ lacks: MyISAM's key cache, a thread cache and so on. */
  private static final List<String> ALWAYS_ZERO =
      List.of(
          "Binlog_cache_disk_use",
          "Binlog_cache_use",
          "Innodb_buffer_pool_pages_misc",
          "Innodb_dblwr_pages_written",
          "Innodb_dblwr_writes",
          "Key_blocks_not_flushed",
          "Key_blocks_unused",
          "Key_blocks_used",
          "Key_read_requests",
          "Key_reads",
          "Key_write_requests",
          "Key_writes",
          "Replica_open_temp_tables",
          "Select_range_check",
          "Slave_open_temp_tables",
          "Threads_cached");

  /** MySQL's further names for a value. They are not metrics, which would only repeat it. */
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "Innodb_pages_written", "Innodb_buffer_pool_pages_flushed",
          "Innodb_os_log_fsyncs", "Innodb_log_writes",
          "Innodb_redo_log_current_lsn", "Polarj_newest_lsn",
          "Innodb_redo_log_flushed_to_disk_lsn", "Polarj_durable_lsn",
          "Innodb_redo_log_checkpoint_lsn", "Polarj_checkpoint_lsn");

  private ReportedStatus() {}

  /** The numeric values of the node. Thread-safe. */
  public static Map<String, Long> counters(SessionServices services) {
    EngineStatus engine = services.engine().status();
    Map<String, Long> values = new TreeMap<>(engine.counters());
    values.putAll(services.sessions().statistics().status());
    values.put("Global_connection_memory", services.sessions().memory().usedBytes());
    values.putAll(HeapGuard.PROCESS.status());
    values.putAll(services.sessions().audit().status());
    values.put("Uptime", services.uptimeSeconds());
    values.put("Polarj_newest_lsn", engine.newestLsn());
    values.put("Polarj_durable_lsn", engine.durableLsn());
    values.put("Polarj_checkpoint_lsn", engine.checkpointLsn());
    values.put("Polarj_applied_lsn", engine.appliedLsn());
    services
        .engine()
        .purgeStatus()
        .ifPresent(purge -> {
          values.put("Polarj_purge_backlog", purge.backlog());
          values.put("Polarj_purge_held_seconds", purge.heldSeconds());
        });
    return values;
  }

  /** The rows of SHOW STATUS, in a new map that is sorted by name. */
  public static Map<String, Object> show(Session session, boolean global) {
    Map<String, Long> counters = counters(session.services());
    addDerived(counters, session.services());
    Map<String, Object> values = new TreeMap<>(counters);
    Instant busiest =
        Instant.ofEpochMilli(session.services().sessions().statistics().maxConnectedMillis());
    values.put("Max_used_connections_time", TIME.format(busiest.atZone(session.timeZone())));
    values.put("Innodb_buffer_pool_resize_status", resizeStatus(counters, session.services()));
    if (!global) {
      values.putAll(session.statistics().status());
      String compression = session.statistics().compression();
      values.put("Compression", compression.isEmpty() ? "OFF" : "ON");
      values.put("Compression_algorithm", compression);
      values.put("Compression_level", session.statistics().compressionLevel());
    }
    session
        .services()
        .engine()
        .purgeStatus()
        .ifPresent(purge -> values.put("Polarj_purge_held_by", purge.holder()));
    ClientTls tls = global ? ClientTls.NONE : session.security().tls();
    values.put("Ssl_cipher", tls.cipher());
    values.put("Ssl_version", tls.protocol());
    return values;
  }

  private static String resizeStatus(Map<String, Long> counters, SessionServices services) {
    long bytes = services.globals().values().get(CacheVariables.poolOf(services.engine()));
    long wanted = bytes / PageLayout.PAGE_BYTES;
    long pages = counters.getOrDefault("Innodb_buffer_pool_pages_total", wanted);
    return pages == wanted
        ? ""
        : "Resizing buffer pool from " + pages + " to " + wanted + " pages.";
  }

  private static void addDerived(Map<String, Long> values, SessionServices services) {
    ALWAYS_ZERO.forEach(name -> values.put(name, 0L));
    SYNONYMS.forEach((synonym, name) -> values.put(synonym, values.getOrDefault(name, 0L)));
    ToLongFunction<String> pool = name -> values.getOrDefault("Innodb_buffer_pool_" + name, 0L);
    long pageBytes = values.getOrDefault("Innodb_page_size", 0L);
    long used = pool.applyAsLong("pages_total") - pool.applyAsLong("pages_free");
    long read = pool.applyAsLong("reads") + pool.applyAsLong("read_ahead");
    values.put("Innodb_buffer_pool_pages_data", used);
    values.put("Innodb_buffer_pool_bytes_data", used * pageBytes);
    values.put("Innodb_buffer_pool_bytes_dirty", pool.applyAsLong("pages_dirty") * pageBytes);
    values.put("Innodb_pages_read", read);
    values.put("Innodb_data_read", read * pageBytes);
    values.put("Innodb_data_written", pool.applyAsLong("pages_flushed") * pageBytes);
    long flushed =
        Math.max(services.startedMillis(), services.sessions().statistics().flushedMillis());
    values.put("Uptime_since_flush_status", (services.clock().wallMillis() - flushed) / 1000);
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
      values.put("Open_files", system.getOpenFileDescriptorCount());
    }
  }
}
