package io.polarj.sql.catalog.system;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * SHOW REPLICA STATUS as the replication tables of performance_schema. There is one channel with
 * one applier, so each table has at most one row, and the coordinator's has none.
 */
final class ReplicationViews {
  private final Supplier<Map<String, Object>> status;

  /**
   * {@code status} gives values by the columns of SHOW REPLICA STATUS, or none without a source.
   */
  ReplicationViews(Supplier<Map<String, Object>> status) {
    this.status = status;
  }

  List<VirtualTable> tables() {
    return List.of(
        table("connection_configuration", ReplicationViews::connectionConfiguration),
        table("connection_status", ReplicationViews::connectionStatus),
        table("applier_configuration", _ -> applierConfiguration()),
        table("applier_filters", ReplicationViews::filter),
        table("applier_status", values -> Row.of("SERVICE_STATE", state(values, "SQL"))),
        table("applier_status_by_worker", values -> thread(values, "SQL")));
  }

  /** {@code row} returns null if the table has no row. */
  private VirtualTable table(String name, Function<Map<String, Object>, Row> row) {
    return VirtualTable.in("performance_schema", "replication_" + name)
        .namedRows(_ ->
            Stream.of(status.get())
                .filter(values -> !values.isEmpty())
                .map(row)
                .filter(Objects::nonNull));
  }

  private static Row connectionConfiguration(Map<String, Object> values) {
    return Row.of("HOST", values.get("Source_Host"))
        .and("PORT", values.get("Source_Port"))
        .and("USER", values.getOrDefault("Source_User", ""))
        .and("AUTO_POSITION", values.getOrDefault("Auto_Position", 0))
        .and("SSL_ALLOWED", "Yes".equals(values.get("Source_SSL_Allowed")))
        .and("SSL_CA_FILE", values.getOrDefault("Source_SSL_CA_File", ""))
        .and(
            "SSL_VERIFY_SERVER_CERTIFICATE",
            "Yes".equals(values.get("Source_SSL_Verify_Server_Cert")))
        .and("CONNECTION_RETRY_INTERVAL", values.getOrDefault("Connect_Retry", 0))
        .and("CONNECTION_RETRY_COUNT", values.getOrDefault("Source_Retry_Count", 0))
        .and("HEARTBEAT_INTERVAL", values.getOrDefault("Heartbeat_Seconds", 0))
        .and("GET_PUBLIC_KEY", values.containsKey("Get_Source_public_key"))
        .and("COMPRESSION_ALGORITHM", "uncompressed")
        .and("SOURCE_CONNECTION_AUTO_FAILOVER", "0")
        .and("GTID_ONLY", "0");
  }

  private static Row connectionStatus(Map<String, Object> values) {
    return thread(values, "IO")
        .and("SOURCE_UUID", values.get("Source_UUID"))
        .and("RECEIVED_TRANSACTION_SET", values.getOrDefault("Retrieved_Gtid_Set", ""));
  }

  private static Row applierConfiguration() {
    return Row.of("REQUIRE_ROW_FORMAT", true)
        .and("REQUIRE_TABLE_PRIMARY_KEY_CHECK", "STREAM")
        .and("ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS_TYPE", "OFF");
  }

  private static Row filter(Map<String, Object> values) {
    Object databases = values.getOrDefault("Replicate_Do_DB", "");
    return databases.equals("")
        ? null
        : Row.of("FILTER_NAME", "REPLICATE_DO_DB")
            .and("FILTER_RULE", databases)
            .and("CONFIGURED_BY", "CHANGE_REPLICATION_FILTER");
  }

  /** The state and the last error of the receiver (IO) or the applier (SQL). */
  private static Row thread(Map<String, Object> values, String thread) {
    Row row =
        Row.of("SERVICE_STATE", state(values, thread))
            .and("LAST_ERROR_NUMBER", values.getOrDefault("Last_" + thread + "_Errno", 0))
            .and("LAST_ERROR_MESSAGE", values.getOrDefault("Last_" + thread + "_Error", ""));
    return values.get("Last_" + thread + "_Error_Time") instanceof Instant time
        ? row.and("LAST_ERROR_TIMESTAMP", time)
        : row;
  }

  private static String state(Map<String, Object> values, String thread) {
    return switch ((String) values.get("Replica_" + thread + "_Running")) {
      case "Yes" -> "ON";
      case "No" -> "OFF";
      default -> "CONNECTING";
    };
  }
}
