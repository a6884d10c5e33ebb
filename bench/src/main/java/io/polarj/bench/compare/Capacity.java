package io.polarj.bench.compare;

import io.polarj.bench.jdbc.DuckDb;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The cache and redo capacity of a server's default engine, in MiB; 0 if it reports no limit. */
record Capacity(long cacheMib, long redoMib) {
  static Capacity of(Comparison.Server server) {
    Map<String, String> variables = server.variables();
    long pool = mib(variables, "innodb_buffer_pool_size");
    long redo =
        variables.containsKey("innodb_redo_log_capacity")
            ? mib(variables, "innodb_redo_log_capacity")
            : mib(variables, "innodb_log_file_size")
                * Long.parseLong(variables.getOrDefault("innodb_log_files_in_group", "1"));
    return switch (variables.getOrDefault("default_storage_engine", "").toUpperCase(Locale.ROOT)) {
      case "ROCKSDB" ->
          new Capacity(
              mib(variables, "rocksdb_block_cache_size"),
              mib(variables, "rocksdb_max_total_wal_size"));
      case "XENGINE" -> new Capacity(pool + pool / 2, redo); // The block cache adds to the pool.
      default -> new Capacity(pool, redo);
    };
  }

  /** One line per server, and a warning if they differ. */
  static List<String> describe(List<Comparison.Server> servers) {
    List<String> lines = new ArrayList<>();
    Set<Capacity> capacities = new HashSet<>();
    for (Comparison.Server server : servers) {
      if (server.url().startsWith(DuckDb.SCHEME)) {
        Map<String, String> settings = server.variables();
        lines.add(
            "%s: memory limit %s, %s thread(s)"
                .formatted(server.name(), settings.get("memory_limit"), settings.get("threads")));
        continue;
      }
      Capacity capacity = of(server);
      capacities.add(capacity);
      lines.add(
          "%s: cache %s, redo capacity %s"
              .formatted(server.name(), text(capacity.cacheMib), text(capacity.redoMib)));
    }
    if (capacities.size() > 1) {
      lines.add("Warning: the cache or redo capacities differ. Make them equal for a fair result.");
    }
    return lines;
  }

  private static String text(long mib) {
    return mib == 0 ? "not set" : mib + " MiB";
  }

  private static long mib(Map<String, String> variables, String name) {
    return Long.parseLong(variables.getOrDefault(name, "0")) >> 20;
  }
}
