package io.polarj.verify.loss;

import io.polarj.server.config.Hosts;
import io.polarj.server.config.StorageMode;
import io.polarj.server.config.TopologyFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The topologies of the manual, in both storage modes. */
@NullMarked
enum Deployment {
  THREE_HOSTS(StorageMode.POLARFS, 1),
  THREE_HOSTS_IN_LOG_MODE(StorageMode.LOG, 1),
  THREE_ZONES(StorageMode.POLARFS, 2),
  THREE_ZONES_IN_LOG_MODE(StorageMode.LOG, 2);

  private static final List<String> ZONES = List.of("a", "b", "c");

  private final StorageMode mode;
  private final int hostsPerZone;

  Deployment(StorageMode mode, int hostsPerZone) {
    this.mode = mode;
    this.hostsPerZone = hostsPerZone;
  }

  boolean usesLog() {
    return mode == StorageMode.LOG;
  }

  /** Each host has one copy. */
  int copies() {
    return ZONES.size() * hostsPerZone;
  }

  /** A host is named after its zone, as in {@code b2}. */
  List<String> hosts() {
    return ZONES.stream()
        .flatMap(zone -> IntStream.rangeClosed(1, hostsPerZone).mapToObj(n -> zone + n))
        .toList();
  }

  static String zoneOf(String host) {
    return host.substring(0, 1);
  }

  /** Whether a new log has its zone's page server there. */
  boolean hasPageServer(String host) {
    return usesLog() && host.endsWith("1");
  }

  Hosts topology() {
    StringBuilder text =
        new StringBuilder(
            "cluster.id = 1\nstorage.copies = %d\nstorage.mode = %s\n".formatted(copies(), mode));
    for (String host : hosts()) {
      text.append(
          "[host %s]\nid = %d\naddress = %s\n".formatted(host, hosts().indexOf(host) + 1, host));
      text.append(this == THREE_HOSTS ? "" : "zone = " + zoneOf(host) + "\n");
    }
    try {
      return TopologyFile.parse(Path.of(name()), text.toString()).identity("a1").hosts();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Every set of hosts. */
  Stream<List<String>> subsets() {
    List<String> all = hosts();
    return IntStream.range(0, 1 << all.size())
        .mapToObj(
            bits -> all.stream().filter(host -> (bits >> all.indexOf(host) & 1) != 0).toList());
  }

  /** The largest losses that the manual promises to survive: a zone, and any second zone's host. */
  List<List<String>> promisedLosses() {
    return subsets()
        .filter(lost -> lost.size() == copies() / 2)
        .filter(lost -> ZONES.stream().anyMatch(zone -> lost.containsAll(hostsOf(zone))))
        .toList();
  }

  private List<String> hostsOf(String zone) {
    return hosts().stream().filter(host -> zoneOf(host).equals(zone)).toList();
  }

  /** Equal for two sets if renaming zones, and hosts with equal roles, turns one into the other. */
  List<String> shapeOf(List<String> lost) {
    return ZONES.stream()
        .map(zone ->
            hostsOf(zone).stream()
                .filter(lost::contains)
                .map(host -> hasPageServer(host) ? "P" : "S")
                .sorted()
                .collect(Collectors.joining()))
        .sorted()
        .toList();
  }
}
