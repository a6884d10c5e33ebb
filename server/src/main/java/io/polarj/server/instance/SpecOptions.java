package io.polarj.server.instance;

import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.server.cluster.HostChoice;
import io.polarj.server.config.Host;
import io.polarj.server.config.Hosts;
import io.polarj.server.config.InstanceSettings;
import io.polarj.server.config.StartException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code instance create} and {@code instance set} share. */
@NullMarked
final class SpecOptions {
  @Option(
      names = "--replicas",
      paramLabel = "N",
      description =
          "Number of read replicas, 0 to 6 (at first 0). On several hosts, each node needs a host.")
  private @Nullable Integer replicas;

  @Option(
      names = "--hosts",
      paramLabel = "HOST",
      split = ",",
      description = "On several hosts: those that run a node each (at first the least used).")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "The primary's port, open only on the instance's hosts (at first from instance.ports, on all hosts).")
  private @Nullable Integer port;

  @Option(names = "--protect", negatable = true, description = "Refuse to delete the instance.")
  private @Nullable Boolean protect;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "A setting of this instance. Repeatable.")
  private Map<String, String> settings = new TreeMap<>();

  boolean anyGiven() {
    return replicas != null
        || !hosts.isEmpty()
        || port != null
        || protect != null
        || !settings.isEmpty();
  }

  InstanceSpec applyTo(InstanceSpec old, InstanceAdmin admin) {
    int count =
        Objects.requireNonNullElse(replicas, hosts.isEmpty() ? old.replicas() : hosts.size() - 1);
    if (count < 0 || count > InstanceSpec.MAX_REPLICAS) {
      throw new StartException("an instance has 0 to " + InstanceSpec.MAX_REPLICAS + " replicas");
    }
    if (port != null && (port == 0 || port != old.primaryPort())) {
      admin.requireFreePort(port);
    }
    Map<String, String> values = new TreeMap<>(old.settings());
    settings.forEach((key, value) -> values.put(InstanceSettings.requireOwn(key), value));
    int needed = admin.cluster().hosts().hostsFor(count + 1);
    return new InstanceSpec(
        hosts.isEmpty()
            ? chosenHosts(needed, old.hosts(), admin)
            : namedHosts(needed, admin.cluster().hosts()),
        count,
        old.firstPort(),
        Objects.requireNonNullElse(port, old.ownPort()),
        Objects.requireNonNullElse(protect, old.deletionProtected()),
        values,
        old.trusted());
  }

  private List<String> namedHosts(int needed, Hosts all) {
    if (!hosts.stream().allMatch(host -> all.named(host).runs(Host.Role.DATABASE))
        || hosts.size() != needed
        || Set.copyOf(hosts).size() != needed) {
      throw new StartException(
          "--hosts must name "
              + needed
              + " different hosts with the role database, one for each node");
    }
    return hosts;
  }

  private static List<String> chosenHosts(int needed, List<String> present, InstanceAdmin admin) {
    List<Host> candidates =
        present.size() >= needed
            ? List.of()
            : HostChoice.candidates(admin.data(), admin.cluster(), admin.settings());
    List<String> chosen = new ArrayList<>();
    if (!InstanceAdmin.within(
        InstanceAdmin.REPORT_LIMIT,
        () -> {
          chosen.clear();
          chosen.addAll(HostChoice.choose(needed, present, candidates, admin.records().read()));
          return chosen.size() == needed;
        })) {
      throw new StartException(
          "the instance needs %d running hosts with the role database, and finds %d; start more, or lower --replicas"
              .formatted(needed, chosen.size()));
    }
    return chosen;
  }
}
