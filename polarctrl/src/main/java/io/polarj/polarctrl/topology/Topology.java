package io.polarj.polarctrl.topology;

import io.polarj.platform.net.Address;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The durable record of a volume's database nodes, sorted by name, and of their primary. */
public record Topology(String volume, Appointment appointment, List<Member> members) {
  /** One primary and 15 replicas. */
  public static final int MAX_MEMBERS = 16;

  public Topology {
    members = members.stream().sorted(Comparator.comparing(Member::name)).toList();
  }

  public static Topology empty(String volume) {
    return new Topology(volume, new Appointment(0, "", 0, 0), List.of());
  }

  public Optional<Member> member(String name) {
    return members.stream().filter(member -> member.name().equals(name)).findFirst();
  }

  /** The appointed member; empty while the post is vacant. */
  public Optional<Member> primary() {
    return member(appointment.node()).filter(appointment::names);
  }

  Topology with(Member member) {
    List<Member> all = new ArrayList<>(without(member.name()).members);
    all.add(member);
    return new Topology(volume, appointment, all);
  }

  Topology without(String name) {
    return new Topology(
        volume,
        appointment,
        members.stream().filter(member -> !member.name().equals(name)).toList());
  }

  Topology vacated() {
    return new Topology(
        volume,
        new Appointment(appointment.term(), appointment.node(), 0, appointment.afterEpoch()),
        members);
  }

  /** Gives the primary the port that leads to it on every host of a multi-host cluster. */
  public Topology withPrimaryOn(int port) {
    return primary()
        .map(member -> with(member.at(new Address(member.sqlAddress().host(), port))))
        .orElse(this);
  }

  /** A host's ports belong to roles, so the new primary swaps with a predecessor on its host. */
  Topology appointing(Member next, long term, long afterEpoch) {
    Topology swapped =
        member(appointment.node())
            .filter(old -> old.sqlAddress().host().equals(next.sqlAddress().host()))
            .map(old -> with(old.at(next.sqlAddress())).with(next.at(old.sqlAddress())))
            .orElse(this);
    return new Topology(
        volume,
        new Appointment(term, next.name(), next.incarnation(), afterEpoch),
        swapped.members);
  }
}
