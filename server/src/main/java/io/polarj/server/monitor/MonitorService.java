package io.polarj.server.monitor;

import io.polarj.pfs.volume.PfsVolume;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Link;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.protocol.ServerContext;
import io.polarj.sql.session.SessionRegistry;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the console's requests without blocking the node's loop. Drops requests while overloaded.
 */
public final class MonitorService {
  private static final Logger LOG = LoggerFactory.getLogger(MonitorService.class);
  private static final int MAX_CONCURRENT = 16;

  private final EventLoop loop;
  private final Supplier<Optional<MySqlServer>> server;
  private final Supplier<Optional<PfsVolume>> volume;
  private final Semaphore slots = new Semaphore(MAX_CONCURRENT);

  /** {@code volume} supplies the mount while this node is the writer. */
  public MonitorService(
      EventLoop loop,
      Supplier<Optional<MySqlServer>> server,
      Supplier<Optional<PfsVolume>> volume) {
    this.volume = volume;
    this.loop = loop;
    this.server = server;
  }

  public void onRequest(Link from, MonitorCodec.Request request) {
    if (slots.tryAcquire()) {
      Thread.startVirtualThread(() -> reply(from, request));
    }
  }

  private void reply(Link from, MonitorCodec.Request request) {
    try {
      Optional<MySqlServer> current = server.get();
      MonitorCodec.Reply reply =
          current.isEmpty()
              ? new MonitorCodec.Reply(request.id(), "")
              : MonitorCodec.Reply.of(request.id(), answer(request, current.get().context()));
      loop.execute(() -> from.send(reply));
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot report this node's statistics: {}", e.toString());
    } finally {
      slots.release();
    }
  }

  private Object answer(MonitorCodec.Request request, ServerContext context) throws IOException {
    SessionRegistry sessions = context.services().sessions();
    return switch (request) {
      case MonitorCodec.ReadSnapshot _ -> NodeSnapshot.of(context, Resources.read(volume.get()));
      case MonitorCodec.ReadRecent read ->
          sessions.statistics().recent().after(read.afterSequence());
      case MonitorCodec.ReadSessions _ -> SessionList.of(sessions.clients());
      case MonitorCodec.Kill kill -> sessions.killAsOperator(kill.connection(), !kill.queryOnly());
      case MonitorCodec.ReadRules _ -> new RuleRequests.Listing(context.engine().rules().list());
      case MonitorCodec.ReadPlan read -> RuleRequests.plan(read, context);
      case MonitorCodec.SetRule set -> RuleRequests.set(set, context);
    };
  }
}
