package io.polarj.pfs.volume;

import io.polarj.pfs.device.IoKind;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.file.SectorSet;
import io.polarj.pfs.volume.journal.DataImages;
import io.polarj.pfs.volume.meta.ExtentMap;
import io.polarj.pfs.volume.meta.InodeState;
import io.polarj.pfs.volume.meta.InodeState.Version;
import io.polarj.pfs.volume.meta.SectorLocks;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Function;

/**
 * An open file of a volume. A write to allocated blocks within the size is only device I/O (F3),
 * unless another thread has just allocated them, in which case it also waits for that transaction.
 * A write that extends the file or fills a hole first writes its data to reserved blocks, and then
 * commits blocks and size in one transaction. A small append does both concurrently.
 */
final class VolumeFile implements PolarFile {
  private final PfsVolume volume;
  private final VolumeMetadata metadata;
  private final String path;
  private final boolean writable;
  private final int blockBytes;
  private final FileTransfer transfer;
  private final AtomicBoolean open = new AtomicBoolean(true);

  /**
   * Shared by this handle's operations, and taken for good by {@link #close}. Closing must not lock
   * the file itself, which would fail the ordered writes of other handles.
   */
  private final StampedLock operations = new StampedLock();

  private volatile InodeState inode;

  /** On a read-only mount, the file's state as of the last journal poll that a read used. */
  private volatile Seen lastSeen;

  /** The blocks in {@code state} belonged to the file at the start of the poll, or later. */
  private record Seen(PfsVolume.JournalPoll poll, InodeState state) {}

  /** {@code before} is the mount's last poll before the file was looked up. */
  VolumeFile(
      PfsVolume volume,
      PfsVolume.JournalPoll before,
      Names.Opened opened,
      boolean writable,
      IoKind reads) {
    this.volume = volume;
    this.metadata = volume.metadata();
    this.path = opened.path();
    this.inode = opened.inode();
    this.lastSeen = new Seen(before, opened.inode());
    this.writable = writable;
    this.blockBytes = volume.layout().blockBytes();
    this.transfer = new FileTransfer(volume.io(), volume.layout(), path, reads);
  }

  @Override
  public String path() {
    return path;
  }

  @Override
  public long size() throws IOException {
    return visibleVersion().size();
  }

  @Override
  public FileStat stat() throws IOException {
    Version visibleVersion = visibleVersion();
    return volume.names().statOf(path.substring(path.lastIndexOf('/') + 1), inode, visibleVersion);
  }

  /** The visible version, even of a file that the writer has just removed or replaced. */
  private Version visibleVersion() throws PfsException {
    try {
      return liveVersion(state());
    } catch (PfsException e) {
      return lingering(e).state().whole();
    }
  }

  /** A read-only mount treats a file as removed once any of its blocks have been freed. */
  private Version liveVersion(InodeState state) throws PfsException {
    Version version = state.version();
    if (version.isBeingFreed() && metadata.readOnly()) {
      throw removed();
    }
    return version;
  }

  private PfsException closed() {
    return new PfsException(Errno.EBADF, path + " is closed");
  }

  private PfsException removed() {
    return new PfsException(Errno.ESTALE, path + " was removed by the writer");
  }

  /**
   * On a read-only mount, a removed file stays readable while its blocks are certainly quarantined
   * (INV-PFS-4). A reader that has just opened a file that a rename replaces can thus finish.
   */
  private Seen lingering(PfsException stale) throws PfsException {
    Seen seen = lastSeen;
    if (stale.errno() == Errno.ESTALE && metadata.readOnly() && volume.isTrusted(seen.poll())) {
      return seen;
    }
    throw stale;
  }

  private InodeState state() throws PfsException {
    if (!open.get()) {
      throw closed();
    }
    metadata.checkOpen();
    InodeState known = inode;
    InodeState state = metadata.current(known);
    if (state == null && known.restores() != metadata.restores()) {
      throw new PfsException(
          Errno.ESTALE,
          path + " was opened before the volume was restored to a snapshot; open it again");
    }
    if (state == null || state.removed()) {
      throw removed();
    }
    if (state != known) {
      inode = state; // only if changed: another thread may have stored a newer one
    }
    return state;
  }

  /**
   * Locks the file for an operation, and validates the handle again under the locks: while waiting,
   * it may have been closed, and an unlinked file freed. From then on {@link #close} waits for the
   * operation. Returns null if {@code locker} does.
   */
  private FileLocks hold(Function<InodeState, FileLocks> locker) throws PfsException {
    while (true) {
      FileLocks hold = locker.apply(state());
      if (hold == null) {
        return null;
      }
      boolean valid = false;
      try {
        long operation = operations.tryReadLock();
        if (operation == 0) {
          throw closed();
        }
        hold = hold.withAfterRelease(() -> operations.unlockRead(operation));
        valid = hold.state() == state();
        if (valid) {
          return hold;
        }
      } finally {
        if (!valid) {
          hold.close();
        }
      }
    }
  }

  private void checkWritable() throws PfsException {
    metadata.checkWritable(path);
    if (!writable) {
      throw new PfsException(Errno.EBADF, path + " is open for reading only");
    }
  }

  private void checkRange(long offset, long length) throws PfsException {
    if (offset < 0 || length < 0 || offset > Long.MAX_VALUE - length) {
      throw new PfsException(Errno.EINVAL, path + ": offset " + offset + ", length " + length);
    }
  }

  /** Also checks that the file's block count would not overflow at the end of the range. */
  private void checkReach(long offset, long length) throws PfsException {
    checkRange(offset, length);
    long max = volume.layout().maxFileBytes();
    if (offset + length > max) {
      throw new PfsException(
          Errno.EFBIG,
          "%s cannot extend to byte %d: with blocks of %d bytes a file has at most %d"
              .formatted(path, offset + length, blockBytes, max));
    }
  }

  // ---- reads and writes

  @Override
  public int read(long offset, MemorySegment target) throws IOException {
    checkRange(offset, target.byteSize());
    if (!metadata.readOnly()) {
      try (FileLocks hold = hold(FileLocks::shared)) {
        return read(hold.state().version(), offset, target);
      }
    }
    if (offset + target.byteSize() > size()) {
      volume.refresh();
    }
    try {
      return readFollowing(offset, target);
    } catch (PfsException e) {
      return readLingering(offset, target, e);
    }
  }

  private int readLingering(long offset, MemorySegment target, PfsException stale)
      throws IOException {
    Seen seen = lingering(stale);
    int bytes;
    try (FileLocks hold = FileLocks.shared(seen.state())) {
      bytes = read(hold.state().whole(), offset, target);
    }
    if (!volume.isTrusted(seen.poll())) {
      throw stale; // the blocks may have been reused during the read
    }
    if (bytes < target.byteSize() && !followedToItsEnd(seen.state())) {
      throw stale; // it may have grown before it was removed
    }
    return bytes;
  }

  /** False if the mount has reloaded the volume and found the file gone. */
  private static boolean followedToItsEnd(InodeState state) {
    return state.removed() || state.version().isBeingFreed();
  }

  private int readFollowing(long offset, MemorySegment target) throws IOException {
    while (true) { // repeats only after a poll has found the file changed
      PfsVolume.JournalPoll poll = volume.beginRead();
      InodeState state;
      Version version;
      int bytes;
      try (FileLocks hold = hold(FileLocks::shared)) {
        state = hold.state();
        version = liveVersion(state);
        lastSeen = new Seen(poll, state);
        bytes = read(version, offset, target);
      }
      if (volume.isTrusted(poll) || stillHasBlocks(state, version.map())) {
        return bytes;
      }
    }
  }

  /** Whether the file has kept the same blocks until now (INV-PFS-4). */
  private boolean stillHasBlocks(InodeState state, ExtentMap map) throws IOException {
    pollForReuse();
    return state() == state && state.map() == map;
  }

  private void pollForReuse() throws IOException {
    try {
      volume.refresh();
    } catch (PfsException e) {
      throw new PfsException(
          e.errno(),
          path
              + ": its blocks may have been reused, and the journal cannot be checked: "
              + e.reason(),
          e);
    }
  }

  private int read(Version version, long offset, MemorySegment target) throws IOException {
    int bytes = (int) Math.clamp(version.size() - offset, 0, target.byteSize());
    if (bytes > 0) {
      readPlaced(version, offset, target.asSlice(0, bytes));
    }
    return bytes;
  }

  /**
   * On a read-only mount, some data may be only in the journal. It stays there until it is in
   * place, and is not overwritten meanwhile.
   */
  private void readPlaced(Version version, long offset, MemorySegment target) throws IOException {
    while (true) { // repeats only after a newer batch
      DataImages inJournal = metadata.inJournal();
      transfer.read(version.map(), offset, target);
      if (inJournal.agreeWith(version.image().id(), offset, target)) {
        return;
      }
      volume.refresh();
      if (metadata.inJournal() == inJournal) {
        inJournal.copyTo(version.image().id(), offset, target);
        return;
      }
    }
  }

  @Override
  public void write(long offset, MemorySegment source) throws IOException {
    checkReach(offset, source.byteSize());
    checkWritable();
    long bytes = source.byteSize();
    if (bytes == 0) {
      state(); // fails if the file is closed
      return;
    }
    if (writeInPlace(offset, source)) {
      return;
    }
    // Partial writes to the last sector or to a hole need exclusive access, because those sectors
    // change with the size and the map.
    try (FileLocks hold = hold(growth(offset, bytes))) {
      grow(hold, offset, source);
    }
  }

  private Function<InodeState, FileLocks> growth(long offset, long bytes) throws PfsException {
    if (!FileTransfer.aligned(offset, bytes)) {
      return FileLocks::exclusive;
    }
    boolean smallAppend = bytes <= FileSpace.MAX_JOURNALED_APPEND_BYTES && offset == state().size();
    return smallAppend ? FileLocks::growingExclusive : FileLocks::growing;
  }

  /**
   * Overwrites allocated sectors that lie entirely within the size. Otherwise returns false,
   * without effect.
   */
  private boolean writeInPlace(long offset, MemorySegment source) throws IOException {
    long reliedOn;
    try (FileLocks hold = hold(FileLocks::shared)) {
      InodeState state = hold.state();
      Version version = state.version();
      if (FileTransfer.sectorAfter(offset + source.byteSize()) > version.size()
          || !mapped(version.map(), offset, source.byteSize())) {
        return false;
      }
      reliedOn = state.changedBy();
      metadata.supersede(state, offset, source.byteSize());
      try (SectorLocks.Write _ = state.writes().lock(offset, source.byteSize())) {
        transfer.write(version.map(), version.size(), offset, source);
      }
      state.written(metadata.nowMillis());
    }
    metadata.awaitChange(reliedOn);
    return true;
  }

  private boolean mapped(ExtentMap map, long offset, long bytes) {
    return FileSpace.missing(map, blockBytes, offset, bytes).isEmpty();
  }

  /** Extends the file, fills holes, or writes its last sector. The caller holds the growth lock. */
  private void grow(FileLocks hold, long offset, MemorySegment source) throws IOException {
    InodeState state = hold.state();
    long end = offset + source.byteSize();
    boolean appends = offset == state.size() && hold.isExclusive();
    if (offset < state.size()) {
      metadata.supersede(state, offset, source.byteSize());
    }
    try (FileSpace space = new FileSpace(volume, transfer, state)) {
      space.take(offset, end);
      space.zeroAround(offset, end);
      space.zeroGap(offset);
      long size = Math.max(state.size(), end);
      try (SectorLocks.Write _ = state.writes().lock(offset, source.byteSize())) {
        transfer.write(
            space.map(),
            state.size(),
            offset,
            source,
            (start, sectors) -> appends && space.append(start, sectors, size));
      }
      if (!space.commit(size)) {
        state.written(metadata.nowMillis());
      }
    }
  }

  @Override
  public long append(MemorySegment source) throws IOException {
    checkWritable();
    // The last sector is read, modified and written, which excludes all other transfers.
    try (FileLocks hold = hold(FileLocks::exclusive)) {
      long offset = hold.state().size();
      checkReach(offset, source.byteSize());
      if (source.byteSize() > 0) {
        grow(hold, offset, source);
      }
      return offset;
    }
  }

  @Override
  public void readAsync(long offset, MemorySegment target, IoCallback done) {
    startAsync(
        false,
        offset,
        target,
        SectorSet.NONE,
        metadata.readOnly() ? checked(offset, target, done) : done);
  }

  @Override
  public void writeAsync(long offset, MemorySegment source, IoCallback done) {
    writeAsync(offset, source, SectorSet.NONE, done);
  }

  @Override
  public void writeAsync(long offset, MemorySegment source, SectorSet unchanged, IoCallback done) {
    startAsync(true, offset, source, unchanged, done);
  }

  @Override
  public boolean writesThrough() {
    return true;
  }

  @Override
  public boolean ordersWrites() {
    InodeState state = inode;
    return writable
        && volume.io().device().ordersWrites()
        && !metadata.isInJournal(state, 0, state.size());
  }

  /**
   * Fails where {@link #writeAsync} would continue on another thread, which would lose the order.
   */
  @Override
  public void writeInOrder(long offset, MemorySegment source, IoCallback done) {
    long bytes = source.byteSize();
    try {
      checkAsync(true, offset, source);
      FileLocks hold = hold(FileLocks::tryShared);
      if (hold != null) {
        InodeState state = hold.state();
        boolean inPlace = offset + bytes <= state.size() && mapped(state.map(), offset, bytes);
        SectorLocks.Write sectors =
            inPlace && ordersWrites() ? state.writes().tryLock(offset, bytes) : null;
        if (sectors != null) {
          writeHeld(IoKind.WRITE_IN_ORDER, hold, sectors, offset, source, SectorSet.NONE, done);
          return;
        }
        hold.close();
      }
      throw new PfsException(
          Errno.EINVAL,
          path + ": an ordered write needs allocated sectors that nothing else is changing");
    } catch (IOException e) {
      done.completed(e);
    }
  }

  /** Wraps the callback of a read-only mount's read, to repeat the read if it finished too late. */
  private IoCallback checked(long offset, MemorySegment target, IoCallback done) {
    PfsVolume.JournalPoll poll = volume.beginRead();
    return error -> {
      if (error != null || volume.isTrusted(poll)) {
        done.completed(error);
      } else {
        Thread.startVirtualThread(() -> readAgain(offset, target, done));
      }
    };
  }

  private void readAgain(long offset, MemorySegment target, IoCallback done) {
    IOException failure = null;
    try {
      pollForReuse();
      if (read(offset, target) < target.byteSize()) {
        failure = outside(offset);
      }
    } catch (IOException e) {
      failure = e;
    }
    done.completed(failure);
  }

  private PfsException outside(long offset) {
    return new PfsException(
        Errno.EINVAL, path + ": offset " + offset + " is outside the allocated range");
  }

  private void checkAsync(boolean write, long offset, MemorySegment memory) throws PfsException {
    checkRange(offset, memory.byteSize());
    if (write) {
      checkWritable();
    }
    if (!FileTransfer.aligned(offset, memory.byteSize())
        || !FileTransfer.usable(memory)
        || memory.byteSize() == 0) {
      throw new PfsException(
          Errno.EINVAL, path + ": asynchronous transfers must be whole 4 KiB sectors");
    }
  }

  private void startAsync(
      boolean write, long offset, MemorySegment memory, SectorSet unchanged, IoCallback done) {
    try {
      checkAsync(write, offset, memory);
      FileLocks hold = hold(FileLocks::tryShared);
      if (hold == null) {
        // A truncation is in progress. The caller may be the thread that completes its I/O, so it
        // must not block.
        Thread.startVirtualThread(() -> transferLater(write, offset, memory, unchanged, done));
      } else {
        transferHeld(hold, write, offset, memory, unchanged, done);
      }
    } catch (IOException e) {
      done.completed(e);
    }
  }

  private void transferLater(
      boolean write, long offset, MemorySegment memory, SectorSet unchanged, IoCallback done) {
    FileLocks hold;
    try {
      hold = hold(FileLocks::shared);
    } catch (PfsException e) {
      done.completed(e);
      return;
    }
    transferHeld(hold, write, offset, memory, unchanged, done);
  }

  private void transferHeld(
      FileLocks hold,
      boolean write,
      long offset,
      MemorySegment memory,
      SectorSet unchanged,
      IoCallback done) {
    InodeState state = hold.state();
    Version version = state.version();
    if (offset + memory.byteSize() > version.size()
        || (write && !mapped(version.map(), offset, memory.byteSize()))) {
      hold.close();
      done.completed(outside(offset));
      return;
    }
    if (!write) {
      DataImages inJournal = metadata.inJournal();
      transfer.start(
          version.map(),
          IoKind.READ,
          offset,
          memory,
          unchanged,
          error -> {
            hold.close();
            if (error != null || inJournal.agreeWith(state.id(), offset, memory)) {
              done.completed(error);
            } else {
              Thread.startVirtualThread(() -> readAgain(offset, memory, done));
            }
          });
      return;
    }
    boolean atOnce = !metadata.isInJournal(state, offset, memory.byteSize());
    SectorLocks.Write sectors = atOnce ? state.writes().tryLock(offset, memory.byteSize()) : null;
    if (sectors != null) {
      writeHeld(IoKind.WRITE, hold, sectors, offset, memory, unchanged, done);
    } else { // For example, another thread is writing part of a sector. The caller must not block.
      Thread.startVirtualThread(() -> writeLater(hold, offset, memory, unchanged, done));
    }
  }

  private void writeLater(
      FileLocks hold, long offset, MemorySegment memory, SectorSet unchanged, IoCallback done) {
    InodeState state = hold.state();
    try {
      metadata.supersede(state, offset, memory.byteSize());
    } catch (IOException e) {
      hold.close();
      done.completed(e);
      return;
    }
    SectorLocks.Write sectors = state.writes().lock(offset, memory.byteSize());
    writeHeld(IoKind.WRITE, hold, sectors, offset, memory, unchanged, done);
  }

  private void writeHeld(
      IoKind kind,
      FileLocks hold,
      SectorLocks.Write sectors,
      long offset,
      MemorySegment memory,
      SectorSet unchanged,
      IoCallback done) {
    InodeState state = hold.state();
    long reliedOn = state.changedBy();
    transfer.start(
        state.map(),
        kind,
        offset,
        memory,
        unchanged,
        error -> {
          state.written(metadata.nowMillis());
          sectors.close();
          hold.close();
          if (error == null) {
            metadata.whenDurable(reliedOn, done);
          } else {
            done.completed(error);
          }
        });
  }

  // ---- space

  @Override
  public void allocate(long offset, long length) throws IOException {
    allocate(offset, length, false);
  }

  @Override
  public void allocateKeepingSize(long offset, long length) throws IOException {
    allocate(offset, length, true);
  }

  private void allocate(long offset, long length, boolean keepSize) throws IOException {
    checkReach(offset, length);
    checkWritable();
    try (FileLocks hold = hold(FileLocks::growing);
        FileSpace space = new FileSpace(volume, transfer, hold.state())) {
      InodeState state = hold.state();
      long end = offset + length;
      space.take(offset, end);
      space.zeroTaken(offset, end);
      long size = keepSize ? state.size() : Math.max(end, state.size());
      space.zeroGap(size);
      space.commit(size);
    }
  }

  @Override
  public void punch(long offset, long length) throws IOException {
    checkRange(offset, length);
    checkWritable();
    try (FileLocks hold = hold(FileLocks::exclusive)) {
      InodeState state = hold.state();
      long end = Math.min(offset + length, state.size());
      long lastWhole = (offset + length) / blockBytes;
      if (end == state.size()) {
        lastWhole = Math.max(lastWhole, Math.ceilDiv(end, (long) blockBytes));
      }
      int fromBlock = (int) Math.min(Integer.MAX_VALUE, Math.ceilDiv(offset, (long) blockBytes));
      int toBlock = (int) Math.min(Integer.MAX_VALUE, lastWhole);
      zeroPart(state, offset, Math.min(end, (long) fromBlock * blockBytes));
      zeroPart(state, (long) Math.max(fromBlock, toBlock) * blockBytes, end);
      if (fromBlock >= toBlock || state.map().between(fromBlock, toBlock).isEmpty()) {
        state.written(metadata.nowMillis());
        metadata.awaitChange(state.changedBy());
      } else {
        metadata.punch(state, fromBlock, toBlock);
      }
    }
  }

  /** Zeros part of an allocated block. Requires exclusive access. */
  private void zeroPart(InodeState state, long from, long to) throws IOException {
    if (from < to && state.map().volumeBlock((int) (from / blockBytes)) >= 0) {
      MemorySegment zeros = MemorySegment.ofArray(new byte[(int) (to - from)]);
      metadata.supersede(state, from, to - from);
      transfer.write(state.map(), state.size(), from, zeros);
    }
  }

  @Override
  public void truncate(long size) throws IOException {
    checkReach(size, 0);
    checkWritable();
    try (FileLocks hold = hold(FileLocks::exclusive);
        FileSpace space = new FileSpace(volume, transfer, hold.state())) {
      InodeState state = hold.state();
      if (size >= state.size()) {
        space.zeroGap(size);
        if (!space.commit(size)) {
          state.written(metadata.nowMillis());
        }
      } else {
        metadata.truncate(state, size);
      }
    }
  }

  /**
   * Implements opening with TRUNCATE, even for a read-only handle. An empty file may have blocks
   * allocated beyond its size, and its modification time changes in any case.
   */
  void empty() throws IOException {
    try (FileLocks hold = hold(FileLocks::exclusive)) {
      InodeState state = hold.state();
      if (state.size() > 0 || state.map().blocks() > 0) {
        metadata.truncate(state, 0);
      } else {
        state.written(metadata.nowMillis());
        metadata.awaitChange(state.changedBy());
      }
    }
  }

  /**
   * Data and metadata are durable when a write returns. This only waits for changes by other
   * threads that the caller may already have seen.
   */
  @Override
  public void sync() throws IOException {
    metadata.awaitChange(state().changedBy());
  }

  @Override
  public void close() throws IOException {
    if (open.compareAndSet(true, false)) {
      var _ = operations.writeLock();
      metadata.closed(inode);
    }
  }
}
