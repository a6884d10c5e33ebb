package io.polarj.logstore.reader;

import io.polarj.logstore.LogSettings;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.Links;
import io.polarj.logstore.protocol.LogMessage.Read;
import io.polarj.logstore.protocol.LogMessage.ReadReply;
import io.polarj.logstore.protocol.Member;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import java.util.List;

/**
 * Follows the durable log from an LSN. It delivers every batch once and in order, and never one
 * that a recovery could cut. It reads from one node at a time, and moves to the next when that one
 * has nothing new or does not answer. Sans-I/O: all methods run on its loop.
 */
public final class LogReader implements AutoCloseable {
  /** A node answers within a tick, even if it has no redo. */
  private static final int TIMEOUT_TICKS = 3;

  /** One request in this many also goes to a nearer node, which takes over if it has the redo. */
  private static final int RETURN_INTERVAL = 32;

  /** The reader's owner. Its methods run on the loop, and may call the reader. */
  public interface Listener {
    /**
     * The next batch. The first starts before the requested LSN if that lies within a batch; the
     * listener then skips the groups that it has.
     */
    void batch(Batch batch);

    /** The reader has stopped, because the log now starts at that LSN, after its position. */
    void released(long startLsn);
  }

  private final EventLoop loop;
  private final LogSettings settings;
  private final Listener listener;
  private final Links links;
  private final HoldReports reports;
  private List<Member> nodes;
  private int node;
  private long lsn;
  private long requestId;

  private Timer timeout = () -> {};
  private boolean requesting;
  private boolean paused = true;
  private boolean closed;

  /** Creates a paused reader. It asks the nodes in their order, so list the nearest first. */
  public LogReader(
      EventLoop loop,
      Network network,
      LogSettings settings,
      List<Member> nodes,
      long fromLsn,
      Listener listener) {
    this.loop = loop;
    this.settings = settings;
    this.nodes = List.copyOf(nodes);
    this.lsn = fromLsn;
    this.listener = listener;
    this.links = new Links(network, this::onReply);
    this.reports = new HoldReports(links);
  }

  /** The end of the last batch delivered. */
  public long lsn() {
    return lsn;
  }

  /** Follows a change of the log's members. */
  public void useNodes(List<Member> next) {
    nodes = List.copyOf(next);
    node %= nodes.size();
    links.retain(nodes);
  }

  /** Requests no more redo. The batches of a request in flight are still delivered. */
  public void pause() {
    paused = true;
  }

  public void resume() {
    paused = false;
    if (!requesting) {
      request();
    }
  }

  /** See {@link HoldReports#send}. */
  public void hold(long holderId, long epoch, long storedLsn, long appliedLsn) {
    reports.send(nodes, holderId, epoch, storedLsn, appliedLsn);
  }

  private void request() {
    requesting = !paused && !closed;
    if (requesting) {
      Member member = nodes.get(node);
      links.send(member, new Read(member.id(), ++requestId, lsn));
      timeout = loop.schedule(TIMEOUT_TICKS * settings.tickNanos(), this::askNextNode);
      if (node > 0 && requestId % RETURN_INTERVAL == 0) {
        int nearer = (int) (requestId / RETURN_INTERVAL % node);
        // A negative request ID names the node.
        links.send(nodes.get(nearer), new Read(nodes.get(nearer).id(), ~nearer, lsn));
      }
    }
  }

  private void askNextNode() {
    node = (node + 1) % nodes.size();
    request();
  }

  private void onReply(Message message) {
    if (!(message instanceof ReadReply reply)) {
      return;
    }
    if (reply.startLsn() > lsn) {
      close();
      listener.released(reply.startLsn());
      return;
    }
    // A late reply is as good as any, so a reader progresses even if every node is slow.
    for (Batch batch : reply.batches()) {
      if (!closed && batch.startLsn() <= lsn && batch.endLsn() > lsn) {
        lsn = batch.endLsn();
        listener.batch(batch);
      }
    }
    if (reply.requestId() < 0 && !reply.batches().isEmpty()) {
      node = (int) Math.min(node, ~reply.requestId());
    }
    if (requesting && reply.requestId() == requestId) {
      timeout.cancel();
      if (reply.batches().isEmpty()) {
        askNextNode();
      } else {
        request();
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    timeout.cancel();
    links.close();
  }
}
