package io.polarj.logstore.protocol;

import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A role's outgoing links, which it opens on first use. Confined to the role's loop. */
public final class Links implements AutoCloseable {
  private final Network network;
  private final Consumer<Message> replies;
  private final Map<Long, Link> byMemberId = new LinkedHashMap<>();
  private boolean closed;

  public Links(Network network, Consumer<Message> replies) {
    this.network = network;
    this.replies = replies;
  }

  public void send(Member member, Message message) {
    if (closed) {
      return;
    }
    Link link = byMemberId.get(member.id());
    if (link == null) {
      link = network.connect(member.address(), this::onReply);
      byMemberId.put(member.id(), link);
    }
    link.send(message);
  }

  private void onReply(Link from, Message message) {
    if (!closed) {
      replies.accept(message);
    }
  }

  /** Closes the links to all other members. */
  public void retain(Collection<Member> members) {
    for (long id : List.copyOf(byMemberId.keySet())) {
      if (members.stream().noneMatch(member -> member.id() == id)) {
        byMemberId.remove(id).close();
      }
    }
  }

  /** Nothing is sent or delivered afterwards. */
  @Override
  public void close() {
    closed = true;
    retain(List.of());
  }
}
