package io.polarj.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.polarj.engine.api.LogPosition;
import io.polarj.platform.net.Address;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.proxied.LinkServer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@NullMarked
@Timeout(120)
final class SpareLinksTest {
  /** The outcome is the link's first frame, or empty if it closed without one. */
  private record Use(
      SocketLink link, boolean wasOpen, CompletableFuture<Optional<LinkFrame>> outcome) {}

  private final EventLoopGroup group =
      new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
  private final EventLoop loop = group.next();
  private final LinkSockets sockets = new LinkSockets(Optional.empty());
  private final SpareLinks spares = new SpareLinks(sockets, loop);

  /** Only names a Unix socket. */
  private final Address node = new Address(UUID.randomUUID().toString(), 1);

  @AfterEach
  void stop() {
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  private Use askForThePosition() throws Exception {
    CompletableFuture<Optional<LinkFrame>> outcome = new CompletableFuture<>();
    return loop.submit(
            () -> {
              SocketLink link =
                  spares.connect(
                      node,
                      (_, frame) -> outcome.complete(Optional.of(frame)),
                      _ -> outcome.complete(Optional.empty()));
              Use use = new Use(link, link.established(), outcome);
              link.send(LinkFrame.Signal.WANT_POSITION);
              return use;
            })
        .get();
  }

  @Test
  void laterUsersGetOpenLinksThatNobodyHasUsed() throws Exception {
    LinkServer server = new LinkServer(() -> null, () -> null, () -> LogPosition.NONE);
    Runnable stopListening = sockets.listen(node, "", server);
    Set<SocketLink> used = new HashSet<>();
    try {
      for (int open = 0; open < 40; ) {
        Use use = askForThePosition();
        assertThat(used.add(use.link)).isTrue();
        assertThat(use.outcome.get()).containsInstanceOf(LinkFrame.Position.class);
        loop.execute(use.link::close);
        open += use.wasOpen ? 1 : 0;
      }
    } finally {
      stopListening.run();
    }
  }

  @Test
  void everyUserLearnsThatTheNodeIsDown() throws Exception {
    for (int user = 0; user < 40; user++) {
      Use use = askForThePosition();
      assertThat(use.wasOpen).isFalse();
      assertThat(use.outcome.get()).isEmpty();
    }
  }

  @Test
  void aNodeOfAnotherInstanceAtTheSameAddressIsNotReached() throws Exception {
    LinkServer server = new LinkServer(() -> null, () -> null, () -> LogPosition.NONE);
    Runnable stopListening = new LinkSockets(Optional.empty(), "other").listen(node, "", server);
    try {
      assertThat(askForThePosition().outcome.get()).isEmpty();
    } finally {
      stopListening.run();
    }
  }
}
