package io.polarj.polarctrl.client;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.topology.TopologyMessage.CommandResult;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyCommand;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.polarctrl.topology.TopologyMessage.WatchTopology;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Observes a volume's topology and sends commands. Thread-safe; callbacks run on the loop. */
public final class TopologyClient implements AutoCloseable {
  private static final long RESEND_NANOS = 250_000_000L;

  private record Pending(TopologyCommand command, CompletableFuture<String> refusal) {}

  private final EventLoop loop;
  private final Link link;
  private final String volume;
  private final long clientId;
  private final Consumer<TopologyView> observer;
  private final Map<Long, Pending> pending = new TreeMap<>();
  private TopologyView view;
  private long requests;
  private volatile boolean closed;
  private volatile Address answeredBy;

  /** {@code clientId} must be random. The observer receives views in order. */
  public TopologyClient(
      EventLoop loop,
      Network network,
      Address polarCtrl,
      String volume,
      long clientId,
      Consumer<TopologyView> observer) {
    this.loop = loop;
    this.volume = volume;
    this.clientId = clientId;
    this.observer = observer;
    link = network.connect(polarCtrl, this::received);
    loop.execute(this::poll);
  }

  /** Sends a command until PolarCtrl answers. The result is its refusal, or empty on success. */
  public CompletableFuture<String> send(TopologyAction action, String node, long guard) {
    CompletableFuture<String> refusal = new CompletableFuture<>();
    loop.execute(() -> {
      TopologyCommand command =
          new TopologyCommand(volume, clientId + ++requests, action, node, guard);
      pending.put(command.requestId(), new Pending(command, refusal));
      link.send(command);
    });
    return refusal;
  }

  /** The PolarCtrl instance that sent the newest view; null before the first one. */
  public Address answeredBy() {
    return answeredBy;
  }

  /** Requests a view now instead of at the next poll. */
  public void refresh() {
    loop.execute(this::watch);
  }

  private void watch() {
    link.send(new WatchTopology(volume, clientId, loop.clock().nanoTime()));
  }

  private void poll() {
    if (!closed) {
      watch();
      pending.values().forEach(request -> link.send(request.command()));
      loop.schedule(RESEND_NANOS, this::poll);
    }
  }

  private void received(Link from, Message message) {
    if (closed) {
      return;
    }
    if (message instanceof TopologyView next && next.supersedes(view)) {
      view = next;
      answeredBy = from.remote();
      observer.accept(next);
    } else if (message instanceof CommandResult result && pending.containsKey(result.requestId())) {
      pending.remove(result.requestId()).refusal().complete(result.refusal());
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
