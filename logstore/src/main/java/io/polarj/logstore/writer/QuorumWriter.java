package io.polarj.logstore.writer;

import io.polarj.logstore.LogSettings;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.History;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Links;
import io.polarj.logstore.protocol.LogMessage.Adopt;
import io.polarj.logstore.protocol.LogMessage.Append;
import io.polarj.logstore.protocol.LogMessage.Commit;
import io.polarj.logstore.protocol.LogMessage.Fence;
import io.polarj.logstore.protocol.LogMessage.Promise;
import io.polarj.logstore.protocol.LogMessage.Status;
import io.polarj.logstore.protocol.LogProbe;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.NodeStatus;
import io.polarj.logstore.protocol.Ticker;
import io.polarj.logstore.protocol.View;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * The primary's end of the log. It recovers the log, sends each batch to all six nodes, and reports
 * it as durable once four have it and everything before it. Sans-I/O: all methods run on its loop.
 *
 * <pre>
 * Phase     Ends when                                        Next
 * FENCING   a read quorum has promised the epoch             ADOPTING
 * ADOPTING  a write quorum has the chosen log and the view   WRITING
 * any       a node has promised a higher epoch, or close     STOPPED
 * </pre>
 *
 * <p>The writer keeps a batch only until it is durable. Nodes that have missed it then fetch it
 * from their peers, so a slow or dead node costs the writer neither time nor memory. Recovery moves
 * no redo through the writer.
 */
public final class QuorumWriter implements AutoCloseable {
  /** The writer's owner. Its methods run on the loop, and may call the writer. */
  public interface Listener {
    /** The log ends at the LSN, which is durable. The first batch starts there. */
    void recovered(long endLsn);

    /** The durable LSN has advanced, or there may be room for more batches. */
    void progressed(long durableLsn);

    /** Repeated after every stall timeout without progress. */
    void stalled(Stall stall);

    /** The writer has stopped. The outcome of the batches that were not durable is unknown. */
    void stopped(String reason);
  }

  /** Only an epoch with redo lengthens the history, so pausing here keeps views within bounds. */
  static final int MAX_RETAINED_EPOCHS = 500;

  private enum Phase {
    FENCING,
    ADOPTING,
    WRITING,
    STOPPED
  }

  /** A log node's progress in the present epoch. */
  private static final class Copy {
    final Member node;
    boolean adopted;
    boolean answeredSinceTick;
    long completeLsn;

    /** The complete LSN once it counts towards the quorum, and -1 before. */
    long acknowledgedLsn = -1;

    int usedPercent;
    long heardNanos;

    Copy(Member node) {
      this.node = node;
    }
  }

  private final EventLoop loop;
  private final LogSettings settings;
  private final Listener listener;
  private final Links links;
  private final Ticker ticker;
  private final Deque<Batch> inFlight = new ArrayDeque<>();
  private Phase phase = Phase.FENCING;
  private Grant grant;
  private QuorumRead quorumRead;
  private View view;
  private List<Copy> copies = List.of();
  private long endLsn;
  private long endLsnAtTick;
  private long durableLsn;
  private long announcedLsn;
  private long appliedLsn;
  private long releasedLsn;
  private long progressNanos;

  /** The grant must come from {@link Grant#forNewWriter}, and be used by no other writer. */
  public QuorumWriter(
      EventLoop loop, Network network, LogSettings settings, Grant grant, Listener listener) {
    if (grant.writerEpoch() == 0) {
      throw new IllegalArgumentException("the grant was not issued to a writer");
    }
    this.loop = loop;
    this.settings = settings;
    this.grant = grant;
    this.listener = listener;
    this.links = new Links(network, this::onReply);
    this.ticker = new Ticker(loop, settings.tickNanos(), this::tick);
  }

  /** Begins recovery. */
  public void start() {
    ticker.start();
    fence();
  }

  /**
   * Continues in a later epoch of the same writer, possibly with other members. Batches in flight
   * are kept. Ignores a grant that is not newer, and stops if another writer has held one since.
   */
  public void advance(Grant next) {
    if (phase == Phase.STOPPED || next.epoch() <= grant.epoch()) {
      return;
    }
    if (next.writerEpoch() != grant.writerEpoch()) {
      stop("epoch " + next.writerEpoch() + " was granted to another writer");
      return;
    }
    grant = next;
    links.retain(grant.allNodes());
    if (phase == Phase.WRITING) {
      // No other writer has intervened, so this writer's own log has every commit.
      loop.reached(LogProbe.WRITER_CHANGED_EPOCH);
      propose(view.history().fork(grant.epoch(), endLsn));
    } else {
      fence();
    }
  }

  public long epoch() {
    return grant.epoch();
  }

  /** The end of the last batch. Valid after recovery. */
  public long endLsn() {
    return endLsn;
  }

  /** The log up to this LSN is on a write quorum. During recovery, it is a lower bound. */
  public long durableLsn() {
    return durableLsn;
  }

  /** Some log node has released the redo below this LSN. */
  public long releasedLsn() {
    return releasedLsn;
  }

  /**
   * How full the ring is that limits writes: the fourth emptiest among the nodes that answered
   * last.
   */
  public int usedPercent() {
    List<Copy> heard = copies.stream().filter(copy -> copy.adopted).toList();
    long latestNanos = heard.stream().mapToLong(copy -> copy.heardNanos).max().orElse(0);
    return heard.stream()
        .filter(copy -> latestNanos - copy.heardNanos < settings.stallNanos())
        .mapToInt(copy -> copy.usedPercent)
        .sorted()
        .limit(Layout.WRITE_QUORUM)
        .max()
        .orElse(0);
  }

  /** Whether {@link #append} may be called. */
  public boolean hasRoom() {
    return phase == Phase.WRITING
        && inFlight.size() < settings.maxBatchesInFlight()
        && endLsn - durableLsn < settings.maxLeadBytes()
        && !pageServersAreBehind()
        && !retainsTooManyEpochs();
  }

  private boolean retainsTooManyEpochs() {
    List<History.Entry> entries = view.history().entries();
    int excess = entries.size() - MAX_RETAINED_EPOCHS;
    return excess > 0 && entries.get(excess).startLsn() > releasedLsn;
  }

  private boolean pageServersAreBehind() {
    return endLsn - appliedLsn >= settings.maxApplyLagBytes();
  }

  /**
   * Sends whole redo groups that start at {@link #endLsn}. The array must not change afterwards.
   */
  public void append(long startLsn, long batchEndLsn, byte[] redo) {
    if (!hasRoom()) {
      throw new IllegalStateException("the log is out of space for a batch; wait for progress");
    }
    if (startLsn != endLsn) {
      throw new IllegalArgumentException(
          "a batch starts at LSN " + startLsn + ", but the log ends at " + endLsn);
    }
    if (redo.length > settings.maxBatchBytes()) {
      throw new IllegalArgumentException(
          "a batch has " + redo.length + " bytes; the limit is " + settings.maxBatchBytes());
    }
    Batch batch = new Batch(grant.epoch(), startLsn, batchEndLsn, redo);
    if (inFlight.isEmpty()) {
      noteProgress();
    }
    inFlight.add(batch);
    endLsn = batchEndLsn;
    announcedLsn = durableLsn;
    for (Copy copy : copies) {
      if (copy.adopted) {
        send(copy, batch);
      }
    }
  }

  private void fence() {
    phase = Phase.FENCING;
    quorumRead = new QuorumRead(grant);
    copies = List.of();
    noteProgress();
    sendFences();
  }

  private void sendFences() {
    for (Member node : grant.allNodes()) {
      if (!quorumRead.hasPromised(node)) {
        links.send(node, new Fence(node.id(), grant.epoch()));
      }
    }
  }

  private void propose(History history) {
    view = new View(grant, history.from(releasedLsn));
    if (view.encodedBytes() > View.MAX_BYTES) {
      stop("the present and former members do not fit into a view; use shorter host names");
      return;
    }
    copies = grant.layout().logNodes().stream().map(Copy::new).toList();
    noteProgress();
    copies.forEach(this::sendView);
  }

  private void onReply(Message message) {
    if (message instanceof Promise promise) {
      onStatus(promise.status());
      if (phase == Phase.FENCING) {
        quorumRead.add(promise);
        quorumRead
            .decide()
            .ifPresent(history -> {
              phase = Phase.ADOPTING;
              endLsn = history.last().startLsn();
              propose(history);
            });
      }
    } else if (message instanceof Status reply) {
      onStatus(reply.status());
    }
  }

  private void onStatus(NodeStatus status) {
    if (status.promisedEpoch() > grant.epoch()) {
      loop.reached(LogProbe.WRITER_FENCED);
      stop(
          "log node %d has fenced epoch %d with epoch %d"
              .formatted(status.nodeId(), grant.epoch(), status.promisedEpoch()));
      return;
    }
    boolean hadRoom = hasRoom();
    long durableBefore = durableLsn;
    releasedLsn = Math.max(releasedLsn, status.startLsn());
    appliedLsn = Math.max(appliedLsn, status.appliedLsn());
    if (phase != Phase.WRITING) {
      durableLsn = Math.max(durableLsn, status.durableLsn());
    }
    for (Copy copy : copies) {
      if (copy.node.id() == status.nodeId() && status.viewEpoch() == grant.epoch()) {
        update(copy, status);
      }
    }
    long quorumLsn = quorumLsn();
    durableLsn = Math.max(durableLsn, quorumLsn);
    while (!inFlight.isEmpty() && inFlight.getFirst().endLsn() <= durableLsn) {
      inFlight.removeFirst();
    }
    if (phase == Phase.ADOPTING && quorumLsn >= 0) {
      phase = Phase.WRITING;
      noteProgress();
      listener.recovered(endLsn);
      announce();
    } else if (phase == Phase.WRITING && (durableLsn > durableBefore || (!hadRoom && hasRoom()))) {
      noteProgress();
      listener.progressed(durableLsn);
      announce();
    }
  }

  private void update(Copy copy, NodeStatus status) {
    copy.answeredSinceTick = true;
    copy.heardNanos = loop.clock().nanoTime();
    copy.usedPercent = status.usedPercent();
    if (status.completeLsn() > copy.completeLsn) {
      copy.completeLsn = status.completeLsn();
      if (phase == Phase.ADOPTING) {
        noteProgress();
      }
    }
    if (status.acknowledges(grant.epoch())) {
      copy.acknowledgedLsn = Math.max(copy.acknowledgedLsn, status.completeLsn());
    }
    if (!copy.adopted) {
      copy.adopted = true;
      resend(copy, endLsn);
    }
  }

  /** The highest LSN that a write quorum has acknowledged in this epoch, or -1. */
  private long quorumLsn() {
    if (copies.isEmpty()) {
      return -1;
    }
    long[] lsns = new long[Layout.COPIES];
    Arrays.setAll(lsns, i -> copies.get(i).acknowledgedLsn);
    Arrays.sort(lsns);
    return lsns[Layout.COPIES - Layout.WRITE_QUORUM];
  }

  /** Lets readers see the durable LSN at once, unless a new batch has carried it. */
  private void announce() {
    if (announcedLsn < durableLsn) {
      announcedLsn = durableLsn;
      copies.forEach(copy -> sendCommit(copy, false));
    }
  }

  private void tick() {
    if (phase == Phase.FENCING) {
      sendFences();
    }
    for (Copy copy : copies) {
      if (!copy.adopted) {
        sendView(copy);
        continue;
      }
      if (copy.answeredSinceTick) {
        resend(copy, endLsnAtTick);
      }
      if (!copy.answeredSinceTick || !hasRoom()) {
        sendCommit(copy, true);
      }
      copy.answeredSinceTick = false;
    }
    endLsnAtTick = endLsn;
    if (loop.clock().nanoTime() - progressNanos >= settings.stallNanos()) {
      noteProgress();
      reportStall();
    }
  }

  private void reportStall() {
    if (phase == Phase.FENCING) {
      listener.stalled(Stall.NO_READ_QUORUM);
    } else if (phase == Phase.ADOPTING) {
      loop.reached(LogProbe.RECOVERY_STALLED);
      listener.stalled(Stall.RECOVERY_INCOMPLETE);
    } else if (!inFlight.isEmpty()) {
      listener.stalled(Stall.NO_WRITE_QUORUM);
    } else if (pageServersAreBehind()) {
      listener.stalled(Stall.PAGE_SERVERS_BEHIND);
    } else if (retainsTooManyEpochs()) {
      listener.stalled(Stall.TOO_MANY_EPOCHS);
    }
  }

  private void resend(Copy copy, long upToLsn) {
    for (Batch batch : inFlight) {
      if (batch.endLsn() > copy.completeLsn && batch.endLsn() <= upToLsn) {
        send(copy, batch);
      }
    }
  }

  private void send(Copy copy, Batch batch) {
    links.send(copy.node, new Append(copy.node.id(), grant.epoch(), durableLsn, batch));
  }

  private void sendCommit(Copy copy, boolean heartbeat) {
    links.send(copy.node, new Commit(copy.node.id(), grant.epoch(), durableLsn, heartbeat));
  }

  private void sendView(Copy copy) {
    links.send(copy.node, new Adopt(copy.node.id(), view));
  }

  private void noteProgress() {
    progressNanos = loop.clock().nanoTime();
  }

  private void stop(String reason) {
    close();
    listener.stopped(reason);
  }

  @Override
  public void close() {
    phase = Phase.STOPPED;
    ticker.close();
    links.close();
  }
}
