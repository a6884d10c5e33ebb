package io.polarj.server.cluster;

import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import io.polarj.server.route.Handoff;
import java.util.function.LongConsumer;

/** Runs a host's roles, as threads of this process or as processes of their own. Thread-safe. */
interface Launcher extends AutoCloseable {
  /**
   * Starts a role and returns once it serves.
   *
   * @param onExit gets the pid of each process of the role that exits unexpectedly
   */
  Role launch(RoleSpec spec, LongConsumer onExit);

  /** How this process reaches the roles. */
  Networks networks();

  /** How this process passes clients to the nodes. */
  Handoff handoff();

  /** The caller has stopped every role. */
  @Override
  default void close() {}
}
