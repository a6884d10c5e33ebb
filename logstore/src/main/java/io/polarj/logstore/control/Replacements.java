package io.polarj.logstore.control;

import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Member;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Assigns a different spare to each lost member, for {@link Directory#spareFor}. */
@NullMarked
public final class Replacements {
  private final Map<Member, Member> spareByLost = new HashMap<>();
  private Spares spares = new Spares(List.of(), List.of());

  /** Starts over with a newer list. An unused choice must not keep a spare from another member. */
  public void offer(Spares running) {
    spares = running;
    spareByLost.clear();
  }

  public Optional<Member> spareFor(Member lost, Grant grant) {
    Layout layout = grant.layout();
    boolean isLogNode = layout.hasLogNode(lost.id());
    List<Member> members = isLogNode ? grant.allNodes() : layout.pageServers();
    List<Member> running = isLogNode ? spares.logNodes() : spares.pageServers();
    spareByLost.values().removeIf(members::contains);
    List<Member> taken =
        Stream.concat(
                members.stream().filter(member -> !member.equals(lost)),
                spareByLost.values().stream())
            .toList();
    List<Member> others = running.stream().filter(spare -> !members.contains(spare)).toList();
    return Optional.ofNullable(
        spareByLost.computeIfAbsent(
            lost, _ -> Placement.choose(others, lost.zone(), taken).orElse(null)));
  }
}
