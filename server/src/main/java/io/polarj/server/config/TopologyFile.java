package io.polarj.server.config;

import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The validated description of a multi-host cluster: settings for all hosts, then a section per
 * host. docs/reference/TOPOLOGY.md describes the format. Immutable.
 */
public final class TopologyFile {
  /** The copy in a host's data directory, which its roles and tools read. */
  public static final String FILE = "topology.conf";

  private static final int DEFAULT_PORT = 3406;
  private static final int MAX_DATABASE_HOSTS = 16;
  private static final ValueType<Long> CLUSTER_ID =
      new ValueType<Long>(
              "up to 16 hexadecimal digits",
              digits -> Long.parseUnsignedLong(digits, 16),
              _ -> false)
          .where(id -> id != 0, "not 0");

  /** Settings of a one-host cluster that the host sections replace. */
  private static final List<Setting<?>> REPLACED =
      List.of(VolumeKeys.CHUNKSERVERS, VolumeKeys.CHUNKSERVER_DOMAIN, ProcessKeys.INTERNAL_HOST);

  private final Path file;
  private final String text;
  private final long clusterId;
  private final int port;
  private final List<Assignment> common;
  private final Map<Host, List<Assignment>> hosts = new LinkedHashMap<>();

  private TopologyFile(Path file, String text) throws IOException {
    this.file = file;
    this.text = text;
    List<SettingsFile.Section> sections = SettingsFile.sections(file, text);
    HostSection head = new HostSection(sections.getFirst());
    clusterId =
        head.take("cluster.id", CLUSTER_ID)
            .orElseThrow(() ->
                error(
                    "cluster.id is missing; for a new cluster, add this line at the top: cluster.id = %016x"
                        .formatted(new SecureRandom().nextLong() | 1)));
    port = head.take("port", ValueType.integer(1, 65000)).orElse(DEFAULT_PORT);
    common = head.settings();
    List<Host> all = new ArrayList<>();
    for (SettingsFile.Section each : sections.subList(1, sections.size())) {
      HostSection section = new HostSection(each);
      all.add(section.host());
      hosts.put(all.getLast(), section.settings());
    }
    requireDistinct(all, "name", Host::name);
    requireDistinct(all, "id", Host::id);
    requireDistinct(all, "address", Host::address);
    checkSettings();
    requireStorage(new SettingValues(common).get(VolumeKeys.STORAGE_COPIES));
    requireRoles();
    requireZonesForLogMode();
    requireReportReplicas(new SeveralHosts(all, all.getFirst()));
  }

  /** Refuses the file before any host's proxy would fail to start with it. */
  private void requireReportReplicas(Hosts cluster) {
    sections()
        .forEach(section ->
            cluster.reportReplicas(
                new SettingValues(section).get(ClientKeys.PROXY_REPORT_REPLICAS)));
  }

  private StorageMode mode() {
    return new SettingValues(common).get(VolumeKeys.STORAGE_MODE);
  }

  private void requireZonesForLogMode() {
    long zones =
        hosts.keySet().stream()
            .filter(host -> host.runs(Host.Role.STORAGE))
            .map(Host::zone)
            .distinct()
            .count();
    if (mode() == StorageMode.LOG && zones < LogMemberSpec.ZONES) {
      throw error("storage.mode = log needs storage hosts in three zones; give each host a zone");
    }
  }

  public static TopologyFile read(Path file) {
    try {
      return new TopologyFile(file, SettingsFile.text(file));
    } catch (IOException e) {
      throw new StartException("cannot read the topology in " + file + ": " + e, e);
    }
  }

  /** Validates a text that is about to be stored in the file. */
  public static TopologyFile parse(Path file, String text) throws IOException {
    return new TopologyFile(file, text);
  }

  public String text() {
    return text;
  }

  public List<Host> hosts() {
    return List.copyOf(hosts.keySet());
  }

  private void requireDistinct(List<Host> all, String key, Function<Host, Object> value) {
    Set<Object> seen = new HashSet<>();
    for (Host host : all) {
      if (!seen.add(value.apply(host))) {
        throw error("two hosts have the " + key + " " + value.apply(host));
      }
    }
  }

  /** With zones, the loss of any one of them must leave a majority of the copies. */
  private void requireStorage(int copies) {
    if (count(Host.Role.STORAGE) < copies) {
      throw error(
          "at least " + copies + " hosts need the role storage, one for each copy of the data");
    }
    Map<String, Long> zones =
        hosts.keySet().stream()
            .filter(host -> host.runs(Host.Role.STORAGE))
            .collect(Collectors.groupingBy(Host::zone, Collectors.counting()));
    if (zones.containsKey("")) {
      if (zones.size() > 1) {
        throw error("some storage hosts name no zone; give all of them one, or none");
      }
      return;
    }
    int minority = (copies - 1) / 2;
    if (zones.values().stream().mapToLong(count -> Math.min(count, minority)).sum() < copies) {
      throw error(
          "%d copies with at most %d per zone need more storage hosts or zones; the zones have %s"
              .formatted(copies, minority, new TreeMap<>(zones)));
    }
  }

  private void requireRoles() {
    if (count(Host.Role.POLARCTRL) == 0) {
      throw error("no host has the role polarctrl");
    }
    if (count(Host.Role.DATABASE) == 0 || count(Host.Role.DATABASE) > MAX_DATABASE_HOSTS) {
      throw error("1 to " + MAX_DATABASE_HOSTS + " hosts need the role database");
    }
  }

  private long count(Host.Role role) {
    return hosts.keySet().stream().filter(host -> host.runs(role)).count();
  }

  /** Checks all sections, so that the first host to start reports a mistake in any of them. */
  private void checkSettings() {
    for (List<Assignment> section : sections().toList()) {
      for (Assignment assignment : section) {
        if (isReplaced(assignment)) {
          throw new StartException(
              assignment.message("the [host] sections determine this setting; remove it"));
        }
      }
      var _ = new SettingValues(section);
    }
    for (Assignment assignment : hosts.values().stream().flatMap(List::stream).toList()) {
      if (Stream.of(VolumeKeys.STORAGE_COPIES, VolumeKeys.STORAGE_MODE, VolumeKeys.LOG_NODE_LOSS)
          .anyMatch(setting -> setting.name().equalsIgnoreCase(assignment.key()))) {
        throw new StartException(assignment.message("applies to all hosts; move it to the top"));
      }
    }
  }

  private static boolean isReplaced(Assignment assignment) {
    return REPLACED.stream().anyMatch(setting -> setting.name().equalsIgnoreCase(assignment.key()));
  }

  public Path path() {
    return file;
  }

  /** Stores the validated text durably in a host's directory. */
  public void copyTo(Path dataDirectory) throws IOException {
    PrivateFiles.write(dataDirectory.resolve(FILE), text);
  }

  /** The identity of the cluster on the named host. */
  public ClusterIdentity identity(String hostName) {
    List<Host> all = List.copyOf(hosts.keySet());
    return ClusterIdentity.ofHost(
            clusterId, port, new SeveralHosts(all, SeveralHosts.named(all, hostName)))
        .withMode(mode());
  }

  /** The one host whose address or bind address belongs to this machine. */
  public String localHostName() {
    List<String> local =
        hosts.keySet().stream().filter(Host::isOnThisMachine).map(Host::name).toList();
    if (local.size() != 1) {
      throw error(
          (local.isEmpty() ? "no host has an address" : "hosts " + local + " all have addresses")
              + " of this machine; name this host with --host");
    }
    return local.getFirst();
  }

  /** The host's section overrides the common settings, which override the {@code local} ones. */
  List<Assignment> settings(String hostName, List<Assignment> local, List<String> warnings)
      throws IOException {
    Host host = SeveralHosts.named(List.copyOf(hosts.keySet()), hostName);
    List<Assignment> defaults =
        List.of(
            derived(ClientKeys.MYSQL_HOST, host.bind()),
            derived(ClientKeys.MYSQL_ADVERTISED_HOST, host.address()),
            derived(CtrlKeys.CTRL_HTTP_HOST, host.bind()),
            derived(CtrlKeys.CTRL_HTTP_NAMES, host.address()));
    List<Assignment> fixed =
        List.of(
            derived(ProcessKeys.INTERNAL_HOST, host.address()),
            derived(VolumeKeys.CHUNKSERVER_DOMAIN, host.failureDomain()));
    for (List<Assignment> section : List.of(common, hosts.get(host))) {
      warnings.addAll(new SettingValues(section).warnings());
    }
    if (sections().anyMatch(SettingValues::holdPasswords)) {
      Settings.warnIfReadableByOthers(file, warnings);
    }
    local.stream()
        .filter(TopologyFile::isReplaced)
        .forEach(each -> warnings.add(each.message("replaced by the topology; remove it")));
    Map<String, Assignment> merged = new LinkedHashMap<>();
    Stream.of(defaults, local, common, hosts.get(host), fixed)
        .flatMap(List::stream)
        .forEach(each -> merged.put(SettingValues.canonical(each.key()), each));
    return List.copyOf(merged.values());
  }

  private Stream<List<Assignment>> sections() {
    return Stream.concat(Stream.of(common), hosts.values().stream());
  }

  private Assignment derived(Setting<?> setting, String value) {
    return new Assignment(file.toString(), setting.name(), value, "");
  }

  private StartException error(String problem) {
    return new StartException(file + ": " + problem);
  }
}
