package io.polarj.sql.exec;

import io.polarj.platform.net.Address;
import java.util.HashMap;
import java.util.Map;

/**
 * The node that this node replicates from, for SHOW REPLICA STATUS.
 *
 * @param address the source's SQL address
 * @param error the reason why replication has stopped, or empty
 */
public record ReplicationSource(
    Address address,
    long serverId,
    String serverUuid,
    boolean connected,
    boolean applying,
    long receivedLsn,
    long appliedLsn,
    long lagMillis,
    String error) {

  /** Values of SHOW REPLICA STATUS by column, with redo LSNs as log positions. */
  Map<String, Object> status() {
    Map<String, Object> row = new HashMap<>();
    row.put(
        "Replica_IO_State",
        connected ? "Waiting for source to send event" : "Connecting to source");
    row.put("Source_Host", address.host());
    row.put("Source_Port", (long) address.port());
    row.put("Source_Log_File", "redo");
    row.put("Relay_Source_Log_File", "redo");
    row.put("Read_Source_Log_Pos", receivedLsn);
    row.put("Exec_Source_Log_Pos", appliedLsn);
    row.put("Replica_IO_Running", connected ? "Yes" : "Connecting");
    row.put("Replica_SQL_Running", applying ? "Yes" : "No");
    row.put("Seconds_Behind_Source", connected && applying ? lagMillis / 1000 : null);
    row.put("Last_Error", error);
    row.put("Last_SQL_Error", error);
    row.put("Source_Server_Id", serverId);
    row.put("Source_UUID", serverUuid);
    row.put("Until_Condition", "None");
    row.put("Source_SSL_Allowed", "No");
    row.put("Source_SSL_Verify_Server_Cert", "No");
    return row;
  }
}
