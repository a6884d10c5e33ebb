package io.polarj.logstore.protocol;

import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The right to write the log in one epoch. The control plane keeps the newest grant, derives the
 * next with the methods below, and stores it durably before any writer sees it. It must never give
 * one epoch to two writers.
 *
 * @param writerEpoch the first of the consecutive epochs that this writer has held
 * @param firstLsn the LSN at which the log began
 * @param formerNodes earlier sets of log nodes that may hold commits which the present set lacks
 */
public record Grant(
    long epoch, long writerEpoch, long firstLsn, Layout layout, List<List<Member>> formerNodes) {

  public Grant {
    formerNodes = formerNodes.stream().map(List::copyOf).toList();
    if (writerEpoch < 0 || writerEpoch > epoch || firstLsn < 0) {
      throw new IllegalArgumentException(
          "invalid grant: epochs %d to %d, first LSN %d".formatted(writerEpoch, epoch, firstLsn));
    }
  }

  /** The state of a new log, which no writer holds yet. */
  public static Grant initial(long firstLsn, Layout layout) {
    return new Grant(0, 0, firstLsn, layout, List.of());
  }

  /**
   * Discards the log and the pages. A new log begins at the LSN, without a writer. Each member is
   * replaced by the spare at its address, if it has lost its data, and otherwise by its {@link
   * Member#successorId successor}.
   */
  public Grant startOver(long newFirstLsn, List<Member> spares) {
    UnaryOperator<Member> empty =
        member ->
            spares.stream()
                .filter(spare -> spare.address().equals(member.address()) && !spare.equals(member))
                .findFirst()
                .orElseGet(member::successor);
    Layout next =
        new Layout(
            layout.logNodes().stream().map(empty).toList(),
            layout.pageServers().stream().map(empty).toList(),
            layout.vacancies(),
            layout.followerIds());
    return new Grant(epoch + 1, 0, newFirstLsn, next, List.of());
  }

  /** The grant for a writer that starts, and must recover the log. */
  public Grant forNewWriter() {
    return new Grant(epoch + 1, epoch + 1, firstLsn, layout, formerNodes);
  }

  /** A new epoch for the same writer. */
  public Grant renew() {
    return withLayout(layout);
  }

  /** A new epoch for the same writer, with other members. */
  public Grant withLayout(Layout next) {
    List<List<Member>> former = new ArrayList<>(formerNodes);
    if (!next.logNodes().equals(layout.logNodes())) {
      former.add(layout.logNodes());
    }
    return new Grant(epoch + 1, writerEpoch, firstLsn, next, former);
  }

  /** Forgets the former nodes. A write quorum must have {@link NodeStatus#acknowledges joined}. */
  public Grant established() {
    return new Grant(epoch, writerEpoch, firstLsn, layout, List.of());
  }

  /** The present and former log nodes. */
  public List<Member> allNodes() {
    Set<Member> nodes = new LinkedHashSet<>(layout.logNodes());
    formerNodes.forEach(nodes::addAll);
    return List.copyOf(nodes);
  }

  /** Whether the nodes include a read quorum of the present set and of every former set. */
  public boolean isReadQuorum(Predicate<Member> included) {
    return Stream.concat(Stream.of(layout.logNodes()), formerNodes.stream())
        .allMatch(nodes -> nodes.stream().filter(included).count() >= Layout.READ_QUORUM);
  }

  public void writeTo(MessageWriter out) {
    out.putLong(epoch).putLong(writerEpoch).putLong(firstLsn);
    layout.writeTo(out);
    Wire.putList(out, formerNodes, (nodes, to) -> Wire.putList(to, nodes, Member::writeTo));
  }

  public static Grant readFrom(MessageReader in) {
    return new Grant(
        in.getLong(),
        in.getLong(),
        in.getLong(),
        Layout.readFrom(in),
        Wire.getList(in, from -> Wire.getList(from, Member::readFrom)));
  }
}
