package io.polarj.engine.logservice;

import io.polarj.engine.buffer.PageSource;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.redo.LogStore;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.CopyTarget;
import io.polarj.engine.replay.LogModeMarker;
import io.polarj.engine.replay.Replayer;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.logstore.control.Placement;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Network;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * A database in log mode. Its redo is on log nodes and its pages are on page servers. The volume
 * has the checkpoint, the markers, and a file without content for each tablespace. Close it after
 * the engines that use it, and never call it on the loop.
 */
public final class LogStorage implements DatabaseStorage, AutoCloseable {
  private static final long SPARE_POLL_NANOS = 100_000_000L;

  /** Each page server has all pages, and a replacement copies them all over one connection. */
  private static final long MAX_BYTES = 4L << 40;

  private final FileSystem volume;
  private final EventLoop loop;
  private final Network network;
  private final LogDirectory directory;
  private final LogServiceSettings settings;
  private volatile LogConnection connection;
  private volatile long copyEpoch;
  private boolean closed;

  /** Contacts nothing yet, because the log may not exist. {@code network} is bound to the loop. */
  public LogStorage(
      FileSystem volume,
      EventLoop loop,
      Network network,
      LogDirectory directory,
      LogServiceSettings settings) {
    this.volume = volume;
    this.loop = loop;
    this.network = network;
    this.directory = directory;
    this.settings = settings;
  }

  static IOException unknownLog() {
    return new IOException(
        "PolarCtrl has no record of the log; a starting primary rebuilds it once three log nodes run");
  }

  LogConnection connection() throws IOException {
    LogConnection known = connection;
    return known != null ? known : connect();
  }

  private synchronized LogConnection connect() throws IOException {
    if (closed) {
      throw new IOException("the connection to the log is closed");
    }
    if (connection == null) {
      Optional<Grant> stored = directory.grant();
      Grant grant =
          stored.isPresent() || volume.readOnly()
              ? stored.orElseThrow(LogStorage::unknownLog)
              : GrantRecovery.run(loop, network, directory, settings);
      connection = new LogConnection(loop, network, directory, settings, grant);
    }
    return connection;
  }

  /** Only a writer calls it, which has connected during its recovery. */
  void releaseVersionsBelow(long lsn) {
    connection.releaseVersionsBelow(lsn);
  }

  @Override
  public FileSystem volume() {
    return volume;
  }

  @Override
  public long maxBytes() {
    return MAX_BYTES;
  }

  @Override
  public long createLog(long firstLsn) throws IOException {
    Optional<Grant> existing = markVolume();
    Grant grant = existing.isPresent() ? existing.get() : found(firstLsn);
    if (grant.writerEpoch() == 0) {
      // Only a page server that sees this first grant may start without a copy of the pages.
      connection().awaitPageServers(grant.firstLsn());
      return grant.firstLsn();
    }
    try (QuorumAppender interrupted = QuorumAppender.recover(connection(), 0)) {
      return interrupted.durableLsn();
    }
  }

  /** Marks a new volume as the log's, and returns the newest grant. */
  private Optional<Grant> markVolume() throws IOException {
    Optional<Grant> existing = directory.grant();
    if (!LogModeMarker.exists(volume)) {
      if (existing.isPresent()) {
        throw new IOException(
            "the log nodes hold a database whose files are missing from the volume; restore a backup into a new cluster");
      }
      LogModeMarker.write(volume);
    }
    return existing;
  }

  @Override
  public CopyTarget beginCopy() throws IOException {
    if (volume.exists(CheckpointFile.PATH)) {
      connection(); // Rebuilds a lost grant, without which the members would keep their data.
    }
    Optional<Grant> existing = markVolume();
    BaseCopy.clear(volume);
    if (existing.isEmpty()) {
      found(LogCopy.FIRST_LSN);
    } else if (!directory.replace(
        existing, existing.get().startOver(LogCopy.FIRST_LSN, directory.spares().all()))) {
      throw new IOException("another node is changing the members of the log");
    }
    LogConnection empty = reconnect();
    empty.awaitPageServers(LogCopy.FIRST_LSN);
    return new LogCopy(volume, empty);
  }

  /** A connection's horizon never decreases, so it cannot serve a log that has started over. */
  private synchronized LogConnection reconnect() throws IOException {
    if (connection != null && !closed) {
      connection.close();
      connection = null;
    }
    return connect();
  }

  @Override
  public Replayer replayer() {
    return new ServerReplayer(this);
  }

  private Grant found(long firstLsn) throws IOException {
    long deadline = System.nanoTime() + settings.quorumTimeout().toNanos();
    Optional<Layout> layout = Placement.first(directory.spares());
    while (layout.isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(
            "a new log needs two log nodes and a page server in each of three zones; start them");
      }
      LockSupport.parkNanos(SPARE_POLL_NANOS);
      layout = Placement.first(directory.spares());
    }
    directory.replace(Optional.empty(), Grant.initial(firstLsn, layout.get()));
    return directory.grant().orElseThrow(LogStorage::unknownLog);
  }

  @Override
  public LogStore log(Checkpoint checkpoint) throws IOException {
    if (connection == null && !LogModeMarker.exists(volume)) {
      throw new IOException("the database on the volume was not created with storage.mode = log");
    }
    if (connection != null && checkpoint.copyEpoch() != copyEpoch) {
      connection.refresh(); // A base copy has replaced the members, and an old one may still run.
    }
    copyEpoch = checkpoint.copyEpoch();
    return new QuorumLog(connection(), checkpoint.lsn());
  }

  @Override
  public PageSource pages(boolean readOnly) {
    return new ServerPages(this, Tablespaces.withoutPages(volume, readOnly));
  }

  @Override
  public byte[] copyPages(long firstPageId, int count, long checkpointLsn) throws IOException {
    byte[] pages = new byte[count * PageLayout.PAGE_BYTES];
    pages(true).read(firstPageId, checkpointLsn, Long.MAX_VALUE, MemorySegment.ofArray(pages));
    return volume.exists(Tablespaces.path(PageId.space(firstPageId))) ? pages : new byte[0];
  }

  /** Compares the page servers' copies of the volume's tablespaces, and returns the findings. */
  public List<String> compareCopies() throws IOException {
    try (CopyComparison comparison = new CopyComparison(connection())) {
      return comparison.run(BaseCopy.list(volume));
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (connection != null) {
      connection.close();
    }
  }
}
