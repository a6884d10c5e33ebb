package io.polarj.server.admin;

import io.polarj.polarctrl.view.NodeState;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.Status;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Explains why a snapshot or clone operation makes no progress.
 *
 * @param unavailable the database's chunks that lack a majority
 * @param delay the last refusal to create a replica, or an empty string
 */
@NullMarked
record StorageHealth(int unavailable, String delay, List<NodeView> servers) {
  /** A cause that only an operator can remove, with its remedy. */
  Optional<String> blockage() {
    if (unavailable > 0) {
      return Optional.of(
          "%d chunks lack a majority of their replicas%s. Start or repair those ChunkServers"
              .formatted(unavailable, faults()));
    }
    return delay.contains(Status.NO_SPACE.name())
        ? Optional.of("a disk is out of space" + faults() + ". Free space, or add capacity")
        : Optional.empty();
  }

  /** Everything that is wrong, as a remark to append to a message, or an empty string. */
  String faults() {
    String all =
        Stream.concat(servers.stream().map(StorageHealth::fault), Stream.of(delay))
            .filter(fault -> !fault.isEmpty())
            .collect(Collectors.joining("; "));
    return all.isEmpty() ? "" : " (" + all + ")";
  }

  private static String fault(NodeView server) {
    if (server.replicas() == 0) {
      return ""; // It may have been drained and stopped.
    }
    if (server.state() != NodeState.UP && !server.disk().equals(DiskState.FAILED.name())) {
      return "ChunkServer " + server.node() + " is down";
    }
    return server.disk().equals(DiskState.HEALTHY.name())
        ? ""
        : "ChunkServer %d has a %s disk"
            .formatted(server.node(), server.disk().toLowerCase(Locale.ROOT));
  }
}
