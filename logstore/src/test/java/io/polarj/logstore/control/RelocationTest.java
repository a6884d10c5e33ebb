package io.polarj.logstore.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Member;
import io.polarj.platform.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Each host is named after its zone. Host {@code a1} is drained, and {@code a2} has spares. */
@NullMarked
class RelocationTest {
  private final List<Member> nodes =
      List.of(
          member(1, "a1"),
          member(2, "a2"),
          member(3, "b"),
          member(4, "b"),
          member(5, "c"),
          member(6, "c"));
  private final List<Member> servers = List.of(member(7, "a1"), member(8, "b"), member(9, "c"));
  private final Member spareNode = member(10, "a2");
  private final Member spareServer = member(11, "a2");
  private final List<Member> serving =
      new ArrayList<>(Stream.concat(nodes.stream(), servers.stream()).toList());
  private Grant grant = Grant.initial(0, new Layout(nodes, servers, List.of()));

  private static Member member(int id, String host) {
    return new Member(id, host.substring(0, 1), new Address(host, id));
  }

  private boolean step() {
    var spares = new Spares(List.of(member(12, "b"), spareNode), List.of(spareServer));
    Optional<Layout> next = new Relocation(Set.of("a1"), spares, serving).next(grant);
    next.ifPresent(layout -> grant = grant.withLayout(layout));
    return next.isPresent();
  }

  @Test
  void aPageServerLeavesOnlyAfterItsReplacementServes() {
    assertThat(step()).isTrue();
    assertThat(grant.layout().logNodes()).contains(spareNode).doesNotContain(nodes.getFirst());
    assertThat(step()).as("before the new log nodes are established").isFalse();
    grant = grant.established();
    assertThat(step()).isTrue();
    assertThat(step()).isFalse();
    assertThat(grant.layout().pageServers()).containsAll(servers).contains(spareServer);
    serving.add(spareServer);
    assertThat(step()).isTrue();
    assertThat(step()).isFalse();
    assertThat(grant.layout().pageServers()).hasSize(3).doesNotContain(servers.getFirst());
  }

  private Optional<Layout> withSpare(Member spare) {
    return new Relocation(Set.of(), new Spares(List.of(spare), List.of()), serving).next(grant);
  }

  @Test
  void logNodesOfOneHostSpreadToAnotherHostOfTheirZone() {
    assertThat(withSpare(member(12, "b"))).as("a spare on the same host").isEmpty();
    assertThat(withSpare(spareNode)).as("a spare in another zone").isEmpty();
    assertThat(withSpare(member(12, "b2")).orElseThrow().logNodesSharingAHost())
        .isEqualTo(nodes.subList(4, 6));

    serving.remove(nodes.getFirst());
    assertThat(withSpare(member(12, "b2"))).as("while a log node is down").isEmpty();
  }

  @Test
  void aLogNodeStaysWhileCommitsNeedIt() {
    serving.removeAll(nodes.subList(4, 6));
    assertThat(step()).isTrue();
    assertThat(step()).isFalse();
    assertThat(grant.layout().logNodes()).isEqualTo(nodes);
  }
}
