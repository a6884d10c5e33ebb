package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.IoKind;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.file.SpaceStat;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.fsck.Salvage;
import io.polarj.pfs.volume.lock.VolumeLock;
import io.polarj.pfs.volume.meta.BlockMap;
import io.polarj.pfs.volume.meta.Namespace;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.Clock;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * A mounted volume: mounting, ownership and unmounting. {@link Names} handles directories, {@link
 * Growth} resizing, and {@link VolumeFile} file data. They share {@link VolumeMetadata}.
 *
 * <ul>
 *   <li>INV-PFS-1: a completed operation is in the journal.
 *   <li>INV-PFS-2: a block is reused only after the transaction that freed it is durable.
 *   <li>INV-PFS-3: a block contains zeros or data written through its current file, never an
 *       earlier file's data.
 * </ul>
 *
 * <p>A read-only mount shows a prefix of the writer's history (F2). INV-PFS-4 extends that to its
 * reads; see {@link BlockQuarantine}.
 */
public final class PfsVolume implements FileSystem {
  private static final long AWAIT_QUARANTINE_MILLIS = 10_000;

  private final DeviceIo io;
  private final Clock clock;
  private final long mountedNanos;
  private final long quarantineNanos;
  private final VolumeLayout layout;
  private final VolumeMetadata metadata;
  private final Names names;
  private final Growth growth;
  private volatile JournalFollower follower;
  private volatile Runnable whenChanged = () -> {};
  private volatile LongConsumer beforeRead = _ -> {};

  /** For a damaged volume, the reason why each affected inode is unreadable. */
  private Map<Long, String> unreadable = Map.of();

  /** The last journal poll of a read-only mount. */
  private volatile JournalPoll lastPoll = new JournalPoll(0, 0);

  /**
   * A poll of the journal.
   *
   * @param begunNanos its start on the mount's clock
   * @param restores the volume's restore count when the polled metadata was loaded
   */
  record JournalPoll(long begunNanos, int restores) {}

  private PfsVolume(
      DeviceIo io, Clock clock, long quarantineNanos, SuperBlock superBlock, Namespace namespace) {
    this.io = io;
    this.clock = clock;
    this.mountedNanos = clock.nanoTime();
    this.quarantineNanos = quarantineNanos;
    this.layout = superBlock.layout();
    this.metadata = new VolumeMetadata(namespace, io, this::refresh, clock);
    this.names = new Names(metadata, layout, this::refresh);
    this.growth = new Growth(io.device(), layout, metadata);
  }

  /** Mounts a volume read-only. The mount follows the writer. */
  public static PfsVolume mountReadOnly(VolumeDevice device, Clock clock) throws IOException {
    DeviceIo io = new DeviceIo(device);
    long begun = clock.nanoTime();
    VolumeLoader.Loaded loaded = new VolumeLoader(io).loadLazily();
    PfsVolume volume =
        new PfsVolume(
            io, clock, BlockQuarantine.QUARANTINE_NANOS, loaded.superBlock(), loaded.namespace());
    volume.lastPoll = new JournalPoll(begun, volume.metadata.restores());
    volume.metadata.inJournal(loaded.journal().data());
    volume.follower = new JournalFollower(io, loaded, volume.metadata);
    return volume;
  }

  /**
   * Mounts the intact part of a damaged volume read-only, without following a writer. Opening an
   * affected file fails with EIO. {@code report} receives each such file and every other loss.
   */
  public static PfsVolume mountDamaged(VolumeDevice device, Clock clock, Consumer<String> report)
      throws IOException {
    DeviceIo io = new DeviceIo(device);
    Salvage left = Salvage.of(io);
    while (left.namespace().restores() != device.restores()) {
      left = Salvage.of(io);
    }
    left.report().forEach(report);
    PfsVolume volume =
        new PfsVolume(
            io, clock, BlockQuarantine.QUARANTINE_NANOS, left.superBlock(), left.namespace());
    volume.unreadable = left.unreadable();
    volume.metadata.inJournal(left.inJournal());
    volume.lastPoll = new JournalPoll(clock.nanoTime(), volume.metadata.restores());
    return volume;
  }

  /**
   * Mounts a volume read-write. Replays the journal, frees the orphans that a crash left, and
   * writes a checkpoint. {@code lock} comes from {@link VolumeLocks}, and {@link #close} releases
   * it.
   */
  public static PfsVolume mountReadWrite(VolumeDevice device, VolumeLock lock, Clock clock)
      throws IOException {
    return mountReadWrite(device, lock, clock, BlockQuarantine.QUARANTINE_NANOS);
  }

  /** Takes a quarantine time, for tests that reuse freed blocks at once. */
  static PfsVolume mountReadWrite(
      VolumeDevice device, VolumeLock lock, Clock clock, long quarantineNanos) throws IOException {
    DeviceIo io = new DeviceIo(device);
    checkOwned(device, lock);
    VolumeLoader.Loaded loaded = new VolumeLoader(io).loadLazily();
    PfsVolume volume =
        new PfsVolume(io, clock, quarantineNanos, loaded.superBlock(), loaded.namespace());
    volume.own(loaded, lock);
    return volume;
  }

  /**
   * Makes this read-only mount read all metadata and keep a second copy of it, until {@link
   * #mountSuccessor} uses it. Does not block.
   */
  public void prepareSuccessor() {
    JournalFollower following = follower;
    if (following == null) {
      throw new IllegalStateException("this mount does not follow a writer");
    }
    following.keepSpare();
  }

  /**
   * Like {@link #mountReadWrite}, for another device of this read-only mount's volume. After {@link
   * #prepareSuccessor}, it reads only the journal. This mount remains a reader.
   */
  public PfsVolume mountSuccessor(VolumeDevice device, VolumeLock lock) throws IOException {
    return mountSuccessor(device, lock, BlockQuarantine.QUARANTINE_NANOS);
  }

  PfsVolume mountSuccessor(VolumeDevice device, VolumeLock lock, long quarantineNanos)
      throws IOException {
    JournalFollower following = promotable();
    checkOwned(device, lock);
    Optional<VolumeLoader.Followed> followed;
    synchronized (following) {
      followed = following.handOver();
    }
    DeviceIo writerIo = new DeviceIo(device);
    VolumeLoader.Loaded loaded =
        followed.isEmpty() ? null : new VolumeLoader(writerIo).resume(followed.get()).orElse(null);
    if (loaded == null) {
      return mountReadWrite(device, lock, clock, quarantineNanos);
    }
    PfsVolume volume =
        new PfsVolume(writerIo, clock, quarantineNanos, loaded.superBlock(), loaded.namespace());
    volume.own(loaded, followed.get().metadata().blocks(), lock);
    return volume;
  }

  /** Lets the reads of a read-only mount start its journal polls early, on these threads. */
  public void pollEarlyOn(Executor threads) {
    beforeRead = new EarlyPolls(this, threads)::beforeRead;
  }

  /** The number of reads that went straight to a disk of this host. */
  public long shortCircuitReads() {
    return io.device().shortCircuitReads();
  }

  private static void checkOwned(VolumeDevice device, VolumeLock lock) throws PfsException {
    if (device.readOnly()) {
      throw new PfsException(Errno.EROFS, "the device is read-only");
    }
    lock.check();
  }

  /**
   * Turns a read-only mount into a read-write one, keeping its files open. The device must have
   * become writable, and this host must hold the lock. After a failure the mount stays read-only.
   */
  public void promote(VolumeLock lock) throws IOException {
    JournalFollower before = promotable();
    checkOwned(io.device(), lock);
    synchronized (before) {
      own(new VolumeLoader(io).load(), lock);
    }
  }

  /** Fails if promotion is impossible. Call it before taking the volume from its current writer. */
  public void checkPromotable() throws PfsException {
    promotable();
  }

  private JournalFollower promotable() throws PfsException {
    metadata.checkOpen();
    JournalFollower now = follower;
    if (now == null) {
      throw new PfsException(
          Errno.EINVAL,
          readOnly()
              ? "it is damaged; run `polarj pfs fsck --repair` first"
              : "it is mounted read-write here already; if another host has taken it over since,"
                  + " unmount it and mount it again");
    }
    return now;
  }

  private void own(VolumeLoader.Loaded loaded, VolumeLock lock) throws IOException {
    own(loaded, WriterMetadata.of(loaded.namespace(), loaded.slots()).blocks(), lock);
  }

  /** Becomes the writer, starting from the end of the loaded journal. */
  private void own(VolumeLoader.Loaded loaded, BlockMap claimed, VolumeLock lock)
      throws IOException {
    VolumeMetadata.Writer writer =
        new WriterStart(io, loaded, lock, metadata.slotLoader())
            .run(claimed, growth, quarantineNanos);
    writer.journal().whenWritten(() -> whenChanged.run());
    metadata.own(loaded.namespace(), writer);
    follower = null;
    writer.blocks().start();
    growth.follow();
    if (!metadata.isComplete()) {
      lock.loop().schedule(SlotLoader.DELAY.toNanos(), metadata.slotLoader()::loadAllInBackground);
    }
  }

  /**
   * Lets a writer use the formats of a level that all later mounts can read. It adds the slot index
   * when it next creates a file, or unmounts. Does not block.
   */
  public void allowFormats(FormatLevel level) {
    VolumeMetadata.Writer writer = metadata.writer();
    if (writer != null) {
      writer.index().allowFormats(level);
    }
  }

  /**
   * Extends the file system to the volume's current size, in one transaction that read-only mounts
   * follow, and returns that size. Growth through PolarCtrl triggers this automatically.
   */
  public long grow() throws IOException {
    return growth.grow();
  }

  /**
   * Sets a listener for this mount's durable changes to names, sizes and extents. It runs on the
   * thread that wrote the change, and must not block.
   */
  public void whenChanged(Runnable listener) {
    whenChanged = listener;
  }

  /** Grows the volume for an allocation that does not fit. */
  @FunctionalInterface
  public interface FullHandler {
    /** May block. The allocation is retried for as long as the volume grows. */
    void growFor(long bytes) throws IOException;
  }

  /** Sets the handler that runs on an allocating thread before it would fail with ENOSPC. */
  public void whenFull(FullHandler handler) {
    growth.whenFull(handler);
  }

  /** Sets the name that PolarCtrl knows the volume by, for the advice in errors. */
  public PfsVolume named(String name) {
    growth.volumeName(name);
    return this;
  }

  /** The largest volume that this file system can use, which follows from its block size. */
  public long maxVolumeBytes() {
    return layout.maxVolumeBytes();
  }

  /** The volume's size as the file system knows it. */
  public long volumeBytes() {
    return metadata.volumeBytes();
  }

  @Override
  public boolean readOnly() {
    return metadata.readOnly();
  }

  @Override
  public void refresh() throws IOException {
    metadata.checkOpen();
    JournalFollower following = follower;
    if (following == null) {
      if (metadata.isStale()) {
        throw new PfsException(
            Errno.ESTALE, "the damaged volume has been restored from a snapshot; mount it again");
      }
      return;
    }
    long asked = clock.nanoTime();
    synchronized (following) {
      if (follower == null || lastPoll.begunNanos() - asked > 0) {
        return; // promoted meanwhile, or another thread has started a newer poll
      }
      long begun = clock.nanoTime();
      following.follow();
      if (following.keepsSpare() && begun - mountedNanos >= SlotLoader.DELAY.toNanos()) {
        metadata.slotLoader().loadAllInBackground();
      }
      if (metadata.volumeBytes() > io.device().size()) {
        VolumeLocks.await(io.device().refreshSize());
      }
      lastPoll = new JournalPoll(begun, metadata.restores());
    }
  }

  /**
   * Waits until all freed blocks have left quarantine and have been discarded ({@link
   * BlockQuarantine}), so that the next mount can use them at once. For mounts that end soon after
   * freeing blocks. If the device is slow, the rest is left to the next mount.
   */
  public void awaitQuarantine() {
    awaitQuarantine(0);
  }

  /** The earlier name of {@link #awaitQuarantine()}. */
  public void awaitRest() {
    awaitQuarantine();
  }

  /** The earlier name of {@link #awaitQuarantine(long)}. */
  public void awaitRest(long minBytes) {
    awaitQuarantine(minBytes);
  }

  /** Like {@link #awaitQuarantine()}, but returns at once if fewer bytes are in quarantine. */
  public void awaitQuarantine(long minBytes) {
    VolumeMetadata.Writer writer = metadata.writer();
    if (writer != null && writer.blocks().quarantinedBytes() >= minBytes) {
      writer.blocks().awaitQuarantine(AWAIT_QUARANTINE_MILLIS);
    }
  }

  /**
   * Unmounts. Calls on files that are still open then fail. A read-write mount leaves an empty
   * journal.
   */
  @Override
  public void close() throws IOException {
    if (metadata.closed()) {
      return;
    }
    VolumeMetadata.Writer writer = metadata.writer();
    try {
      if (writer != null) {
        metadata.saveTimes();
        writer.index().growIfDue();
        writer.journal().conclude(writer.blocks()::drained);
      }
    } catch (PfsException e) {
      if (e.errno() != Errno.ESTALE) {
        throw e;
      } // Every completed operation is in the journal, which the next owner replays.
    } finally {
      metadata.close();
      if (writer != null) {
        writer.blocks().stop();
        VolumeLocks.await(writer.ownership().release());
      }
      io.device().close();
    }
  }

  /** Access by inode ID, for the kernel. */
  public Inodes inodes() {
    return new Inodes(this);
  }

  // ---- files and directories

  @Override
  public PolarFile open(String path, Set<OpenMode> modes) throws IOException {
    return open(path, modes, Access.UNSET);
  }

  @Override
  public PolarFile open(String path, Set<OpenMode> modes, Access created) throws IOException {
    return open(PathName.parse(path), modes, created);
  }

  PolarFile open(PathName name, Set<OpenMode> modes, Access created) throws IOException {
    boolean writable = modes.contains(OpenMode.WRITE);
    if (writable || modes.contains(OpenMode.CREATE) || modes.contains(OpenMode.TRUNCATE)) {
      metadata.checkWritable(name.text());
    }
    checkReadable(name);
    JournalPoll before = lastPoll;
    IoKind reads =
        modes.contains(OpenMode.AS_OF_REFRESH) && readOnly()
            ? IoKind.READ_AS_OF_REFRESH
            : IoKind.READ;
    VolumeFile file =
        new VolumeFile(this, before, names.open(name, modes, created), writable, reads);
    if (modes.contains(OpenMode.TRUNCATE)) {
      emptied(file);
    }
    return file;
  }

  private static void emptied(VolumeFile file) throws IOException {
    try {
      file.empty();
    } catch (IOException | RuntimeException e) {
      try {
        file.close(); // an unreturned handle would keep a removed file's blocks
      } catch (IOException alsoFailed) {
        e.addSuppressed(alsoFailed);
      }
      throw e;
    }
  }

  private void checkReadable(PathName name) throws IOException {
    String why = unreadable.isEmpty() ? null : unreadable.get(names.stat(name).inode());
    if (why != null) {
      throw new PfsException(Errno.EIO, name.text() + ": " + why);
    }
  }

  @Override
  public void mkdir(String path) throws IOException {
    mkdir(path, Access.UNSET);
  }

  @Override
  public void mkdir(String path, Access access) throws IOException {
    names.makeDirectory(PathName.parse(path), access);
  }

  @Override
  public void symlink(String path, byte[] content, Access access) throws IOException {
    names.createWithContent(PathName.parse(path), content, access, io);
  }

  @Override
  public void link(String existing, String path) throws IOException {
    names.link(PathName.parse(existing), PathName.parse(path));
  }

  @Override
  public void setAccess(String path, Access access) throws IOException {
    names.setAccess(PathName.parse(path), access);
  }

  @Override
  public void rmdir(String path) throws IOException {
    names.removeDirectory(PathName.parse(path));
  }

  @Override
  public void unlink(String path) throws IOException {
    names.removeFile(PathName.parse(path));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    names.rename(PathName.parse(from), PathName.parse(to), true);
  }

  @Override
  public List<FileStat> readdir(String path) throws IOException {
    return names.list(PathName.parse(path));
  }

  @Override
  public FileStat stat(String path) throws IOException {
    return names.stat(PathName.parse(path));
  }

  @Override
  public boolean exists(String path) throws IOException {
    try {
      stat(path);
      return true;
    } catch (PfsException e) {
      if (e.errno() == Errno.ENOENT || e.errno() == Errno.ENOTDIR) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public void setModified(String path, long modifiedMillis) throws IOException {
    names.setModified(PathName.parse(path), modifiedMillis);
  }

  /** The locations of a file's bytes on the volume, in file order and without holes. */
  public List<FileExtent> extents(String path) throws IOException {
    PathName name = PathName.parse(path);
    checkReadable(name);
    return names.extents(name);
  }

  @Override
  public SpaceStat space() throws IOException {
    metadata.checkOpen();
    return metadata.withReadLock(now -> {
      long total = layout.blocksOf(now.volumeBytes());
      return new SpaceStat(
          total * layout.blockBytes(),
          (total - now.usedBlocks()) * layout.blockBytes(),
          now.files());
    });
  }

  // ---- for VolumeFile

  /** Returns a read-only mount's last poll. Call it before reading the metadata it validates. */
  JournalPoll beginRead() {
    JournalPoll poll = lastPoll;
    beforeRead.accept(clock.nanoTime() - poll.begunNanos());
    return poll;
  }

  /**
   * Whether the blocks that a file had at that poll must still hold its data, even if freed since.
   */
  boolean isTrusted(JournalPoll poll) {
    return clock.nanoTime() - poll.begunNanos() < BlockQuarantine.TRUST_NANOS
        && poll.restores() == io.device().restores();
  }

  DeviceIo io() {
    return io;
  }

  VolumeLayout layout() {
    return layout;
  }

  VolumeMetadata metadata() {
    return metadata;
  }

  Names names() {
    return names;
  }
}
