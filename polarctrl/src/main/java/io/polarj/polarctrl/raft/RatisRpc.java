package io.polarj.polarctrl.raft;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * Plugs the cluster's network into Ratis as its transport. Ratis thereby uses the cluster's mutual
 * TLS and cluster ID check, opens no socket of its own, and offers no client or admin service.
 */
final class RatisRpc implements RaftServerRpc, ServerFactory {
  /** Messages are dropped while a connection is down, so a lost one must be repeated soon. */
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(500);

  /** For requests that the receiver syncs to its disk. */
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(2);

  /** Ratis' server-to-server requests. The names are sent. */
  enum Method {
    REQUEST_VOTE,
    APPEND_ENTRIES,
    INSTALL_SNAPSHOT,
    START_LEADER_ELECTION
  }

  /** Sends a request and waits for its reply. */
  interface Caller {
    byte[] call(String member, Method method, byte[] request, Duration timeout) throws IOException;
  }

  /** Ratis instantiates this class by its name. */
  static final class Type implements RpcType {
    @Override
    public String name() {
      return Type.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      return parameters.getNonNull(name(), RatisRpc.class);
    }
  }

  private final Caller caller;

  RatisRpc(Caller caller) {
    this.caller = caller;
  }

  /** Executes a request that another member has sent. */
  static byte[] serve(RaftServer server, Method method, byte[] request) throws IOException {
    MessageLite reply =
        switch (method) {
          case REQUEST_VOTE -> server.requestVote(RequestVoteRequestProto.parseFrom(request));
          case APPEND_ENTRIES -> server.appendEntries(AppendEntriesRequestProto.parseFrom(request));
          case INSTALL_SNAPSHOT ->
              server.installSnapshot(InstallSnapshotRequestProto.parseFrom(request));
          case START_LEADER_ELECTION ->
              server.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(request));
        };
    return reply.toByteArray();
  }

  Parameters parameters() {
    Parameters parameters = new Parameters();
    parameters.put(getRpcType().name(), this, RatisRpc.class);
    return parameters;
  }

  @Override
  public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    return RequestVoteReplyProto.parseFrom(
        call(request.getServerRequest(), Method.REQUEST_VOTE, request, LONG_TIMEOUT));
  }

  @Override
  public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
      throws IOException {
    Duration timeout = request.getEntriesCount() == 0 ? SHORT_TIMEOUT : LONG_TIMEOUT;
    return AppendEntriesReplyProto.parseFrom(
        call(request.getServerRequest(), Method.APPEND_ENTRIES, request, timeout));
  }

  @Override
  public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
      throws IOException {
    return InstallSnapshotReplyProto.parseFrom(
        call(request.getServerRequest(), Method.INSTALL_SNAPSHOT, request, LONG_TIMEOUT));
  }

  @Override
  public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
      throws IOException {
    return StartLeaderElectionReplyProto.parseFrom(
        call(request.getServerRequest(), Method.START_LEADER_ELECTION, request, SHORT_TIMEOUT));
  }

  private byte[] call(
      RaftRpcRequestProto header, Method method, MessageLite request, Duration timeout)
      throws IOException {
    return caller.call(header.getReplyId().toStringUtf8(), method, request.toByteArray(), timeout);
  }

  @Override
  public RpcType getRpcType() {
    return new Type();
  }

  @Override
  public RaftServerRpc newRaftServerRpc(RaftServer server) {
    return this;
  }

  /** Members have no address in Ratis: the host name in a member ID selects the link. */
  @Override
  public InetSocketAddress getInetSocketAddress() {
    return null;
  }

  // PeerNetwork manages the links and their reconnection, so the rest has nothing to do.

  @Override
  public void addRaftPeers(Collection<RaftPeer> peers) {}

  @Override
  public void handleException(RaftPeerId peer, Exception cause, boolean reconnect) {}

  @Override
  public void start() {}

  @Override
  public void close() {}
}
