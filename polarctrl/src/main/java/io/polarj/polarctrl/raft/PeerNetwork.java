package io.polarj.polarctrl.raft;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.raft.PeerMessage.Call;
import io.polarj.polarctrl.raft.PeerMessage.CallReply;
import io.polarj.polarctrl.raft.PeerMessage.Probe;
import io.polarj.polarctrl.raft.PeerMessage.ProbeReply;
import io.polarj.polarctrl.raft.PeerMessage.Release;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An instance's links to the others. They carry Ratis' requests, and periodic probes that exchange
 * statuses and renew the {@link OwnerLease}. Probes are handled on the loop, which never waits for
 * Ratis or a disk. Thread-safe.
 */
final class PeerNetwork implements RatisRpc.Caller, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerNetwork.class);
  private static final long PROBE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long STATUS_LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Bounds the threads that a hanging disk can block while the leader repeats its request. */
  private static final int MAX_CONCURRENT_CALLS = 8;

  /** The instance on whose behalf the network answers. No method may block. */
  interface Local {
    PeerStatus status();

    Optional<RaftMember> member();

    /** The term whose lease this instance wants, or {@link PeerMessage#NO_TERM}. */
    long ownedTerm();
  }

  private record Report(PeerStatus status, long askedNanos) {}

  private final EventLoop loop;
  private final Local local;
  private final Map<String, Link> links = new ConcurrentHashMap<>();
  private final Map<String, Report> reports = new ConcurrentHashMap<>();
  private final Map<Long, CompletableFuture<CallReply>> calls = new ConcurrentHashMap<>();
  private final AtomicLong callIds = new AtomicLong();
  private final ExecutorService handlers =
      new ThreadPoolExecutor(
          0,
          MAX_CONCURRENT_CALLS,
          1,
          TimeUnit.MINUTES,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("ctrl-raft").factory());
  private volatile boolean closed;

  PeerNetwork(EventLoop loop, Local local) {
    this.loop = loop;
    this.local = local;
  }

  /** Must run on the loop. */
  void start(Network network, StoreSettings settings) {
    network.listen(settings.instances().get(settings.host()), this::onRequest);
    settings
        .instances()
        .forEach((host, address) -> {
          if (!host.equals(settings.host())) {
            links.put(host, network.connect(address, (_, reply) -> onReply(host, reply)));
          }
        });
    probePeriodically();
  }

  /** The statuses of the other instances that respond, by host. */
  Map<String, PeerStatus> statuses() {
    long now = loop.clock().nanoTime();
    Map<String, PeerStatus> fresh = new TreeMap<>();
    reports.forEach((host, report) -> {
      if (now - report.askedNanos() < STATUS_LIFETIME_NANOS) {
        fresh.put(host, report.status());
      }
    });
    return fresh;
  }

  /** Sends a probe ahead of time, for an owner that is waiting for its first lease. */
  void probeNow() {
    loop.execute(this::probe);
  }

  void release(RaftMember member, long term) {
    member.lease().release(term);
    loop.execute(() -> broadcast(new Release(member.group().id(), term)));
  }

  @Override
  public byte[] call(String member, RatisRpc.Method method, byte[] request, Duration timeout)
      throws IOException {
    Link link = links.get(MemberDirectory.hostOf(member));
    if (link == null) {
      throw new IOException("the topology lists no other PolarCtrl host for the member " + member);
    }
    Call call = new Call(callIds.incrementAndGet(), member, method, request);
    CompletableFuture<CallReply> pending = new CompletableFuture<>();
    calls.put(call.id(), pending);
    try {
      loop.execute(() -> link.send(call));
      CallReply reply =
          RaftMember.await(pending.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS));
      if (!reply.error().isEmpty()) {
        throw new IOException(reply.error());
      }
      return reply.reply();
    } finally {
      calls.remove(call.id());
    }
  }

  private void probePeriodically() {
    if (!closed) {
      loop.schedule(PROBE_INTERVAL_NANOS, this::probePeriodically);
      probe();
    }
  }

  private void probe() {
    Optional<RaftMember> member = local.member();
    long group = member.map(running -> running.group().id()).orElse(0L);
    Probe probe = new Probe(group, local.ownedTerm(), loop.clock().nanoTime());
    if (grant(probe)) {
      member.ifPresent(self -> self.lease().granted(probe.term(), self.id(), probe.sentNanos()));
    }
    broadcast(probe);
  }

  private void broadcast(PeerMessage message) {
    links.values().forEach(link -> link.send(message));
  }

  private boolean grant(Probe probe) {
    return probe.term() != PeerMessage.NO_TERM
        && memberOf(probe.group())
            .map(member -> member.lease().grant(probe.term(), member.term()))
            .orElse(false);
  }

  private Optional<RaftMember> memberOf(long group) {
    return local.member().filter(member -> member.group().id() == group);
  }

  private void onRequest(Link from, Message message) {
    switch (message) {
      case Probe probe -> from.send(new ProbeReply(probe, grant(probe), local.status()));
      case Release release ->
          memberOf(release.group()).ifPresent(member -> member.lease().release(release.term()));
      case Call call -> {
        try {
          handlers.execute(() -> {
            CallReply reply = serve(call);
            loop.execute(() -> from.send(reply));
          });
        } catch (RejectedExecutionException e) {
          from.send(failed(call, "the member is busy or stopping"));
        }
      }
      default -> LOG.warn("{} sent {}, which is not a store request", from.remote(), message);
    }
  }

  private CallReply serve(Call call) {
    Optional<RaftMember> member = local.member().filter(own -> own.id().equals(call.member()));
    if (member.isEmpty()) {
      return failed(call, "the member " + call.member() + " does not run on its host");
    }
    try {
      return new CallReply(call.id(), "", member.get().serve(call.method(), call.request()));
    } catch (IOException | RuntimeException e) {
      return failed(call, e.toString());
    }
  }

  private static CallReply failed(Call call, String error) {
    return new CallReply(call.id(), error, new byte[0]);
  }

  private void onReply(String host, Message message) {
    switch (message) {
      case ProbeReply(Probe probe, boolean granted, PeerStatus status) -> {
        reports.put(host, new Report(status, probe.sentNanos()));
        if (granted) {
          memberOf(probe.group())
              .ifPresent(
                  own -> own.lease().granted(probe.term(), status.member(), probe.sentNanos()));
        }
      }
      case CallReply reply ->
          Optional.ofNullable(calls.get(reply.id())).ifPresent(call -> call.complete(reply));
      default -> LOG.warn("{} sent {}, which is not a store reply", host, message);
    }
  }

  @Override
  public void close() {
    closed = true;
    handlers.shutdown();
  }
}
