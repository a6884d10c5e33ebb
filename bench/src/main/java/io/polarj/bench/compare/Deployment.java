package io.polarj.bench.compare;

import io.polarj.bench.jdbc.ServerStatus;
import io.polarj.bench.process.ProcessTree;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** A server on this machine, with its replicas and the processes of all of them. */
@NullMarked
record Deployment(Target target, List<Target> replicas, ProcessTree processes) {
  private static final Pattern GTID_INTERVAL = Pattern.compile(":(\\d+)(?:-(\\d+))?");

  /**
   * The state of all members at one moment. Positions are in the server's own unit, which is bytes
   * of redo or transactions.
   *
   * @param position how far the primary has committed; 0 without replicas
   * @param lag how far the slowest replica is behind that
   * @param counters status variables, summed over the members that have them
   */
  record Progress(long nanoTime, long position, long lag, Map<String, Long> counters) {}

  String name() {
    return target.name();
  }

  Progress progress(List<String> counterNames) throws SQLException, InterruptedException {
    List<Target> members = new ArrayList<>(List.of(target));
    members.addAll(replicas);
    long nanoTime = System.nanoTime();
    List<Long> positions = new ArrayList<>();
    Map<String, Long> counters = new TreeMap<>();
    for (Target member : members) {
      ServerStatus status = member.status();
      positions.add(replicas.isEmpty() ? 0 : position(member, status));
      counterNames.stream()
          .filter(status.values()::containsKey)
          .forEach(name -> counters.merge(name, status.get(name), Long::sum));
    }
    long primary = positions.getFirst();
    return new Progress(
        nanoTime, primary, primary - positions.stream().reduce(primary, Math::min), counters);
  }

  private static long position(Target member, ServerStatus status)
      throws SQLException, InterruptedException {
    long position =
        status.get("Polarj_replica_applied_lsn", "Polarj_durable_lsn", "wsrep_last_committed");
    if (position > 0) {
      return position;
    }
    return member.call(endpoint -> {
      try (Connection connection = endpoint.connect();
          Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery("SELECT @@global.gtid_executed")) {
        row.next();
        return transactionsIn(row.getString(1));
      }
    });
  }

  static long transactionsIn(String gtidSet) {
    return GTID_INTERVAL
        .matcher(gtidSet)
        .results()
        .mapToLong(interval ->
            interval.group(2) == null
                ? 1
                : Long.parseLong(interval.group(2)) - Long.parseLong(interval.group(1)) + 1)
        .sum();
  }
}
