package io.polarj.server.monitor;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Link;
import io.polarj.sql.protocol.MySqlServer;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers snapshot requests without blocking the node's loop. Drops requests while overloaded. */
public final class SnapshotService {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotService.class);
  private static final int MAX_CONCURRENT = 16;

  private final EventLoop loop;
  private final Supplier<Optional<MySqlServer>> server;
  private final Semaphore slots = new Semaphore(MAX_CONCURRENT);

  public SnapshotService(EventLoop loop, Supplier<Optional<MySqlServer>> server) {
    this.loop = loop;
    this.server = server;
  }

  public void onRequest(Link from, SnapshotCodec.Request request) {
    if (slots.tryAcquire()) {
      Thread.startVirtualThread(() -> answer(from, request.id()));
    }
  }

  private void answer(Link from, long id) {
    try {
      SnapshotCodec.Reply reply =
          SnapshotCodec.Reply.of(id, server.get().map(MySqlServer::context).map(NodeSnapshot::of));
      loop.execute(() -> from.send(reply));
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot report this node's statistics: {}", e.toString());
    } finally {
      slots.release();
    }
  }
}
