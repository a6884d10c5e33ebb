package io.polarj.polarctrl.raft;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a Ratis server. It exchanges messages only between {@link #connect} and {@link
 * #close}.
 *
 * <p>Thread-safe. The accessors never block. Ratis may hold its lock while its disk hangs, so every
 * request runs on another thread and has a deadline.
 */
final class RaftMember implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RaftMember.class);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofMillis(1_500);
  private static final Duration RECONFIGURE_TIMEOUT = Duration.ofSeconds(12);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private final String id;
  private final StoreGroup group;
  private final RaftGroupId groupId;
  private final MemberDirectory directory;
  private final OwnerLease lease;
  private final StoreStateMachine stateMachine =
      new StoreStateMachine(
          cause -> this.failure = "its log cannot be written: " + rootMessage(cause));
  private final ExecutorService requests =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("ctrl-request").factory());
  private final ClientId client = ClientId.randomId();
  private final AtomicLong callIds = new AtomicLong();
  private RaftServer server;
  private RaftServer.Division division;
  private volatile boolean connected;
  private volatile String failure;

  private RaftMember(MemberDirectory directory, StoreGroup group, Clock clock) {
    this.id = directory.member();
    this.group = group;
    this.groupId = RaftGroupId.valueOf(MemberDirectory.uuid(group));
    this.directory = directory;
    this.lease = new OwnerLease(clock);
  }

  static RaftMember start(
      MemberDirectory directory,
      StoreGroup group,
      int snapshotInterval,
      Clock clock,
      RatisRpc.Caller network)
      throws IOException {
    RaftMember member = new RaftMember(directory, group, clock);
    try {
      member.startServer(snapshotInterval, network);
      member.requireCompleteLog();
      return member;
    } catch (IOException | RuntimeException e) {
      member.close();
      throw new IOException(rootMessage(e), e);
    }
  }

  private void startServer(int snapshotInterval, RatisRpc.Caller network) throws IOException {
    RatisRpc rpc =
        new RatisRpc((member, method, request, timeout) -> {
          requireConnected();
          if (method == RatisRpc.Method.REQUEST_VOTE) {
            syncDirectory(); // The candidate has voted for itself.
          }
          return network.call(member, method, request, timeout);
        });
    // A later member starts without a configuration, and stays passive until it receives one.
    List<String> first = group.founders().contains(id) ? group.founders() : List.of();
    server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(id))
            .setGroup(RaftGroup.valueOf(groupId, peers(first)))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setStateMachine(stateMachine)
            .setProperties(
                RatisProperties.of(
                    PrivateFiles.createDirectories(directory.ratisPath()), snapshotInterval))
            .setParameters(rpc.parameters())
            .build();
    server.start();
    division = server.getDivision(groupId);
  }

  /** Ratis accepts a directory whose segments or snapshot are gone, and would vote with it. */
  private void requireCompleteLog() throws IOException {
    RaftLog log = division.getRaftLog();
    boolean startMissing = log.getStartIndex() > log.getSnapshotIndex() + 1;
    boolean endMissing = division.getRaftConf().getLogEntryIndex() >= log.getNextIndex();
    if (startMissing || endMissing) {
      throw new IOException("a part of its Raft log is missing");
    }
  }

  void connect() {
    connected = true;
  }

  private void requireConnected() throws IOException {
    if (!connected || failure != null) {
      throw new IOException("the member " + id + " is not running");
    }
  }

  byte[] serve(RatisRpc.Method method, byte[] request) throws IOException {
    requireConnected();
    long term = term();
    long nextIndex = division.getRaftLog().getNextIndex();
    byte[] reply = RatisRpc.serve(server, method, request);
    // A plain heartbeat must not wait for a busy disk.
    if (method != RatisRpc.Method.APPEND_ENTRIES
        || term != term()
        || nextIndex != division.getRaftLog().getNextIndex()) {
      syncDirectory();
    }
    return reply;
  }

  /** Ratis does not sync the directory after it has created a segment or replaced its vote. */
  private void syncDirectory() throws IOException {
    try {
      PrivateFiles.sync(directory.currentPath(group));
    } catch (IOException e) {
      if (!Thread.currentThread().isInterrupted()) {
        failure = "its directory cannot be synced: " + e;
      }
      throw e;
    }
  }

  String id() {
    return id;
  }

  StoreGroup group() {
    return group;
  }

  OwnerLease lease() {
    return lease;
  }

  StoreStateMachine stateMachine() {
    return stateMachine;
  }

  long term() {
    return division.getInfo().getCurrentTerm();
  }

  long appliedIndex() {
    return stateMachine.getLastAppliedTermIndex().getIndex();
  }

  /** The IDs in the newest configuration. */
  List<String> members() {
    return division.getRaftConf().getCurrentPeers().stream()
        .map(peer -> peer.getId().toString())
        .sorted()
        .toList();
  }

  /** Until a change is committed, an election needs majorities of the old and the new members. */
  boolean reconfiguring() {
    RaftConfiguration configuration = division.getRaftConf();
    return !configuration.getPreviousPeers().isEmpty()
        || (division.getInfo().isLeaderReady()
            && division.getRaftLog().getLastCommittedIndex() < configuration.getLogEntryIndex());
  }

  Optional<String> leader() {
    return Optional.ofNullable(division.getInfo().getLeaderId()).map(RaftPeerId::toString);
  }

  /** Whether this member leads in that term, and has applied all entries of earlier terms. */
  boolean leads(long term) {
    DivisionInfo info = division.getInfo();
    return running()
        && info.getCurrentTerm() == term
        && info.isLeader()
        && info.isLeaderReady()
        && info.getCurrentTerm() == term
        && inConfiguration();
  }

  boolean inConfiguration() {
    return members().contains(id);
  }

  /** Ratis stops by itself after an error, a very long pause, or this member's removal. */
  boolean running() {
    return connected && failure == null && division.getInfo().isAlive();
  }

  Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  /** Returns the state machine's reply. After an exception, the entry may still be committed. */
  String write(byte[] entry) throws IOException {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(server.getId())
            .setGroupId(groupId)
            .setCallId(callIds.incrementAndGet())
            .setType(RaftClientRequest.writeRequestType())
            .setMessage(Message.valueOf(ByteString.copyFrom(entry)))
            .build();
    Callable<RaftClientReply> write =
        () -> {
          RaftClientReply reply = server.submitClientRequest(request);
          syncDirectory();
          return reply;
        };
    return await(submit(write, WRITE_TIMEOUT)).getMessage().getContent().toStringUtf8();
  }

  /** Replaces the configuration, provided that it still is {@code from}. */
  CompletableFuture<RaftClientReply> reconfigure(List<String> from, Collection<String> to) {
    SetConfigurationRequest request =
        new SetConfigurationRequest(
            client,
            server.getId(),
            groupId,
            callIds.incrementAndGet(),
            SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(peers(from))
                .setServersInNewConf(peers(to))
                .build());
    return submit(() -> server.setConfiguration(request), RECONFIGURE_TIMEOUT);
  }

  void transferLeadership(String successor) throws IOException {
    TransferLeadershipRequest request =
        new TransferLeadershipRequest(
            client,
            server.getId(),
            groupId,
            callIds.incrementAndGet(),
            RaftPeerId.valueOf(successor),
            TRANSFER_TIMEOUT.toMillis());
    await(submit(() -> server.transferLeadership(request), TRANSFER_TIMEOUT));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // orTimeout returns its receiver
  private CompletableFuture<RaftClientReply> submit(
      Callable<RaftClientReply> request, Duration timeout) {
    CompletableFuture<RaftClientReply> result = new CompletableFuture<>();
    result.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    try {
      requests.execute(() -> {
        try {
          RaftClientReply reply = request.call();
          if (!reply.isSuccess()) {
            throw new IOException(reply.getException());
          }
          result.complete(reply);
        } catch (Exception e) {
          result.completeExceptionally(e);
        }
      });
    } catch (RejectedExecutionException e) {
      result.completeExceptionally(new IOException("this instance is stopping"));
    }
    return result;
  }

  /** Waits for a future that has a deadline. */
  static <T> T await(CompletableFuture<T> future) throws IOException {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw new IOException(
          e.getCause() instanceof TimeoutException ? "the request timed out" : rootMessage(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the built-in store");
    }
  }

  private static String rootMessage(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root.getMessage() == null ? root.toString() : root.getMessage();
  }

  private static List<RaftPeer> peers(Collection<String> members) {
    return members.stream().map(member -> RaftPeer.newBuilder().setId(member).build()).toList();
  }

  /** Disconnects at once, so that the others elect a leader even if this one's disk hangs. */
  @Override
  public void close() {
    connected = false;
    try {
      if (server != null) {
        requests
            .submit(() -> {
              server.close();
              // If Ratis began to stop by itself, it may still hold the directory's lock.
              while (division != null
                  && division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSING) {
                TimeUnit.MILLISECONDS.sleep(10);
              }
              return null;
            })
            .get(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("the Raft server in {} did not stop cleanly: {}", directory.path(), e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    requests.shutdownNow();
  }
}
