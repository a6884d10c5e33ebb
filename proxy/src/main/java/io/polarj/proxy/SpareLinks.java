package io.polarj.proxy;

import io.netty.channel.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.sql.protocol.link.LinkFrame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Opens links to other hosts ahead of their use, which saves a new session the round trips of TCP
 * and TLS. Each link that is taken is replaced, and a shortage adds one, so the spares follow the
 * rate of new sessions and disappear without any. A link is never used twice. Confined to its loop.
 */
@NullMarked
final class SpareLinks {
  private static final int MAX_PER_NODE = 16;

  /** Well below the time for which a node waits for a link's first frame. */
  private static final long LIFETIME_SECONDS = 5;

  private final LinkSockets sockets;
  private final EventLoop loop;
  private final Map<Address, Deque<SocketLink>> spares = new HashMap<>();

  SpareLinks(LinkSockets sockets, EventLoop loop) {
    this.sockets = sockets;
    this.loop = loop;
  }

  SocketLink connect(
      Address node, BiConsumer<SocketLink, LinkFrame> received, Consumer<SocketLink> closed) {
    Deque<SocketLink> ofNode = spares.computeIfAbsent(node, _ -> new ArrayDeque<>());
    SocketLink link = ofNode.pollFirst();
    if (link == null) {
      link = new SocketLink(sockets, loop, node, received, closed);
    } else {
      link.assign(received, closed);
    }
    int missing = link.established() ? 1 : 2;
    for (; missing > 0 && ofNode.size() < MAX_PER_NODE; missing--) {
      open(node, ofNode);
    }
    return link;
  }

  private void open(Address node, Deque<SocketLink> ofNode) {
    SocketLink spare =
        new SocketLink(sockets, loop, node, (link, _) -> link.close(), ofNode::remove);
    ofNode.add(spare);
    var _ =
        loop.schedule(
            () -> {
              if (ofNode.remove(spare)) {
                spare.close();
              }
            },
            LIFETIME_SECONDS,
            TimeUnit.SECONDS);
  }
}
