package io.polarj.logstore.node;

import io.polarj.logstore.protocol.Links;
import io.polarj.logstore.protocol.LogMessage.Fetch;
import io.polarj.logstore.protocol.LogMessage.Fetched;
import io.polarj.logstore.protocol.LogProbe;
import io.polarj.logstore.protocol.Member;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import java.util.List;

/**
 * Fills a node's gaps from its peers, and learns their view, durable LSN and start LSN. It asks the
 * next peer on every tick. It stays with a peer that has sent redo, and while the node knows that
 * it is behind, it tries the others without waiting for the tick.
 */
final class Gossip implements AutoCloseable {
  private final EventLoop loop;
  private final long nodeId;
  private final LocalLog log;
  private final Links links;
  private final Runnable learned;
  private long peersEpoch;
  private List<Member> peers = List.of();
  private int peer;
  private long requestId;
  private int attemptsLeft;
  private boolean filledSinceTick;

  /** The next request waits until the log has stored up to this LSN, or 0. */
  private long resumeLsn;

  /** {@code learned} runs after each reply. */
  Gossip(EventLoop loop, Network network, long nodeId, LocalLog log, Runnable learned) {
    this.loop = loop;
    this.nodeId = nodeId;
    this.log = log;
    this.links = new Links(network, this::onReply);
    this.learned = learned;
  }

  void tick() {
    if (!filledSinceTick) {
      beginRound();
    }
    filledSinceTick = false;
  }

  void beginRound() {
    if (log.viewEpoch() != peersEpoch) {
      peersEpoch = log.viewEpoch();
      List<Member> nodes = log.view().orElseThrow().grant().allNodes();
      peers = nodes.stream().filter(node -> node.id() != nodeId).toList();
      links.retain(peers);
    }
    attemptsLeft = peers.size();
    askNextPeer();
  }

  /** Continues a transfer once the disk has caught up, so that one reply at most waits for it. */
  void resume() {
    if (resumeLsn != 0 && log.index().completeLsn() >= resumeLsn) {
      ask();
    }
  }

  private void askNextPeer() {
    if (attemptsLeft > 0) {
      attemptsLeft--;
      peer = (peer + 1) % peers.size();
      ask();
    }
  }

  private void ask() {
    resumeLsn = 0;
    Member member = peers.get(peer);
    long from = log.missingLsn();
    links.send(
        member, new Fetch(member.id(), ++requestId, log.viewEpoch(), from, log.epochAt(from)));
  }

  private void onReply(Message message) {
    if (!(message instanceof Fetched reply)) {
      return;
    }
    if (reply.view().filter(view -> view.grant().layout().hasLogNode(nodeId)).isPresent()
        && log.adopt(reply.view().get())) {
      loop.reached(LogProbe.VIEW_FROM_PEER);
    }
    // The LSNs of a newer view may refer to redo that replaces this node's.
    if (reply.status().viewEpoch() <= log.viewEpoch()) {
      log.learnDurable(reply.status().durableLsn());
      log.startAt(reply.status().startLsn());
    }
    long missing = log.missingLsn();
    log.receive(reply.batches());
    boolean filled = log.missingLsn() > missing;
    if (filled) {
      loop.reached(LogProbe.GAP_FILLED);
    }
    if (reply.requestId() == requestId) {
      proceed(filled, missing);
    }
    learned.run();
  }

  private void proceed(boolean filled, long previousMissingLsn) {
    if (filled) {
      filledSinceTick = true;
      resumeLsn = Math.max(1, previousMissingLsn);
      resume();
    } else if (log.missingLsn() < Math.max(log.durableLsn(), log.view().orElseThrow().forkLsn())) {
      askNextPeer();
    }
  }

  @Override
  public void close() {
    links.close();
  }
}
