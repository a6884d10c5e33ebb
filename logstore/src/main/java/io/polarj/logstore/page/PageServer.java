package io.polarj.logstore.page;

import io.polarj.logstore.LogSettings;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.LogProbe;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.PageMessage;
import io.polarj.logstore.protocol.PageMessage.CopyPages;
import io.polarj.logstore.protocol.PageMessage.GetPage;
import io.polarj.logstore.protocol.PageMessage.InquireServer;
import io.polarj.logstore.protocol.PageMessage.ReleaseVersions;
import io.polarj.logstore.protocol.PageMessage.ServerStatus;
import io.polarj.logstore.protocol.Ticker;
import io.polarj.logstore.reader.LogReader;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A full copy of the pages, built from the durable log. It serves any page as of any LSN from the
 * primary's horizon on. Sans-I/O: all methods run on its loop, and its owner passes it the messages
 * that arrive at its address.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>It applies only durable redo, so no recovery of the log can make it undo anything.
 *   <li>No stored page is newer than a horizon that a primary has released. Later versions exist as
 *       pending changes.
 *   <li>The log nodes learn a stored LSN only after its checkpoint is durable.
 *   <li>It stops reading the log while the pending changes exceed their limit. Its applied LSN then
 *       stalls, which throttles the writer.
 *   <li>A full disk only suspends its checkpoint. It serves reads up to its applied LSN meanwhile,
 *       and frees dropped tablespaces.
 * </ul>
 */
public final class PageServer implements MessageHandler, AutoCloseable {
  private static final int URGENT_SPEEDUP = 10;

  private final EventLoop loop;
  private final Network network;
  private final long serverId;
  private final LogSettings logSettings;
  private final PageSettings settings;
  private final Consumer<IOException> failed;
  private final Ticker ticker;
  private final Pages pages;
  private final PendingChanges pending;
  private final PeerPages peers;
  private final PageBuilder builder;
  private final PageCheckpointer checkpointer;
  private final Seeder seeder;
  private final PageReads reads;
  private final StoredPages storedPages;
  private long epoch = -1;
  private List<Member> logNodes;

  /** Null until the server knows where in the log it starts. */
  private LogReader reader;

  private long writerEpoch;
  private long horizonLsn;
  private boolean urgent;
  private boolean paused;
  private long checkpointNanos;
  private long reportedLsn;

  private boolean closed;

  /** {@code failed} is called at most once, when the server stops by itself. */
  public PageServer(
      EventLoop loop,
      Network network,
      long serverId,
      PageFormat format,
      PageStore store,
      LogSettings logSettings,
      PageSettings settings,
      Consumer<IOException> failed) {
    this.loop = loop;
    this.network = network;
    this.serverId = serverId;
    this.logSettings = logSettings;
    this.settings = settings;
    this.failed = failed;

    this.ticker = new Ticker(loop, logSettings.tickNanos(), this::tick);
    this.pages = new Pages(loop, store, this::fail);
    this.pending = new PendingChanges(format);
    this.peers = new PeerPages(loop, network, format, logSettings.tickNanos());
    this.builder = new PageBuilder(loop, format, pages, pending, peers, this::fail);
    this.checkpointer =
        new PageCheckpointer(format, pages, pending, builder, settings, store.lastCheckpoint());
    this.seeder =
        new Seeder(pages, pending, peers, checkpointer, settings, loop.clock(), new Events());
    this.reads = new PageReads(loop, pending, builder, settings);
    this.storedPages = new StoredPages(pages, pending, builder, settings);
  }

  /**
   * Continues from the store's checkpoint, or seeds the store once a grant names this server.
   *
   * @param grant the newest, which is at least as new as any that the server knew before a restart
   */
  public void start(Grant grant) {
    useGrant(grant);
    ticker.start();
    if (isSeeded()) {
      follow(checkpointer.last().lsn());
    }
  }

  /** Follows a change of the members. The server prefers the log nodes of its own zone. */
  public void useGrant(Grant grant) {
    if (closed || grant.epoch() <= epoch) {
      return;
    }
    epoch = grant.epoch();
    writerEpoch = Math.max(writerEpoch, grant.writerEpoch());
    Layout layout = grant.layout();
    Set<String> ownZone = new HashSet<>();
    List<Member> others = new ArrayList<>();
    for (Member server : layout.pageServers()) {
      if (server.id() == serverId) {
        ownZone.add(server.zone());
      } else {
        others.add(server);
      }
    }
    peers.usePeers(others);
    logNodes =
        layout.logNodes().stream()
            .sorted(Comparator.comparing(node -> !ownZone.contains(node.zone())))
            .toList();
    if (reader != null) {
      reader.useNodes(logNodes);
    }
    if (!isSeeded() && others.size() < layout.pageServers().size()) {
      seeder.start(epoch);
    }
  }

  private boolean isSeeded() {
    return checkpointer.last().seeded();
  }

  public ServerStatus status() {
    return new ServerStatus(
        serverId,
        isSeeded() ? pending.storedLsn() : PageMessage.NO_LSN,
        isSeeded() ? pending.appliedLsn() : PageMessage.NO_LSN,
        seeder.copiedPages(),
        pages.isOutOfSpace(),
        !builder.damagedPageIds().isEmpty());
  }

  /** The memory that unstored redo takes. */
  public long pendingBytes() {
    return pending.bytes();
  }

  @Override
  public void onMessage(Link from, Message message) {
    if (closed
        || !(message instanceof PageMessage.Request request)
        || request.serverId() != serverId) {
      return;
    }
    switch (request) {
      case GetPage read when isSeeded() -> reads.onRead(from, read);
      case GetPage read -> PageReads.refuse(from, read);
      case CopyPages copy when isSeeded() && copy.epoch() <= epoch ->
          storedPages.onCopy(from, copy);
      case CopyPages copy -> from.send(StoredPages.refusal(copy.requestId()));
      case ReleaseVersions release -> onRelease(release);
      case InquireServer _ -> from.send(status());
    }
  }

  private void onRelease(ReleaseVersions release) {
    if (release.writerEpoch() >= writerEpoch) {
      writerEpoch = release.writerEpoch();
      horizonLsn = Math.max(horizonLsn, release.horizonLsn());
      urgent = release.urgent();
      checkpointIfShortOfMemory();
    }
  }

  private void follow(long lsn) {
    pending.startAt(lsn);
    checkpointNanos = loop.clock().nanoTime();
    reader = new LogReader(loop, network, logSettings, logNodes, lsn, new Events());
    reader.resume();
  }

  private void apply(Batch batch) {
    try {
      pending.add(batch);
    } catch (RuntimeException e) {
      fail(
          new IOException(
              "the redo at LSN " + batch.startLsn() + " is invalid: " + e.getMessage(), e));
      return;
    }
    if (isMemoryFull()) {
      loop.reached(LogProbe.PAGE_SERVER_FULL);
      paused = true;
      reader.pause();
    }
    // A report per tick alone would limit the writer to its allowed lag per tick.
    if (pending.appliedLsn() - reportedLsn >= logSettings.maxApplyLagBytes() / 2) {
      report();
    }
    reads.wake();
    checkpointIfShortOfMemory();
  }

  private void tick() {
    report();
    pages.tick();
    resumeReading();
    if (!isSeeded()) {
      seeder.tick();
      return;
    }
    if (pages.isOutOfSpace()) {
      checkpointer.discardDropped(horizonLsn);
    }
    reads.tick();
    storedPages.scrub();
    long intervalNanos = settings.checkpointNanos() / (urgent ? URGENT_SPEEDUP : 1);
    boolean due = loop.clock().nanoTime() - checkpointNanos >= intervalNanos;
    if ((due && canAdvance()) || !builder.damagedPageIds().isEmpty()) {
      checkpoint();
    }
  }

  private boolean canAdvance() {
    return pending.boundaryAtOrBelow(horizonLsn) > pending.storedLsn();
  }

  private void checkpointIfShortOfMemory() {
    if (isSeeded()
        && !closed
        && pending.bytes() >= settings.maxPendingBytes() / 2
        && canAdvance()) {
      checkpoint();
    }
  }

  private void checkpoint() {
    if (checkpointer.isRunning()) {
      return;
    }
    checkpointer.run(
        horizonLsn,
        Long.MAX_VALUE,
        complete -> {
          if (complete) {
            checkpointNanos = loop.clock().nanoTime();
            afterCheckpoint();
            checkpointIfShortOfMemory();
          }
        });
  }

  private void afterCheckpoint() {
    report();
    resumeReading();
  }

  private void resumeReading() {
    if (paused && !isMemoryFull()) {
      paused = false;
      reader.resume();
    }
  }

  private boolean isMemoryFull() {
    return pending.bytes()
        >= (checkpointer.isBlocked()
            ? settings.maxBlockedPendingBytes()
            : settings.maxPendingBytes());
  }

  private void report() {
    if (reader != null) {
      reportedLsn = pending.appliedLsn();
      reader.hold(serverId, epoch, checkpointer.last().lsn(), isSeeded() ? reportedLsn : 0);
    }
  }

  private void fail(IOException cause) {
    if (!closed) {
      close();
      failed.accept(
          new IOException(
              "page server " + serverId + " has stopped: " + cause.getMessage(), cause));
    }
  }

  /** Stops the server. The owner closes the store and the network. */
  @Override
  public void close() {
    closed = true;
    ticker.close();
    pages.close();
    peers.close();
    if (reader != null) {
      reader.close();
    }
  }

  private final class Events implements LogReader.Listener, Seeder.Host {
    @Override
    public void batch(Batch batch) {
      apply(batch);
    }

    @Override
    public void released(long startLsn) {
      fail(
          new IOException(
              "it needs the redo from LSN %d on, but the log starts at %d; replace it with an empty server"
                  .formatted(pending.appliedLsn(), startLsn)));
    }

    @Override
    public void follow(long lsn) {
      PageServer.this.follow(lsn);
    }

    @Override
    public void checkpointed() {
      if (isSeeded()) {
        loop.reached(LogProbe.PAGE_SERVER_SEEDED);
      }
      afterCheckpoint();
    }
  }
}
