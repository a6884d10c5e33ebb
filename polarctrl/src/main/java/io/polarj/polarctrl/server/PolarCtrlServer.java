package io.polarj.polarctrl.server;

import io.polarj.platform.FormatLevel;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.config.CtrlSettings;
import io.polarj.polarctrl.protocol.CtrlRequest;
import io.polarj.polarctrl.state.ControlPlane;
import io.polarj.polarctrl.state.Operator;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.polarctrl.topology.TopologyMessage;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.DiskShares;
import io.polarj.storage.protocol.NodeHeartbeat;
import io.polarj.storage.protocol.StorageMessage;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The control plane on its own loop and network. The loop blocks on the store, so it must run
 * nothing else. The caller closes the loop, the network and the store.
 *
 * <p>A server without a store is a standby. It listens, so that its clients' connections are
 * established before a takeover, but it answers nothing.
 */
public final class PolarCtrlServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PolarCtrlServer.class);
  private static final long TICK_NANOS = 100_000_000;

  /** Counted in ticks, so that a stalled instance does not take itself for isolated. */
  private static final long HEARD_TICKS = 15;

  /** The time during which this server owns a store. */
  private record Term(CtrlStore store, ControlPlane plane, CompletableFuture<Void> ended) {}

  private final EventLoop loop;
  private final Network network;
  private final CtrlSettings settings;
  private final TreeMap<Address, Link> nodes = new TreeMap<>();
  private final Map<String, Long> hostsHeardTick = new ConcurrentHashMap<>();
  private volatile Term term;
  private volatile CtrlInstance instance;
  private volatile String activeHost = "";
  private final AtomicLong ticks = new AtomicLong();
  private Timer ticking;
  private boolean closed;

  private PolarCtrlServer(EventLoop loop, Network network, CtrlSettings settings) {
    this.loop = loop;
    this.network = network;
    this.settings = settings;
  }

  /** Loads the store on the loop. The future completes when the server listens. */
  public static CompletableFuture<PolarCtrlServer> start(
      EventLoop loop, Network network, Address address, CtrlStore store, CtrlSettings settings) {
    PolarCtrlServer server = new PolarCtrlServer(loop, network, settings);
    return server.listen(address, () -> server.begin(store));
  }

  public static CompletableFuture<PolarCtrlServer> startStandby(
      EventLoop loop, Network network, Address address, CtrlSettings settings) {
    return new PolarCtrlServer(loop, network, settings).listen(address, () -> {});
  }

  private CompletableFuture<PolarCtrlServer> listen(Address address, Runnable first) {
    return onLoop(() -> {
      first.run();
      network.listen(address, this::onMessage);
      tick();
      return this;
    });
  }

  /** Makes a standby active. The future completes once the server has stopped using the store. */
  CompletableFuture<Void> serve(CtrlStore store) {
    return onLoop(() -> begin(store)).thenCompose(Term::ended);
  }

  /** Makes an active server a standby again. */
  void standDown() {
    loop.execute(this::endTerm);
  }

  void managedBy(CtrlInstance manager) {
    instance = manager;
  }

  /** Empty for the only PolarCtrl of a cluster. Thread-safe. */
  public Optional<CtrlInstance> instance() {
    return Optional.ofNullable(instance);
  }

  private Term begin(CtrlStore store) {
    ControlPlane plane = new ControlPlane(settings, loop.clock(), store, this::send);
    plane.start();
    activeHost = "";
    term = new Term(store, plane, new CompletableFuture<>());
    return term;
  }

  private void endTerm() {
    Term old = term;
    term = null;
    if (old != null) {
      old.ended().complete(null);
    }
  }

  /** Whether this server answers requests. Thread-safe. */
  public boolean active() {
    Term now = term;
    return now != null && now.store().current();
  }

  /** The host of the instance for which this server stands by, if known. Thread-safe. */
  public Optional<String> activeHost() {
    return Optional.of(activeHost).filter(host -> !host.isEmpty());
  }

  void standByFor(String host) {
    activeHost = host;
  }

  /** The number of hosts whose ChunkServers have just sent heartbeats. Thread-safe. */
  long storageHostsHeard() {

    return hostsHeardTick.values().stream()
        .filter(heard -> ticks.get() - heard < HEARD_TICKS)
        .count();
  }

  /**
   * Runs an operator's query or command on the loop. If it is refused, the future fails with {@code
   * RefusedException}. Thread-safe.
   */
  public <T> CompletableFuture<T> ask(Function<Operator, T> question) {
    return askPlane(plane -> question.apply(plane.operator()));
  }

  /** The level of the database on that volume, if a running node reports one. Thread-safe. */
  public CompletableFuture<Optional<FormatLevel>> formatLevel(String volume) {
    return askPlane(plane -> plane.formatLevel(volume));
  }

  private <T> CompletableFuture<T> askPlane(Function<ControlPlane, T> question) {
    return onLoop(() -> {
      if (!active()) {
        throw new IllegalStateException("this PolarCtrl instance is not active");
      }
      return question.apply(term.plane());
    });
  }

  private <T> CompletableFuture<T> onLoop(Supplier<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    loop.execute(() -> {
      try {
        if (closed) {
          throw new IllegalStateException("PolarCtrl is being stopped");
        }
        result.complete(work.get());
      } catch (RuntimeException e) {
        result.completeExceptionally(e);
      }
    });
    return result;
  }

  /** Stops answering. */
  @Override
  public void close() {
    loop.execute(() -> {
      closed = true;
      endTerm();
      if (ticking != null) {
        ticking.cancel();
      }
    });
  }

  private void onMessage(Link from, Message message) {
    if (message instanceof NodeHeartbeat beat) {
      hostsHeardTick.put(beat.address().host(), ticks.get());
    }
    if (!active()) {
      return;
    }
    try {
      dispatch(term.plane(), from, message);
    } catch (StoreException e) {
      LOG.error(
          "{} from {} was not processed", message.getClass().getSimpleName(), from.remote(), e);
    }
  }

  private void dispatch(ControlPlane plane, Link from, Message message) {
    switch (message) {
      case CtrlRequest request -> plane.request(request, from::send);
      case TopologyMessage topology -> plane.coordinator().onMessage(from, topology);
      case NodeHeartbeat beat -> plane.heartbeat(beat, from::send);
      case DiskShares shares -> plane.diskShares(shares);
      case ControlReply reply -> plane.controlReply(reply);
      default -> LOG.warn("{} sent {}, which is not for PolarCtrl", from.remote(), message);
    }
  }

  private void send(Address address, StorageMessage message) {
    nodes.computeIfAbsent(address, at -> network.connect(at, this::onMessage)).send(message);
  }

  private void tick() {
    ticks.incrementAndGet();
    try {
      if (term != null && term.store().ended()) {
        String successor = term.store().successor();
        LOG.warn(
            "this PolarCtrl no longer answers: {}",
            successor == null
                ? "it has given up its store"
                : "its store was taken over by " + successor);
        endTerm();
      }
      if (active()) {
        term.plane().tick();
      }
    } catch (StoreException e) {
      LOG.error("background work is postponed until the store accepts it", e);
    } finally {
      ticking = loop.schedule(TICK_NANOS, this::tick);
    }
  }
}
