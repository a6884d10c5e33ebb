package io.polarj.server.config;

import io.polarj.logstore.protocol.Layout;
import io.polarj.platform.net.Address;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The place of a log node or a page server. A single host runs six and three, in nominal zones. In
 * a topology, every storage host runs two and one, and those that the log does not need are spares.
 *
 * @param node numbered like the ChunkServers, from the host's ID
 */
public record LogMemberSpec(Kind kind, int node) {
  /** The roles, with the distance of their first port from PolarCtrl's. */
  public enum Kind {
    LOGNODE(70, 2),
    PAGESERVER(76, 1);

    private final int portOffset;
    private final int perZone;

    Kind(int portOffset, int perZone) {
      this.portOffset = portOffset;
      this.perZone = perZone;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static final int ZONES = 3;

  /** The log nodes and page servers of a complete log. */
  public static final int MEMBERS = Layout.COPIES + ZONES;

  /** The members that this host runs; none unless the cluster is in log mode. */
  public static List<LogMemberSpec> local(ClusterIdentity cluster) {
    Host self = cluster.hosts().self();
    List<LogMemberSpec> members = new ArrayList<>();
    if (cluster.mode() == StorageMode.LOG && self.runs(Host.Role.STORAGE)) {
      for (Kind kind : Kind.values()) {
        for (int i = 1; i <= kind.perZone * cluster.hosts().logZones().size(); i++) {
          members.add(new LogMemberSpec(kind, self.id() * Host.NODES_PER_HOST + i));
        }
      }
    }
    return members;
  }

  public String name() {
    return kind + "-" + node;
  }

  public String zone(ClusterIdentity cluster) {
    return cluster.hosts().logZones().get(index() / kind.perZone);
  }

  public Address address(ClusterIdentity cluster) {
    return new Address(cluster.host(), cluster.basePort() + kind.portOffset + index());
  }

  /** On the host's first disk. */
  public Path directory(Path data, ClusterIdentity cluster) {
    return cluster.diskDirectory(data, cluster.localChunkServers().getFirst()).resolve(name());
  }

  private int index() {
    return node % Host.NODES_PER_HOST - 1;
  }
}
