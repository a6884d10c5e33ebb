package io.polarj.sql.exec;

import io.polarj.sql.session.ProcessInfo;
import java.util.List;
import java.util.Optional;

/** What statements are told of the server around them. Any thread. */
public interface ServerInfo {
  /** Alone in the process: for tests and embedded use. */
  ServerInfo NONE =
      new ServerInfo() {
        @Override
        public List<ProcessInfo> processes() {
          return List.of();
        }

        @Override
        public String primaryAddress() {
          return "";
        }
      };

  /** The sessions of this node, for PROCESSLIST. */
  List<ProcessInfo> processes();

  /** {@code host:port} of the primary as far as this node knows, or empty. Named in error 1290. */
  String primaryAddress();

  /** Waits until this node is known not to have been replaced. Throws {@code NotServing}. */
  default void requireCurrent() {}

  default StandbyEndpoint standbyEndpoint() {
    return StandbyEndpoint.NONE;
  }

  /** Whether only a client with a certificate of the cluster may send standby requests. */
  default boolean standbysNeedCertificate() {
    return false;
  }

  /** The node that this node replicates from; empty on a primary. */
  default Optional<ReplicationSource> source() {
    return Optional.empty();
  }

  /** Whether the primary has changed after the given wall-clock time. */
  default boolean primaryChangedSince(long millis) {
    return false;
  }
}
