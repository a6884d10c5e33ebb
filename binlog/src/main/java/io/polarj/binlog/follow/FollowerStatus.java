package io.polarj.binlog.follow;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.parse.ast.ReplicaCommand;
import io.polarj.sql.parse.ast.ReplicaCommand.Option;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.ResultColumn;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The rows of SHOW REPLICA STATUS, MIGRATION STATUS and MIGRATION CHANGES. */
final class FollowerStatus {
  private static final DateTimeFormatter ERROR_TIME =
      DateTimeFormatter.ofPattern("yyMMdd HH:mm:ss").withZone(ZoneOffset.UTC);

  private FollowerStatus() {}

  /** There is no relay log, so the received position is reported as the applied one. */
  static Map<String, Object> replicaStatus(
      Channel channel, FollowerProgress progress, boolean running, ReplicaCommand.Start until) {
    Map<String, Object> row = new HashMap<>();
    describe(channel, row);
    SourcePosition position = progress.position();
    row.put("Source_Log_File", position.file());
    row.put("Relay_Source_Log_File", position.file());
    row.put("Read_Source_Log_Pos", position.offset());
    row.put("Exec_Source_Log_Pos", position.offset());
    row.put("Retrieved_Gtid_Set", position.gtids().toString());
    row.put("Executed_Gtid_Set", position.gtids().toString());

    Long lag = running ? progress.lagMillis() : null;
    row.put("Seconds_Behind_Source", lag == null ? null : lag / 1000);
    row.put("Replica_IO_Running", !running ? "No" : lag == null ? "Connecting" : "Yes");
    row.put(
        "Replica_IO_State",
        !running ? "" : lag == null ? "Connecting to source" : "Waiting for source to send event");
    row.put("Replica_SQL_Running", running ? "Yes" : "No");
    row.put(
        "Replica_SQL_Running_State",
        lag == null ? "" : lag == 0 ? "Waiting for more updates" : "Applying events");
    row.put(
        "Until_Condition",
        until.gtids() != null ? "SQL_AFTER_GTIDS" : until.file() != null ? "Source" : "None");
    row.put("Until_Log_File", Objects.toString(until.file(), ""));
    row.put("Until_Log_Pos", until.offset());

    BinlogConnection.Server server = progress.server();
    row.put("Source_Server_Id", server == null ? 0L : server.id());
    row.put("Source_UUID", server == null ? "" : server.uuid());
    FollowerProgress.Problem problem = progress.problem();
    if (problem != null) {
      Instant time = Instant.ofEpochMilli(problem.millis());
      for (String prefix :
          problem.receiving() ? List.of("Last_IO_") : List.of("Last_SQL_", "Last_")) {
        row.put(prefix + "Errno", (long) problem.code());
        row.put(prefix + "Error", problem.message());
        row.put(prefix + "Error_Time", time);
        row.put(prefix + "Error_Timestamp", ERROR_TIME.format(time));
      }
    }
    return row;
  }

  private static void describe(Channel channel, Map<String, Object> row) {
    String authority = channel.text(Option.SSL_CA);
    row.put("Source_Host", channel.text(Option.HOST));
    row.put("Source_User", channel.text(Option.USER));
    row.put("Source_Port", channel.number(Option.PORT));
    row.put("Connect_Retry", channel.number(Option.CONNECT_RETRY));
    row.put("Source_Retry_Count", channel.number(Option.RETRY_COUNT));
    row.put("Heartbeat_Seconds", channel.heartbeat().toMillis() / 1000.0);
    row.put("Auto_Position", channel.number(Option.AUTO_POSITION));
    row.put("Replicate_Do_DB", String.join(",", channel.databases()));
    row.put("Source_SSL_Allowed", channel.on(Option.SSL) ? "Yes" : "No");
    row.put(
        "Source_SSL_CA_File", SourceTls.isInline(authority) ? "(stored certificate)" : authority);
    row.put(
        "Source_SSL_Verify_Server_Cert", channel.on(Option.SSL_VERIFY_SERVER_CERT) ? "Yes" : "No");
    row.put("Get_Source_public_key", 1L);
  }

  /** What {@code polarj migrate} needs beyond SHOW REPLICA STATUS, including the password. */
  static void sendMigration(Channel channel, FollowerProgress progress, ResultSink sink) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("Phase", channel.phase());
    row.put("Notes", channel.notes());
    row.put("Source_Password", channel.text(Option.PASSWORD));
    row.put("Changes", String.valueOf(progress.changes()));
    row.put("Lag_Millis", Objects.toString(progress.lagMillis(), null));
    sendColumns(row.keySet(), sink);
    sink.row(row.values().toArray());
    sink.end();
  }

  static void sendChanges(ChangedKeys changed, ResultSink sink) {
    sendColumns(List.of("Database", "Table", "First_key", "Last_key"), sink);
    changed.forEach((table, first, last) ->
        sink.row(
            new Object[] {
              table.schema(),
              table.table(),
              Objects.toString(first, null),
              Objects.toString(last, null)
            }));
    sink.end();
  }

  private static void sendColumns(Collection<String> names, ResultSink sink) {
    ColumnType text = new ColumnType(TypeKind.LONGTEXT, false, 0, 0, Collation.DEFAULT, List.of());
    sink.columns(names.stream().map(name -> ResultColumn.of(name, text)).toList());
  }
}
