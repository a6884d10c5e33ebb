package io.polarj.engine.logservice;

import io.polarj.logstore.control.Relocation;
import io.polarj.logstore.control.Spares;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The control plane's record of one log. Calls block, within a time limit. Thread-safe. */
public interface LogDirectory {
  /** The newest grant, or nothing if the log has not been created. */
  Optional<Grant> grant() throws IOException;

  /**
   * Stores a grant durably, unless {@code expected} is no longer the newest. Returns true only if
   * this very call has stored it, so that no two writers get the same epoch.
   */
  boolean replace(Optional<Grant> expected, Grant next) throws IOException;

  /** The spares, the working members and the hosts that are being drained. */
  Relocation relocation() throws IOException;

  /** Omits those on hosts that are being drained. */
  default Spares spares() throws IOException {
    return relocation().spares();
  }

  /** The running log nodes that a grant has named. */
  List<Member> memberLogNodes() throws IOException;
}
