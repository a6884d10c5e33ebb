package io.polarj.logstore.control;

import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Member;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Moves a log's working members, one step at a time: off the hosts that are being drained, and then
 * apart, if two log nodes share a host. A log node is replaced only while four others serve. A page
 * server leaves only after its replacement has all pages.
 *
 * @param drainedHosts the addresses of the hosts that are being drained
 * @param spares the spares on all other hosts
 * @param serving the members that work
 */
@NullMarked
public record Relocation(Set<String> drainedHosts, Spares spares, List<Member> serving) {
  /** The layout after the next step, if one is needed and possible now. */
  public Optional<Layout> next(Grant grant) {
    if (!grant.formerNodes().isEmpty()) {
      return Optional.empty();
    }
    Layout layout = grant.layout();
    return Stream.concat(
            layout.logNodes().stream().filter(this::leaves).map(node -> moveLogNode(layout, node)),
            layout.pageServers().stream()
                .filter(this::leaves)
                .map(server -> movePageServer(layout, server)))
        .flatMap(Optional::stream)
        .findFirst()
        .or(() -> spread(layout));
  }

  /** Waits for all six nodes, because the new one may turn out to be unreachable. */
  private Optional<Layout> spread(Layout layout) {
    if (!serving.containsAll(layout.logNodes())) {
      return Optional.empty();
    }
    return layout.logNodesSharingAHost().stream()
        .flatMap(node -> moveLogNode(layout, node).stream())
        .filter(next -> next.logNodesSharingAHost().size() < layout.logNodesSharingAHost().size())
        .findFirst();
  }

  private boolean leaves(Member member) {
    return drainedHosts.contains(member.address().host());
  }

  private Optional<Layout> moveLogNode(Layout layout, Member node) {
    List<Member> others = without(layout.logNodes(), node);
    return others.stream().filter(serving::contains).count() < Layout.WRITE_QUORUM
        ? Optional.empty()
        : Placement.choose(spares.logNodes(), node.zone(), others)
            .map(spare -> layout.replace(node, spare));
  }

  private Optional<Layout> movePageServer(Layout layout, Member server) {
    List<Member> replacements =
        layout.pageServers().stream()
            .filter(other -> other.zone().equals(server.zone()) && !leaves(other))
            .toList();
    if (replacements.isEmpty()) {
      return Placement.choose(spares.pageServers(), server.zone(), layout.pageServers())
          .map(spare ->
              withPageServers(
                  layout, Stream.concat(layout.pageServers().stream(), Stream.of(spare)).toList()));
    }
    return replacements.stream().anyMatch(serving::contains)
        ? Optional.of(withPageServers(layout, without(layout.pageServers(), server)))
        : Optional.empty();
  }

  private static List<Member> without(List<Member> members, Member removed) {
    return members.stream().filter(member -> !member.equals(removed)).toList();
  }

  private static Layout withPageServers(Layout layout, List<Member> servers) {
    return new Layout(layout.logNodes(), servers, layout.vacancies(), layout.followerIds());
  }
}
