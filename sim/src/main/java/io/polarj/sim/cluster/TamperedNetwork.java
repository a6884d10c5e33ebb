package io.polarj.sim.cluster;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.FollowerRead;
import io.polarj.storage.protocol.NodeHeartbeat;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.raft.BugInjector;
import io.polarj.storage.raft.InjectedBug;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Injects bugs by rewriting messages, so that the code under test needs no switch for them. */
@NullMarked
final class TamperedNetwork implements Network {
  private final Network network;
  private final BugInjector bugs;
  private final List<ServerNode> nodes;

  /** {@code nodes} are the ChunkServers from which the network's owner may read. */
  TamperedNetwork(Network network, BugInjector bugs, List<ServerNode> nodes) {
    this.network = network;
    this.bugs = bugs;
    this.nodes = nodes;
  }

  private Message rewrite(Address peer, Message message) {
    return switch (message) {
      case FollowerRead read when bugs.injects(InjectedBug.READ_BEYOND_APPLIED_PREFIX) ->
          waiveIndexIfLogged(peer, read);
      case WriteReply reply
          when reply.status() == Status.OK && bugs.injects(InjectedBug.IGNORE_WRITE_ORDER) ->
          new WriteReply(
              reply.chunk(),
              reply.clientId(),
              reply.sequence(),
              Status.OK,
              0,
              reply.sequence(),
              "",
              reply.snapshot());
      case NodeHeartbeat beat
          when beat.disk() == DiskState.SLOW && bugs.injects(InjectedBug.LEAD_ON_SLOW_DISK) ->
          healthy(beat);
      default -> message;
    };
  }

  private FollowerRead waiveIndexIfLogged(Address peer, FollowerRead read) {
    boolean logged =
        nodes.stream()
            .filter(node -> node.host().address().equals(peer))
            .map(node -> node.replica(read.chunk()))
            .anyMatch(replica -> replica != null && replica.status().last() >= read.index());
    return new FollowerRead(
        read.chunk(),
        read.requestId(),
        read.offset(),
        read.length(),
        read.incarnation(),
        read.term(),
        logged ? 0 : read.index());
  }

  private static NodeHeartbeat healthy(NodeHeartbeat beat) {
    return new NodeHeartbeat(
        beat.clusterId(),
        beat.node(),
        beat.incarnation(),
        beat.beat(),
        beat.address(),
        beat.failureDomain(),
        DiskState.HEALTHY,
        "",
        beat.totalBlocks(),
        beat.freeBlocks(),
        beat.chunkCount(),
        beat.maxChunks(),
        beat.reports(),
        beat.metrics());
  }

  @Override
  public void listen(Address address, MessageHandler handler) {
    network.listen(address, handler);
  }

  @Override
  public Link connect(Address peer, MessageHandler answers) {
    Link link =
        network.connect(peer, (from, message) -> answers.onMessage(from, rewrite(peer, message)));
    return new Link() {
      @Override
      public Address remote() {
        return link.remote();
      }

      @Override
      public void send(Message message) {
        link.send(rewrite(peer, message));
      }

      @Override
      public void close() {
        link.close();
      }
    };
  }

  @Override
  public void close() {
    network.close();
  }
}
