package io.polarj.logstore.control;

import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Chooses the members of a log from the spares. */
@NullMarked
public final class Placement {
  private static final int ZONES = 3;
  private static final int NODES_PER_ZONE = Layout.COPIES / ZONES;

  /**
   * The holder under which the primary keeps redo for recovery, replicas, standbys and the archive.
   */
  public static final long PRIMARY_HOLDER_ID = 1;

  private Placement() {}

  /** Two log nodes and a page server in each of three zones, if there are enough spares. */
  public static Optional<Layout> first(Spares spares) {
    List<Member> nodes = new ArrayList<>();
    List<Member> servers = new ArrayList<>();
    for (String zone :
        spares.pageServers().stream().map(Member::zone).distinct().sorted().toList()) {
      List<Member> chosen = new ArrayList<>();
      for (int i = 0; i < NODES_PER_ZONE; i++) {
        choose(spares.logNodes(), zone, chosen).ifPresent(chosen::add);
      }
      if (chosen.size() == NODES_PER_ZONE && servers.size() < ZONES) {
        nodes.addAll(chosen);
        servers.add(choose(spares.pageServers(), zone, List.of()).orElseThrow());
      }
    }
    return servers.size() < ZONES
        ? Optional.empty()
        : Optional.of(new Layout(nodes, servers, List.of(PRIMARY_HOLDER_ID)));
  }

  /** A spare of the zone that is not taken, if possible on a host that has none of those. */
  static Optional<Member> choose(List<Member> spares, String zone, List<Member> taken) {
    Set<String> hosts =
        taken.stream().map(member -> member.address().host()).collect(Collectors.toSet());
    return spares.stream()
        .filter(spare -> spare.zone().equals(zone) && !taken.contains(spare))
        .min(
            Comparator.comparing((Member spare) -> hosts.contains(spare.address().host()))
                .thenComparing(Member::address));
  }
}
