package io.polarj.server.migrate;

import io.polarj.server.config.StartException;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.gtid.GtidSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** A point in a server's binlog. {@code gtids} is null if the server is followed by file. */
record BinlogPosition(String file, long offset, GtidSet gtids) {
  /** The end of the server's binlog. Empty if it has none. */
  static Optional<BinlogPosition> endOf(Client server) {
    boolean gtidMode =
        server.query("SHOW GLOBAL VARIABLES LIKE 'gtid_mode'").stream()
            .anyMatch(row -> row.containsValue("ON"));
    return status(server)
        .map(row ->
            new BinlogPosition(
                row.get("File"),
                Long.parseLong(row.get("Position")),
                gtidMode ? GtidSet.parse(row.get("Executed_Gtid_Set")) : null));
  }

  /** MySQL 8.4 has only the new name of the statement, and older servers only the old one. */
  static Optional<SequencedMap<String, String>> status(Client server) {
    try {
      return server.query("SHOW MASTER STATUS").stream().findFirst();
    } catch (ServerError e) {
      if (e.code() != SqlError.PARSE.code()) {
        throw e;
      }
      return server.query("SHOW BINARY LOG STATUS").stream().findFirst();
    }
  }

  static BinlogPosition endOfSource(Client source) {
    return endOf(source).orElseThrow(() -> new StartException("the source writes no binary log"));
  }

  boolean includes(BinlogPosition other) {
    if (gtids != null && other.gtids != null) {
      return gtids.containsAll(other.gtids);
    }
    int order =
        Comparator.comparingInt(String::length)
            .thenComparing(Comparator.naturalOrder())
            .compare(file, other.file);
    return order > 0 || (order == 0 && offset >= other.offset);
  }

  /** How far this position is behind a later one, in words. */
  String distanceTo(BinlogPosition end) {
    if (includes(end)) {
      return "nothing";
    }
    if (gtids != null && end.gtids != null) {
      return end.gtids.minus(gtids).intervals().values().stream()
              .flatMap(List::stream)
              .mapToLong(range -> range.last() - range.first() + 1)
              .sum()
          + " transactions";
    }
    return file.equals(end.file) ? (end.offset - offset) + " bytes" : "up to " + end;
  }

  /** The statements that make a replica continue from here. */
  List<String> startStatements() {
    return gtids == null
        ? List.of("CHANGE REPLICATION SOURCE TO SOURCE_AUTO_POSITION = 0, " + fileOptions())
        : List.of(
            "SET GLOBAL gtid_purged = " + Client.quote(gtids.toString()),
            "CHANGE REPLICATION SOURCE TO SOURCE_AUTO_POSITION = 1");
  }

  String untilClause() {
    return "UNTIL "
        + (gtids == null ? fileOptions() : "SQL_AFTER_GTIDS = " + Client.quote(gtids.toString()));
  }

  String fileOptions() {
    return "SOURCE_LOG_FILE = " + Client.quote(file) + ", SOURCE_LOG_POS = " + offset;
  }

  @Override
  public String toString() {
    return gtids == null || gtids.isEmpty()
        ? file + ":" + offset
        : gtids.toString().replace("\n", "");
  }
}
