package io.polarj.logstore.protocol;

import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The members of a log.
 *
 * @param logNodes six nodes, at most two in a zone
 * @param pageServers at least one in each zone that has a log node, counting the vacancies
 * @param vacancies page servers that were lost and await a spare. No redo is kept for them.
 * @param followerIds other readers for which the log nodes keep redo, such as an archiver
 */
public record Layout(
    List<Member> logNodes,
    List<Member> pageServers,
    List<Member> vacancies,
    List<Long> followerIds) {
  public static final int COPIES = 6;
  public static final int WRITE_QUORUM = 4;

  /** Intersects every write quorum. */
  public static final int READ_QUORUM = COPIES - WRITE_QUORUM + 1;

  public Layout {
    logNodes = List.copyOf(logNodes);
    pageServers = List.copyOf(pageServers);
    vacancies = List.copyOf(vacancies);
    followerIds = List.copyOf(followerIds);
    if (pageServers.isEmpty()) {
      throw new IllegalArgumentException("a log needs a page server");
    }
    if (logNodes.size() != COPIES) {
      throw new IllegalArgumentException(
          "a log needs " + COPIES + " log nodes, not " + logNodes.size());
    }
    for (Member node : logNodes) {
      if (countIn(node.zone(), logNodes) > COPIES - WRITE_QUORUM) {
        throw new IllegalArgumentException(
            "zone " + node.zone() + " has more than two log nodes, so its loss would stop writes");
      }
      if (countIn(node.zone(), pageServers) + countIn(node.zone(), vacancies) == 0) {
        throw new IllegalArgumentException("zone " + node.zone() + " needs a page server");
      }
    }
    Set<Long> ids = new HashSet<>(followerIds);
    logNodes.forEach(node -> ids.add(node.id()));
    pageServers.forEach(server -> ids.add(server.id()));
    if (ids.size() != COPIES + pageServers.size() + followerIds.size()) {
      throw new IllegalArgumentException("the members of a log need distinct IDs");
    }
  }

  /** A layout without vacancies. */
  public Layout(List<Member> logNodes, List<Member> pageServers, List<Long> followerIds) {
    this(logNodes, pageServers, List.of(), followerIds);
  }

  private static int countIn(String zone, List<Member> members) {
    int count = 0;
    for (Member member : members) {
      count += member.zone().equals(zone) ? 1 : 0;
    }
    return count;
  }

  public boolean hasLogNode(long id) {
    return logNodes.stream().anyMatch(node -> node.id() == id);
  }

  /** The log nodes whose host has another one, so that its loss would take both. */
  public List<Member> logNodesSharingAHost() {
    List<String> hosts = logNodes.stream().map(node -> node.address().host()).toList();
    return logNodes.stream()
        .filter(node -> Collections.frequency(hosts, node.address().host()) > 1)
        .toList();
  }

  /** The readers that must have stored redo before the log nodes release it. */
  public List<Long> holderIds() {
    return Stream.concat(pageServers.stream().map(Member::id), followerIds.stream()).toList();
  }

  /** Removes a page server for which there is no spare yet. */
  public Layout vacate(Member lost) {
    if (!pageServers.contains(lost)) {
      throw new IllegalArgumentException(lost + " is not a page server of the log");
    }
    return new Layout(logNodes, without(pageServers, lost), with(vacancies, lost), followerIds);
  }

  private static List<Member> with(List<Member> members, Member added) {
    return Stream.concat(members.stream(), Stream.of(added)).toList();
  }

  private static List<Member> without(List<Member> members, Member removed) {
    return members.stream().filter(member -> !member.equals(removed)).toList();
  }

  /** Replaces a log node or a page server, or fills a vacancy. */
  public Layout replace(Member lost, Member spare) {
    if (vacancies.contains(lost)) {
      return new Layout(logNodes, with(pageServers, spare), without(vacancies, lost), followerIds);
    }
    if (!logNodes.contains(lost) && !pageServers.contains(lost)) {
      throw new IllegalArgumentException(lost + " is not a member of the log");
    }
    UnaryOperator<Member> swap = member -> member.equals(lost) ? spare : member;
    return new Layout(
        logNodes.stream().map(swap).toList(),
        pageServers.stream().map(swap).toList(),
        vacancies,
        followerIds);
  }

  void writeTo(MessageWriter out) {
    Wire.putList(out, logNodes, Member::writeTo);
    Wire.putList(out, pageServers, Member::writeTo);
    Wire.putList(out, vacancies, Member::writeTo);
    Wire.putList(out, followerIds, (id, to) -> to.putLong(id));
  }

  static Layout readFrom(MessageReader in) {
    return new Layout(
        Wire.getList(in, Member::readFrom),
        Wire.getList(in, Member::readFrom),
        Wire.getList(in, Member::readFrom),
        Wire.getList(in, MessageReader::getLong));
  }
}
