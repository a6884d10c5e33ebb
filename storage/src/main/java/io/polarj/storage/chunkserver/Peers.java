package io.polarj.storage.chunkserver;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.raft.message.RaftMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The other ChunkServers: their addresses, outgoing messages and reported free space. Urgent
 * messages are sent at the end of the loop iteration, with everything queued so far. Routine
 * heartbeats and their replies wait briefly to be batched. Confined to one event loop.
 */
final class Peers {
  private static final int MAX_BUNDLED = 512;
  private static final int MAX_BUNDLED_BYTES = 1 << 20;

  /** A bundle above this size is treated as bulk data. */
  private static final int BULK_BYTES = 4096;

  private final int self;
  private final EventLoop loop;
  private final Network network;
  private final MessageHandler handler;
  private final long batchDelayNanos;
  private final long silenceNanos;
  private final LongSupplier freeBlocks;
  private final LongSupplier logSpace;
  private final TreeMap<Integer, Peer> peers = new TreeMap<>();
  private final Stalls ownStalls;
  private boolean closed;

  Peers(
      int self,
      EventLoop loop,
      Network network,
      MessageHandler handler,
      long batchDelayNanos,
      long silenceNanos,
      LongSupplier freeBlocks,
      LongSupplier logSpace) {
    this.self = self;
    this.loop = loop;
    this.network = network;
    this.handler = handler;
    this.batchDelayNanos = batchDelayNanos;
    this.silenceNanos = silenceNanos;
    this.freeBlocks = freeBlocks;
    this.logSpace = logSpace;
    this.ownStalls = new Stalls(loop.clock(), silenceNanos);
  }

  /** Records a node's address, unless one is already known. */
  void introduce(GroupMember member) {
    if (member.node() != self) {
      peers.computeIfAbsent(member.node(), node -> new Peer(member.address()));
    }
  }

  /** Updates a node's address. */
  void moved(GroupMember member) {
    if (member.node() != self) {
      Peer peer = peers.computeIfAbsent(member.node(), node -> new Peer(member.address()));
      if (!peer.address.equals(member.address())) {
        peer.address = member.address();
        peer.link = null;
      }
    }
  }

  /**
   * Records the free space that a node has reported.
   *
   * @param ample whether its log space lets writes proceed at full speed
   */
  void heard(int node, long free, long room, boolean ample) {
    Peer peer = peers.get(node);
    if (peer != null) {
      peer.freeBlocks = free;
      peer.logSpace = room;
      peer.heardNanos = loop.clock().nanoTime();
      peer.stalls.signal(ownStalls);
      if (!ample && peer.ample) {
        peer.shortSinceNanos = peer.heardNanos;
      }
      peer.ample = ample;
    }
  }

  /** The node's free blocks as last reported; unlimited if it is silent. */
  long freeBlocks(int node) {
    return silent(node) ? Long.MAX_VALUE : peers.get(node).freeBlocks;
  }

  /** The free space of the node's log as last reported; unlimited if it is silent. */
  long logSpace(int node) {
    return silent(node) ? Long.MAX_VALUE : peers.get(node).logSpace;
  }

  /** Whether the node is short of log space, and has been for less than that long. */
  boolean brieflyShortOfLog(int node, long nanos) {
    Peer peer = peers.get(node);
    return !silent(node) && !peer.ample && loop.clock().nanoTime() - peer.shortSinceNanos < nanos;
  }

  /** Whether nothing was heard from the node lately; true for this node itself. */
  boolean silent(int node) {
    Peer peer = peers.get(node);
    return peer == null || loop.clock().nanoTime() - peer.heardNanos > silenceNanos;
  }

  /** Whether the node has lately fallen silent more than once, while this node was running. */
  boolean stutters(int node) {
    Peer peer = peers.get(node);
    return peer != null && peer.stalls.repeated();
  }

  /** Whether the node runs in this process, and therefore shares its stalls. */
  boolean inProcess(int node) {
    Peer peer = peers.get(node);
    return peer != null && link(peer).inProcess();
  }

  /** The stalls of this node, during which the silence of a peer means nothing. */
  Stalls ownStalls() {
    return ownStalls;
  }

  void send(int node, RaftMessage message) {
    Peer peer = peers.get(node);
    if (peer == null || closed) {
      return; // treated as lost
    }
    int bytes = message.roughBytes();
    if (peer.bytes + bytes > MAX_BUNDLED_BYTES || peer.messages.size() == MAX_BUNDLED) {
      flush(peer);
    }
    peer.messages.add(message);
    peer.bytes += bytes;
    if (canWait(message)) {
      if (peer.timer == null && !peer.scheduled) {
        peer.timer = loop.schedule(batchDelayNanos, () -> flush(peer));
      }
    } else if (!peer.scheduled) {
      peer.scheduled = true;
      loop.execute(() -> flush(peer));
    }
  }

  /** Sends a message at once, outside a bundle. */
  void post(int node, Message message) {
    Peer peer = peers.get(node);
    if (peer != null && !closed) {
      link(peer).send(message);
    }
  }

  /** Sends a ping after the queued messages and a report of this node's free space. */
  void ping(int node, PeerPing ping) {
    Peer peer = peers.get(node);
    if (peer != null) {
      sendBundle(peer);
      post(node, ping);
    }
  }

  Set<Integer> nodes() {
    return peers.keySet();
  }

  /** Notifies the peers whose writes may be waiting for this node's log space. */
  void announceSpace(long much) {
    if (logSpace.getAsLong() < much) {
      return;
    }
    for (Peer peer : peers.values()) {
      if (peer.announcedSpace < much) {
        sendBundle(peer);
      }
    }
  }

  void close() {
    closed = true;
    for (Peer peer : peers.values()) {
      if (peer.timer != null) {
        peer.timer.cancel();
      }
    }
  }

  private void flush(Peer peer) {
    peer.scheduled = false;
    if (peer.timer != null) {
      peer.timer.cancel();
      peer.timer = null;
    }
    if (!peer.messages.isEmpty()) {
      sendBundle(peer);
    }
  }

  private void sendBundle(Peer peer) {
    if (closed) {
      return;
    }
    Link link = link(peer);
    peer.announcedSpace = Math.max(0, logSpace.getAsLong());
    List<RaftMessage> messages = peer.messages;
    boolean bulk = peer.bytes > BULK_BYTES;
    peer.messages = new ArrayList<>();
    peer.bytes = 0;
    if (bulk) { // Heartbeats go separately, because a link may let them bypass bulk data.
      List<RaftMessage> first = new ArrayList<>();
      List<RaftMessage> rest = new ArrayList<>();
      messages.forEach(message -> (isHeartbeatOrStatus(message) ? first : rest).add(message));
      for (List<RaftMessage> part : List.of(first, rest)) {
        if (!part.isEmpty()) {
          sendBundle(peer, link, part);
        }
      }
    } else {
      sendBundle(peer, link, messages);
    }
  }

  private void sendBundle(Peer peer, Link link, List<RaftMessage> messages) {
    link.send(new PeerBundle(self, freeBlocks.getAsLong(), peer.announcedSpace, messages));
  }

  private static boolean isHeartbeatOrStatus(RaftMessage message) {
    return message instanceof RaftMessage.Heartbeat || message instanceof RaftMessage.Status;
  }

  private static boolean canWait(RaftMessage message) {
    return switch (message) {
      case RaftMessage.Heartbeat beat -> !beat.awaited();
      case RaftMessage.Status status -> !status.awaited();
      default -> false;
    };
  }

  private Link link(Peer peer) {
    if (peer.link == null) {
      peer.link = network.connect(peer.address, handler);
    }
    return peer.link;
  }

  private final class Peer {
    final Stalls stalls = new Stalls(loop.clock(), silenceNanos);
    Address address;
    Link link;
    List<RaftMessage> messages = new ArrayList<>();
    int bytes;
    boolean scheduled;
    Timer timer;
    long freeBlocks = Long.MAX_VALUE;
    long logSpace = Long.MAX_VALUE;
    long heardNanos;
    boolean ample = true;
    long shortSinceNanos;
    long announcedSpace = Long.MAX_VALUE;

    Peer(Address address) {
      this.address = address;
    }
  }
}
