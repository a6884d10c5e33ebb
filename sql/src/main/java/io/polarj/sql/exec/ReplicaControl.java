package io.polarj.sql.exec;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.ReplicaCommand;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import java.util.Map;

/** Replication from a MySQL or MariaDB source, as statements see it. Thread-safe. */
public interface ReplicaControl {
  /** Of a node that is not a primary. */
  ReplicaControl NONE =
      new ReplicaControl() {
        @Override
        public void run(ReplicaCommand command, Session session, ResultSink sink) {
          throw SqlError.OPTION_PREVENTS_STATEMENT.with("--read-only");
        }

        @Override
        public Map<String, Object> status() {
          return Map.of();
        }
      };

  void run(ReplicaCommand command, Session session, ResultSink sink);

  /**
   * Values of SHOW REPLICA STATUS by column, and for performance_schema also Heartbeat_Seconds and
   * Last_IO_Error_Time or Last_SQL_Error_Time. Empty if no source is configured.
   */
  Map<String, Object> status();
}
