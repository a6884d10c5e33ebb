package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.file.SpaceStat;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.format.MetadataObject.HomeArea;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.fsck.Salvage;
import io.polarj.pfs.volume.journal.DataImages;
import io.polarj.pfs.volume.journal.JournalWriter;
import io.polarj.pfs.volume.lock.VolumeLock;
import io.polarj.pfs.volume.meta.BlockMap;
import io.polarj.pfs.volume.meta.InodeState;
import io.polarj.pfs.volume.meta.Namespace;
import io.polarj.platform.clock.Clock;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A mounted volume: how it is mounted, who owns it, and how that ends. Names are {@link Names}'
 * part, growth is {@link Growth}'s, and the data of a file {@link VolumeFile}'s; they share {@link
 * VolumeMetadata}.
 *
 * <p>INV-PFS-1: what an operation returned for is in the journal. INV-PFS-2: blocks are reused only
 * after the transaction that freed them is durable. INV-PFS-3: a block shows zeros or what was
 * written through this file, never an older file's data. A read-only mount shows a prefix of the
 * writer's history (F2); that its reads do is INV-PFS-4, {@link RestingBlocks}.
 */
public final class PfsVolume implements FileSystem {
  private static final long AWAIT_REST_MILLIS = 10_000;

  private final DeviceIo io;
  private final Clock clock;
  private final long restNanos;
  private final VolumeLayout layout;
  private final VolumeMetadata metadata;
  private final Names names;
  private final Growth growth;
  private volatile Follower follower;
  private volatile Runnable whenChanged = () -> {};

  /** Why files of a damaged volume can't be read, by inode. */
  private Map<Long, String> unreadable = Map.of();

  /** What a read-only mount has its knowledge from. */
  private volatile Look lastLook = new Look(0, 0);

  /**
   * A look into the journal.
   *
   * @param begunNanos by the mount's clock
   * @param restores of the volume, when what it went on from was loaded
   */
  record Look(long begunNanos, int restores) {}

  private PfsVolume(
      DeviceIo io, Clock clock, long restNanos, SuperBlock superBlock, Namespace namespace) {
    this.io = io;
    this.clock = clock;
    this.restNanos = restNanos;
    this.layout = superBlock.layout();
    this.metadata = new VolumeMetadata(namespace, io.device()::restores, clock);
    this.names = new Names(metadata, layout, this::refresh);
    this.growth = new Growth(io.device(), layout, metadata);
  }

  /** Mounts a volume for reading alone; it follows the writer. */
  public static PfsVolume mountReadOnly(VolumeDevice device, Clock clock) throws IOException {
    DeviceIo io = new DeviceIo(device);
    VolumeLoader loader = new VolumeLoader(io);
    long begun = clock.nanoTime();
    VolumeLoader.Loaded loaded = loader.load();
    PfsVolume volume =
        new PfsVolume(io, clock, RestingBlocks.REST_NANOS, loaded.superBlock(), loaded.namespace());
    volume.lastLook = new Look(begun, volume.metadata.restores());
    volume.metadata.inJournal(loaded.journal().data());
    volume.follower = new Follower(loader, loaded, volume.metadata);
    return volume;
  }

  /**
   * Mounts what is left of a damaged volume for reading alone, as it is now: it does not follow a
   * writer. A file that the damage touches answers EIO when it is opened; {@code report} is told of
   * each, and of what else is lost.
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
        new PfsVolume(io, clock, RestingBlocks.REST_NANOS, left.superBlock(), left.namespace());
    volume.unreadable = left.unreadable();
    volume.metadata.inJournal(left.inJournal());
    volume.lastLook = new Look(clock.nanoTime(), volume.metadata.restores());
    return volume;
  }

  /**
   * Mounts a volume read-write: replays the journal, frees what a crash left without a name, and
   * makes all of it the new start of the journal. {@code lock}: from {@link VolumeLocks}; it is
   * given back at {@link #close}.
   */
  public static PfsVolume mountReadWrite(VolumeDevice device, VolumeLock lock, Clock clock)
      throws IOException {
    return mountReadWrite(device, lock, clock, RestingBlocks.REST_NANOS);
  }

  /** The same, for tests that free blocks and want them back at once. */
  static PfsVolume mountReadWrite(VolumeDevice device, VolumeLock lock, Clock clock, long restNanos)
      throws IOException {
    DeviceIo io = new DeviceIo(device);
    checkOwned(device, lock);
    VolumeLoader.Loaded loaded = new VolumeLoader(io).load();
    PfsVolume volume = new PfsVolume(io, clock, restNanos, loaded.superBlock(), loaded.namespace());
    volume.own(loaded, lock);
    return volume;
  }

  private static void checkOwned(VolumeDevice device, VolumeLock lock) throws PfsException {
    if (device.readOnly()) {
      throw new PfsException(Errno.EROFS, "the device is read-only");
    }
    lock.check();
  }

  /**
   * Makes a read-only mount a read-write one in place: open files stay open. The device has become
   * writable, and the lock is this host's. A failure leaves it a mount for reading.
   */
  public void promote(VolumeLock lock) throws IOException {
    Follower before = promotable();
    checkOwned(io.device(), lock);
    synchronized (before) {
      own(new VolumeLoader(io).load(), lock);
    }
  }

  /** To be asked before the volume is taken off somebody for a promotion that can't be. */
  public void checkPromotable() throws PfsException {
    promotable();
  }

  private Follower promotable() throws PfsException {
    metadata.checkOpen();
    Follower now = follower;
    if (now == null) {
      throw new PfsException(
          Errno.EINVAL,
          readOnly()
              ? "it is damaged; `polarj pfs fsck --repair` has to come first"
              : "it is mounted read-write here already; if another host has taken it over since,"
                  + " unmount it and mount it again");
    }
    return now;
  }

  /** Takes over as the writer, from the state that the loaded journal ends with. */
  private void own(VolumeLoader.Loaded loaded, VolumeLock lock) throws IOException {
    Mkfs.upgrade(io, loaded.superBlock());
    loaded.journal().data().place(io);
    Blocks blocks =
        new Blocks(
            io, layout, growth, blockMap(loaded), rested(loaded, lock), lock.loop(), restNanos);
    JournalWriter journal =
        new JournalWriter(
            io,
            loaded.superBlock(),
            loaded.homes(),
            loaded.anchor(),
            lock.epoch(),
            loaded.journal().nextBatch(),
            loaded.journal().nextSector(),
            blocks::virginLimit);
    blocks.journal(journal);
    journal.whenWritten(() -> whenChanged.run());
    loaded.namespace().generation(loaded.homes().generation());
    journal.checkpoint();
    if (loaded.journal().data() != DataImages.NONE) {
      journal.addBatch(); // that data may be written over from now on, whichever anchor is read
    }
    metadata.own(loaded.namespace(), new VolumeMetadata.Writer(journal, blocks, lock));
    follower = null;
    blocks.start();
    growth.follow();
  }

  /**
   * Whether the mount before this one has left no block that still rests. The epochs tell that
   * nobody came in between, who may have made the volume what a snapshot of it showed.
   */
  private static boolean rested(VolumeLoader.Loaded loaded, VolumeLock lock) {
    Anchor last = loaded.anchor();
    return last.rested()
        && loaded.journal().nextBatch() == last.firstBatch()
        && lock.epoch() == last.epoch() + 1;
  }

  private static BlockMap blockMap(VolumeLoader.Loaded loaded) throws IOException {
    int count = loaded.superBlock().layout().blocksOf(loaded.namespace().volumeBytes());
    BlockMap map = new BlockMap(count, Math.min(count, loaded.anchor().virginBlock()));
    for (HomeArea area : loaded.namespace().addedHomes()) {
      if (!map.take(area.firstBlock(), area.blocks())) {
        throw new PfsException(Errno.EIO, "the volume has no space where it should have " + area);
      }
    }
    for (InodeState inode : loaded.namespace().inodes()) {
      for (Extent extent : inode.map().extents()) {
        if (!map.take(extent.volumeBlock(), extent.count())) {
          throw new PfsException(
              Errno.EIO,
              "inode "
                  + inode.id()
                  + " claims blocks "
                  + extent.volumeBlock()
                  + "+"
                  + extent.count()
                  + " that are another's or outside of the volume");
        }
      }
    }
    return map;
  }

  /**
   * Takes in what the volume has grown by, in one transaction that read-only mounts follow; returns
   * its size. A volume that PolarCtrl has made larger tells so by itself.
   */
  public long grow() throws IOException {
    return growth.grow();
  }

  /**
   * Has a listener told whenever this mount has changed names, sizes or places of files, once that
   * is durable. The thread that did it calls, and must not be held up.
   */
  public void whenChanged(Runnable listener) {
    whenChanged = listener;
  }

  /** The volume's size, as far as the file system has taken it in. */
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
    Follower following = follower;
    if (following == null) {
      if (metadata.leftBehind()) {
        throw new PfsException(
            Errno.ESTALE, "the damaged volume was restored to a snapshot since; mount it again");
      }
      return;
    }
    long asked = clock.nanoTime();
    synchronized (following) {
      if (follower == null || lastLook.begunNanos() - asked > 0) {
        return; // promoted meanwhile, or another thread's look has begun since
      }
      long begun = clock.nanoTime();
      following.follow();
      if (metadata.volumeBytes() > io.device().size()) {
        VolumeLocks.await(io.device().refreshSize());
      }
      lastLook = new Look(begun, metadata.restores());
    }
  }

  /**
   * Waits until the blocks that are free have rested and were given back ({@link RestingBlocks}),
   * so that the next mount has them at once. For mounts that end soon after they have freed
   * something. Where the device is slow that is left to the next mount after all.
   */
  public void awaitRest() {
    awaitRest(0);
  }

  /** As {@link #awaitRest()}, but returns at once if fewer bytes are waiting. */
  public void awaitRest(long minBytes) {
    VolumeMetadata.Writer writer = metadata.writer();
    if (writer != null && writer.blocks().restingBytes() >= minBytes) {
      writer.blocks().awaitRest(AWAIT_REST_MILLIS);
    }
  }

  /**
   * Unmounts. Files that are still open fail from now on. A read-write mount leaves an empty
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
        writer.journal().conclude(writer.blocks()::rested);
      }
    } catch (PfsException e) {
      if (e.errno() != Errno.ESTALE) {
        throw e;
      } // the next owner has, and will replay, all that was promised
    } finally {
      metadata.close();
      if (writer != null) {
        writer.blocks().stop();
        VolumeLocks.await(writer.ownership().release());
      }
      io.device().close();
    }
  }

  /** The same files by inode id, for the kernel. */
  public Inodes inodes() {
    return new Inodes(this);
  }

  // --- files and names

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
    Look before = lastLook;
    VolumeFile file = new VolumeFile(this, before, names.open(name, modes, created), writable);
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
        file.close(); // nobody else has the handle, and it would keep a removed file's blocks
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
    names.makeWhole(PathName.parse(path), content, access, io);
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

  /** Where a file's bytes lie on the volume, in the file's order; holes are left out. */
  public List<FileExtent> extents(String path) throws IOException {
    PathName name = PathName.parse(path);
    checkReadable(name);
    return names.extents(name);
  }

  @Override
  public SpaceStat space() throws IOException {
    metadata.checkOpen();
    return metadata.look(now -> {
      long total = layout.blocksOf(now.volumeBytes());
      return new SpaceStat(
          total * layout.blockBytes(),
          (total - now.usedBlocks()) * layout.blockBytes(),
          now.files());
    });
  }

  // --- for VolumeFile

  /** Of a read-only mount. To be had before what is relied on. */
  Look lastLook() {
    return lastLook;
  }

  /** Whether the blocks that a file had at that look still have its bytes, whoever has them now. */
  boolean holdsSince(Look look) {
    return clock.nanoTime() - look.begunNanos() < RestingBlocks.TRUST_NANOS
        && look.restores() == io.device().restores();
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
