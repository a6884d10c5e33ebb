package io.polarj.engine.logservice;

import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The control plane's record of one log. Calls block, within a time limit. Thread-safe. */
public interface LogDirectory {
  /** The running log nodes and page servers that hold no data. */
  record Spares(List<Member> logNodes, List<Member> pageServers) {
    List<Member> all() {
      return Stream.concat(logNodes.stream(), pageServers.stream()).toList();
    }
  }

  /** The newest grant, or nothing if the log has not been created. */
  Optional<Grant> grant() throws IOException;

  /**
   * Stores a grant durably, unless {@code expected} is no longer the newest. Returns true only if
   * this very call has stored it, so that no two writers get the same epoch.
   */
  boolean replace(Optional<Grant> expected, Grant next) throws IOException;

  /** Omits those on hosts that are being drained. */
  Spares spares() throws IOException;

  /** Empty unless a host is being drained. */
  Optional<Evacuation> evacuation() throws IOException;

  /** The running log nodes that a grant has named. */
  List<Member> memberLogNodes() throws IOException;
}
