package io.polarj.server.config;

import io.polarj.backup.cold.ColdUsers;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.Address;
import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * What stays the same for a cluster's life, in {@code DIR/cluster.properties}: its number, and the
 * addresses of its roles, which the ChunkServers remember of each other.
 *
 * @param instance the database that this process works on
 * @param hosts the topology; every host uses the same ports
 */
public record ClusterIdentity(
    long clusterId, int basePort, Instance instance, Hosts hosts, StorageMode mode) {
  public static final String FILE = "cluster.properties";
  public static final String VOLUME = "db";

  /** The distance from the primary's port to the first internal one. */
  public static final int INTERNAL_PORT_DISTANCE = 100;

  /** With one host or several. Release 0.2 refuses it. */
  private static final int LOG_MODE_FORMAT = 3;

  private static final String HOST_NAME = "host.name";

  /** A cluster of one host. */
  public ClusterIdentity(long clusterId, String host, int basePort, int chunkServers) {
    this(
        clusterId, basePort, Instance.DEFAULT, OneHost.at(host, chunkServers), StorageMode.POLARFS);
  }

  static ClusterIdentity ofHost(long clusterId, int port, Hosts hosts) {
    return new ClusterIdentity(
        clusterId, port + INTERNAL_PORT_DISTANCE, Instance.DEFAULT, hosts, StorageMode.POLARFS);
  }

  public ClusterIdentity withMode(StorageMode other) {
    return new ClusterIdentity(clusterId, basePort, instance, hosts, other);
  }

  /**
   * Whether this volume's database is on log nodes and page servers. Only the default one can be.
   */
  public boolean usesLog() {
    return mode == StorageMode.LOG && instance.isDefault();
  }

  /** The address under which other roles reach this host. */
  public String host() {
    return hosts.self().address();
  }

  /** The number of ChunkServers on this host. */
  public int chunkServers() {
    return hosts.self().disks().size();
  }

  /** The same storage, with the database on a temporary clone. */
  public ClusterIdentity onVolume(String name) {
    return new ClusterIdentity(
        clusterId, basePort, new Instance(name, Optional.empty()), hosts, mode);
  }

  /** The cluster as the roles of a further instance see it. */
  public ClusterIdentity forInstance(InstanceRecord record) {
    return new ClusterIdentity(clusterId, basePort, Instance.of(record), hosts, mode);
  }

  public String volume() {
    return instance.name();
  }

  /** The default instance has the cluster's ID. */
  public long instanceId() {
    return instance.record().map(InstanceRecord::id).orElse(clusterId);
  }

  /** The format level that every host reads. PolarCtrl has records only from level 0.6. */
  public FormatLevel guaranteedLevel() {
    FormatLevel level = hosts.guaranteedLevel();
    return instance.registered().isEmpty() || level.atLeast(FormatLevel.V0_6)
        ? level
        : FormatLevel.V0_6;
  }

  /** How the cold store knows this instance. A clone writes in the name of its first ancestor. */
  public ColdUsers.Cluster asColdUser(Path dataDirectory) {
    long id = instance.family() == InstanceOrigin.DEFAULT_FAMILY ? clusterId : instance.family();
    return ColdUsers.Cluster.of(id, dataDirectory.toAbsolutePath() + " on " + host());
  }

  /** Returns the identity stored in the directory, or null if it has no cluster yet. */
  public static ClusterIdentity read(Path dataDirectory) {
    Optional<InstanceDirectory> further = InstanceDirectory.at(dataDirectory);
    if (further.isPresent()) {
      return require(further.get().pool()).forInstance(further.get().require());
    }
    Properties stored = load(dataDirectory);
    if (stored.containsKey(HOST_NAME)) {
      ClusterIdentity identity =
          TopologyFile.read(dataDirectory.resolve(TopologyFile.FILE))
              .identity(stored.getProperty(HOST_NAME));
      identity.requireMatches(dataDirectory);
      return identity;
    }
    try {
      return stored.isEmpty()
          ? null
          : new ClusterIdentity(
                  Long.parseUnsignedLong(stored.getProperty("cluster.id"), 16),
                  stored.getProperty("internal.host"),
                  Integer.parseInt(stored.getProperty("internal.port")),
                  Integer.parseInt(stored.getProperty("chunkservers")))
              .withMode(mode(stored));
    } catch (IllegalArgumentException e) {
      throw damaged(dataDirectory, e);
    }
  }

  /** Like {@link #read}, but refuses a directory without a cluster. */
  public static ClusterIdentity require(Path dataDirectory) {
    ClusterIdentity cluster = read(dataDirectory);
    if (cluster == null) {
      throw new StartException(
          "there is no cluster in %s; `polarj up` creates one, and --data names another directory"
              .formatted(dataDirectory));
    }
    return cluster;
  }

  private static StorageMode mode(Properties stored) {
    return String.valueOf(LOG_MODE_FORMAT).equals(stored.getProperty("format"))
        ? StorageMode.LOG
        : StorageMode.POLARFS;
  }

  /** Refuses a change of the mode, which would hide the existing database. */
  public static void requireMode(StorageMode created, StorageMode configured) {
    if (created != configured) {
      throw new StartException(
          "the cluster has storage.mode = %s, but the settings say %s; correct them, or restore a backup into a new cluster"
              .formatted(created, configured));
    }
  }

  /** The name of the directory's host; empty unless it belongs to a multi-host cluster. */
  public static Optional<String> hostName(Path dataDirectory) {
    return Optional.ofNullable(load(dataDirectory).getProperty(HOST_NAME));
  }

  /** Empty if the file does not exist. */
  private static Properties load(Path dataDirectory) {
    Path file = dataDirectory.resolve(FILE);
    Properties properties = new Properties();
    if (!Files.exists(file)) {
      return properties;
    }
    try (Reader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
      properties.load(reader);
      int format = Integer.parseInt(properties.getProperty("format"));
      if (format < OneHost.FORMAT || format > LOG_MODE_FORMAT) {
        throw new StartException(
            file + " has format " + format + "; this version of PolarJ reads formats 1 to 3");
      }
      return properties;
    } catch (IOException | IllegalArgumentException e) {
      throw damaged(dataDirectory, e);
    }
  }

  private static StartException damaged(Path dataDirectory, Exception cause) {
    return new StartException(
        "%s is damaged (%s); restore it, or use another data directory with --data"
            .formatted(dataDirectory.resolve(FILE), cause.getMessage()),
        cause);
  }

  /** Refuses a directory that was created for another cluster, host or port. */
  public void requireMatches(Path dataDirectory) {
    Properties stored = load(dataDirectory);
    if (!stored.isEmpty() && !stored.equals(properties())) {
      requireMode(mode(stored), mode);
      throw new StartException(
          ("%s belongs to %s, but the topology describes %s; correct the topology, or use another"
                  + " data directory with --data")
              .formatted(dataDirectory, describe(stored), describe(properties())));
    }
  }

  private static String describe(Properties identity) {
    return identity.containsKey(HOST_NAME)
        ? "host %s (id %s) of cluster %s on port %s"
            .formatted(
                identity.get(HOST_NAME),
                identity.get("host.id"),
                identity.get("cluster.id"),
                identity.get("port"))
        : "a one-host cluster";
  }

  private Properties properties() {
    Properties properties = new Properties();
    properties.setProperty("cluster.id", Long.toHexString(clusterId));
    hosts.identity(basePort).forEach(properties::setProperty);
    if (mode == StorageMode.LOG) {
      properties.setProperty("format", String.valueOf(LOG_MODE_FORMAT));
    }
    return properties;
  }

  /** Writes the identity durably; the cluster exists from then on. */
  public void write(Path dataDirectory) throws IOException {
    StringWriter text = new StringWriter();
    properties().store(text, "Made by PolarJ; do not edit.");
    PrivateFiles.write(dataDirectory.resolve(FILE), text.toString());
  }

  /** The primary's port when the cluster was created. Only a one-host cluster can change it. */
  public int primaryPort() {
    return instance
        .record()
        .map(it -> it.spec().primaryPort())
        .orElse(basePort - INTERNAL_PORT_DISTANCE);
  }

  public TopologyView withClientAddresses(TopologyView view) {
    return hosts.withClientAddresses(view, primaryPort());
  }

  /** The address at which this host's roles listen. */
  public String bindHost() {
    return hosts.self().bind();
  }

  /** The address for PolarCtrl's clients. Their networks expand it to all instances. */
  public Address polarCtrl() {
    return polarCtrlInstances().getFirst();
  }

  public List<Address> polarCtrlInstances() {
    return hosts.running(Host.Role.POLARCTRL).stream()
        .map(host -> new Address(host.address(), basePort))
        .toList();
  }

  /** The address of this host's PolarCtrl instance. */
  public Address localPolarCtrl() {
    return new Address(host(), basePort);
  }

  /** The port on which PolarCtrl's instances replicate their built-in store. */
  public int ctrlStorePort() {
    return basePort + 79;
  }

  /** The addresses of the built-in store's instances, by host name. */
  public Map<String, Address> ctrlStores() {
    return hosts.running(Host.Role.POLARCTRL).stream()
        .collect(
            Collectors.toMap(Host::name, host -> new Address(host.address(), ctrlStorePort())));
  }

  /** The numbers of this host's ChunkServers. */
  public List<Integer> localChunkServers() {
    return List.copyOf(hosts.self().disks().keySet());
  }

  /** The address of one of this host's ChunkServers. Nodes are numbered from 1. */
  public Address chunkServer(int node) {
    return new Address(host(), basePort + node % Host.NODES_PER_HOST);
  }

  /** The directory that holds the subdirectory of one of this host's ChunkServers. */
  public Path diskDirectory(Path dataDirectory, int node) {
    return dataDirectory.resolve(hosts.self().disks().getOrDefault(node, Path.of("")));
  }

  /** Where a node of a multi-host cluster accepts the clients that other hosts relay. */
  public int relayPort() {
    return instance.registered().map(it -> it.spec().relayPort()).orElse(adminPort() + 1);
  }

  /** The port of PolarCtrl's admin API. */
  public int adminPort() {
    return basePort + 81;
  }

  /** The replication address of database node 0. */
  public Address announcer() {
    return new Address(host(), basePort + 80);
  }

  /** The replication address of a database node. Nodes are numbered from 0. */
  public Address databaseNode(int number) {
    int index = hosts.nodeIndex(number);
    return instance
        .registered()
        .map(it -> new Address(host(), it.spec().nodePort(index)))
        .orElse(index == 0 ? announcer() : new Address(host(), adminPort() + index));
  }
}
