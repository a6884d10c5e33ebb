package io.polarj.logstore.node;

import io.polarj.logstore.LogSettings;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.LogMessage;
import io.polarj.logstore.protocol.LogMessage.Adopt;
import io.polarj.logstore.protocol.LogMessage.Append;
import io.polarj.logstore.protocol.LogMessage.Commit;
import io.polarj.logstore.protocol.LogMessage.Fence;
import io.polarj.logstore.protocol.LogMessage.Fetch;
import io.polarj.logstore.protocol.LogMessage.Fetched;
import io.polarj.logstore.protocol.LogMessage.Hold;
import io.polarj.logstore.protocol.LogMessage.Inquire;
import io.polarj.logstore.protocol.LogMessage.Promise;
import io.polarj.logstore.protocol.LogMessage.Read;
import io.polarj.logstore.protocol.LogMessage.Status;
import io.polarj.logstore.protocol.NodeStatus;
import io.polarj.logstore.protocol.Ticker;
import io.polarj.logstore.protocol.View;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One copy of the log. It stores the writer's batches, fills its gaps from its peers, and serves
 * the durable part to readers. Sans-I/O: all methods run on its loop, and its owner passes it the
 * messages that arrive at its address.
 *
 * <p>The node reports only what a restart would find. After an I/O error or damage it stops
 * answering, because it may have lost what it acknowledged; the supervisor then replaces it.
 */
public final class LogNode implements MessageHandler, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogNode.class);

  private final EventLoop loop;
  private final Network network;
  private final BlockDevice device;
  private final LogSettings settings;
  private final long nodeId;
  private final Consumer<IOException> failed;
  private final Ticker ticker;
  private LocalLog log;
  private BatchLoader loader;
  private ReadService reads;
  private Gossip gossip;

  /** The newest status that was on disk, or null until the node has recovered. */
  private NodeStatus settledStatus;

  /** The link to the writer of the promised epoch, or null. */
  private Link writer;

  private boolean promiseOwed;
  private boolean closed;

  private LogNode(
      EventLoop loop,
      Network network,
      BlockDevice device,
      LogSettings settings,
      long nodeId,
      Consumer<IOException> failed) {
    this.loop = loop;
    this.network = network;
    this.device = device;
    this.settings = settings;
    this.nodeId = nodeId;
    this.failed = failed;
    this.ticker = new Ticker(loop, settings.tickNanos(), this::tick);
  }

  /**
   * The smallest device for the settings. Its ring holds the writer's lead twice, once for a tail
   * that recovery has cut and once for its replacement, and neither can be released.
   */
  public static long minDeviceBytes(LogSettings settings) {
    long padding = 2L * settings.maxBatchesInFlight() * BlockDevice.ALIGNMENT;
    long lead =
        Math.ceilDiv(settings.maxLeadBytes(), BlockDevice.ALIGNMENT) * BlockDevice.ALIGNMENT;
    return StateSlots.BYTES + 2 * (lead + padding + 2L * maxFrameBytes(settings));
  }

  private static int maxFrameBytes(LogSettings settings) {
    return Frame.sizeFor(Batch.HEADER_BYTES + settings.maxBatchBytes());
  }

  /**
   * Creates an empty log node, and reserves the device's space so that no later write lacks any.
   * Refuses a device that holds a log node.
   *
   * @param nodeId an ID that no node has had. It should be random, because it also keeps user data
   *     in the ring from being mistaken for a frame.
   */
  public static void format(
      BlockDevice device, LogSettings settings, long nodeId, IoCallback done) {
    if (device.size() < minDeviceBytes(settings)) {
      done.completed(
          new IOException(
              "the device has %d bytes, but a log node needs at least %d"
                  .formatted(device.size(), minDeviceBytes(settings))));
      return;
    }
    long ringBytes = device.size() - device.size() % BlockDevice.ALIGNMENT - StateSlots.BYTES;
    NodeState empty =
        new NodeState(nodeId, ringBytes, maxFrameBytes(settings), 0, 0, 0, 0, Optional.empty());
    StateSlots slots = new StateSlots(device);
    slots.load(
        existing -> {
          if (existing.isPresent()) {
            done.completed(
                new IOException(
                    "the device holds log node %d; erase it or use another device"
                        .formatted(existing.get().nodeId())));
            return;
          }
          device.allocate(
              0,
              StateSlots.BYTES + ringBytes,
              error -> {
                if (error != null) {
                  done.completed(error);
                } else {
                  slots.store(empty, done);
                }
              });
        },
        done::completed);
  }

  /**
   * Starts to recover a formatted node, which ignores messages until it has. {@code failed} is
   * called at most once, when the node stops because of its device.
   */
  public static LogNode open(
      EventLoop loop,
      Network network,
      BlockDevice device,
      LogSettings settings,
      long nodeId,
      Consumer<IOException> failed) {
    LogNode node = new LogNode(loop, network, device, settings, nodeId, failed);
    // A killed process may have left writes that are readable but not durable.
    device.flush(error -> {
      if (error != null) {
        node.fail(error);
      } else {
        StateSlots slots = new StateSlots(device);
        slots.load(state -> node.recover(slots, state), node::fail);
      }
    });
    return node;
  }

  private void recover(StateSlots slots, Optional<NodeState> found) {
    Optional<String> defect = defect(found);
    defect.ifPresent(reason -> fail(new IOException(reason)));
    if (closed) {
      return;
    }
    NodeState state = found.orElseThrow();
    Ring ring = new Ring(loop, device, state, this::fail);
    log = new LocalLog(loop, slots, ring, state, settings, this::onWritten, this::fail);
    loader = new BatchLoader(loop, nodeId, log, ring, settings, this::fail);
    reads = new ReadService(log, loader);
    gossip = new Gossip(loop, network, nodeId, log, reads::wake);
    log.recover(() -> {
      settledStatus = currentStatus();
      ticker.start();
    });
  }

  private Optional<String> defect(Optional<NodeState> found) {
    if (found.isEmpty()) {
      return Optional.of(
          "the device is not formatted or its state is damaged; replace this log node");
    }
    NodeState state = found.get();
    if (state.nodeId() != nodeId) {
      return Optional.of("the device belongs to log node " + state.nodeId() + "; check its path");
    }
    if (StateSlots.BYTES + state.ringBytes() > device.size()) {
      return Optional.of("the device is smaller than its ring; replace this log node");
    }
    if (state.maxFrameBytes() < maxFrameBytes(settings)
        || StateSlots.BYTES + state.ringBytes() < minDeviceBytes(settings)) {
      return Optional.of(
          "the device was formatted for a smaller batch size or lead; restore those settings");
    }
    return Optional.empty();
  }

  /** The node's status, unless it is recovering or has stopped. */
  public Optional<NodeStatus> status() {
    return isServing() ? Optional.of(settledStatus()) : Optional.empty();
  }

  private boolean isServing() {
    return settledStatus != null && !closed;
  }

  private NodeStatus settledStatus() {
    if (log.isSettled()) {
      settledStatus = currentStatus();
    }
    return settledStatus;
  }

  private NodeStatus currentStatus() {
    long completeLsn = log.index().completeLsn();
    return new NodeStatus(
        nodeId,
        log.promisedEpoch(),
        log.viewEpoch(),
        log.epochAt(completeLsn),
        log.index().startLsn(),
        completeLsn,
        log.durableLsn(),
        reads.appliedLsn(),
        log.usedPercent());
  }

  @Override
  public void onMessage(Link from, Message message) {
    if (!isServing()
        || !(message instanceof LogMessage.Request request)
        || request.nodeId() != nodeId) {
      return;
    }
    switch (request) {
      case Fence fence -> onFence(from, fence);
      case Adopt adopt -> onAdopt(from, adopt.view());
      case Append append -> onAppend(from, append);
      case Commit commit -> {
        if (!hearWriter(from, commit.epoch(), commit.durableLsn()) || commit.heartbeat()) {
          sendStatus(from);
        }
      }
      case Inquire _ -> sendStatus(from);
      case Fetch fetch -> onFetch(from, fetch);
      case Read read -> reads.onRead(from, read);
      case Hold hold -> reads.onHold(hold);
    }
  }

  private void onFence(Link from, Fence fence) {
    if (fence.epoch() < log.promisedEpoch()) {
      sendStatus(from);
      return;
    }
    log.promise(fence.epoch());
    writer = from;
    promiseOwed = true;
    answerWriter();
  }

  private void onAdopt(Link from, View view) {
    if (log.adopt(view)) {
      writer = from;
      promiseOwed = false;
      gossip.beginRound();
    } else {
      sendStatus(from);
    }
  }

  private void onAppend(Link from, Append append) {
    Batch batch = append.batch();
    if (batch.redo().length > settings.maxBatchBytes()) {
      LOG.warn(
          "Log node {} refuses a batch of {} bytes; give it the writer's batch size",
          nodeId,
          batch.redo().length);
    } else if (hearWriter(from, append.epoch(), append.durableLsn())
        && batch.endLsn() > log.index().completeLsn()) {
      log.receive(List.of(batch));
    } else {
      sendStatus(from);
    }
  }

  /** Returns false if the sender is fenced, or if the node lacks its view. */
  private boolean hearWriter(Link from, long epoch, long durableLsn) {
    if (epoch != log.promisedEpoch() || epoch != log.viewEpoch()) {
      return false;
    }
    writer = from;
    log.learnDurable(durableLsn);
    reads.wake();
    return true;
  }

  private void onFetch(Link from, Fetch fetch) {
    NodeStatus status = settledStatus();
    Optional<View> newer = log.view().filter(view -> view.epoch() > fetch.viewEpoch());
    Consumer<List<Batch>> reply =
        batches -> from.send(new Fetched(fetch.requestId(), status, newer, batches));
    if (log.index().has(fetch.batchEpoch(), fetch.fromLsn())) {
      loader.load(fetch.fromLsn(), Long.MAX_VALUE, reply);
    } else {
      reply.accept(List.of());
    }
  }

  private void onWritten() {
    answerWriter();
    reads.wake();
    gossip.resume();
  }

  private void answerWriter() {
    if (writer == null || !log.isSettled()) {
      return;
    }
    if (promiseOwed) {
      promiseOwed = false;
      writer.send(new Promise(settledStatus(), log.view()));
    } else {
      sendStatus(writer);
    }
  }

  private void sendStatus(Link to) {
    to.send(new Status(settledStatus()));
  }

  private void tick() {
    reads.tick();
    gossip.tick();
  }

  private void fail(IOException cause) {
    if (!closed) {
      close();
      failed.accept(
          new IOException("log node " + nodeId + " has stopped: " + cause.getMessage(), cause));
    }
  }

  /** Stops the node. The owner closes the device and the network. */
  @Override
  public void close() {
    closed = true;
    ticker.close();
    if (log != null) {
      log.close();
      gossip.close();
    }
  }
}
