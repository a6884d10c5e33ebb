package io.polarj.pfs.volume;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.journal.DataImages;
import io.polarj.pfs.volume.meta.ExtentMap;
import io.polarj.pfs.volume.meta.InodeState;
import io.polarj.pfs.volume.meta.InodeState.Version;
import io.polarj.pfs.volume.meta.SectorLocks;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * An open file of a volume. A write inside the size into mapped blocks is device I/O and nothing
 * else (F3), unless another thread has just made the blocks the file's: then it waits for that
 * transaction. One that grows the file or fills a hole writes its data into reserved blocks first
 * and then commits blocks and size as one transaction; a small one at the end does both at once.
 */
final class VolumeFile implements PolarFile {
  private final PfsVolume volume;
  private final VolumeMetadata metadata;
  private final String path;
  private final boolean writable;
  private final int blockBytes;
  private final FileTransfer transfer;
  private final AtomicBoolean open = new AtomicBoolean(true);
  private volatile InodeState inode;

  /** Of a read-only mount: the file as it was there after a look into the journal. */
  private volatile Seen lastSeen;

  /** What {@code state} maps was the file's when the look began, or became it later. */
  private record Seen(PfsVolume.Look look, InodeState state) {}

  /** {@code before}: the mount's last look before the file was found. */
  VolumeFile(PfsVolume volume, PfsVolume.Look before, Names.Opened opened, boolean writable) {
    this.volume = volume;
    this.metadata = volume.metadata();
    this.path = opened.path();
    this.inode = opened.inode();
    this.lastSeen = new Seen(before, opened.inode());
    this.writable = writable;
    this.blockBytes = volume.layout().blockBytes();
    this.transfer = new FileTransfer(volume.io(), volume.layout(), path);
  }

  @Override
  public String path() {
    return path;
  }

  @Override
  public long size() throws IOException {
    return shown().size();
  }

  @Override
  public FileStat stat() throws IOException {
    Version shown = shown();
    return volume.names().statOf(path.substring(path.lastIndexOf('/') + 1), inode, shown);
  }

  /** For who looks: also a file that the writer has removed or replaced a moment ago. */
  private Version shown() throws PfsException {
    try {
      return standing(state());
    } catch (PfsException e) {
      return lingering(e).state().whole();
    }
  }

  /** To a read-only mount a file is removed as soon as the first of its blocks are free. */
  private Version standing(InodeState state) throws PfsException {
    Version version = state.version();
    if (version.isGoing() && metadata.readOnly()) {
      throw removed();
    }
    return version;
  }

  private PfsException removed() {
    return new PfsException(Errno.ESTALE, path + " was removed by the writer");
  }

  /**
   * On a read-only mount a removed file is there as long as its blocks rest for certain
   * (INV-PFS-4): who has just opened what a rename replaces reads it to its end.
   */
  private Seen lingering(PfsException stale) throws PfsException {
    Seen seen = lastSeen;
    if (stale.errno() == Errno.ESTALE && metadata.readOnly() && volume.holdsSince(seen.look())) {
      return seen;
    }
    throw stale;
  }

  private InodeState state() throws PfsException {
    if (!open.get()) {
      throw new PfsException(Errno.EBADF, path + " is closed");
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
      inode = state; // only then: another thread may have a newer one here, which close waits for
    }
    return state;
  }

  /**
   * Holds the file for an operation. While that waited the handle may have been closed, and a file
   * without a name have gone with it: only what still stands under the locks counts. From then on
   * {@link #close} waits. Null when {@code way} gives none.
   */
  private FileHold hold(Function<InodeState, FileHold> way) throws PfsException {
    while (true) {
      FileHold hold = way.apply(state());
      boolean stands = false;
      try {
        stands = hold == null || hold.state() == state();
        if (stands) {
          return hold;
        }
      } finally {
        if (!stands) {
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

  /** The same where the file is to reach to the end of the range: its blocks have to be counted. */
  private void checkReach(long offset, long length) throws PfsException {
    checkRange(offset, length);
    long most = volume.layout().mostFileBytes();
    if (offset + length > most) {
      throw new PfsException(
          Errno.EFBIG,
          "%s can't reach to byte %d: with blocks of %d bytes a file has at most %d"
              .formatted(path, offset + length, blockBytes, most));
    }
  }

  // --- reading and writing

  @Override
  public int read(long offset, MemorySegment target) throws IOException {
    checkRange(offset, target.byteSize());
    if (!metadata.readOnly()) {
      try (FileHold hold = hold(FileHold::shared)) {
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
    try (FileHold hold = FileHold.shared(seen.state())) {
      bytes = read(hold.state().whole(), offset, target);
    }
    if (!volume.holdsSince(seen.look())) {
      throw stale; // the blocks may have gone to another file while they were read
    }
    if (bytes < target.byteSize() && !followedToItsEnd(seen.state())) {
      throw stale; // it may have grown before it was removed
    }
    return bytes;
  }

  /** Else the mount has loaded the volume anew and found the file gone. */
  private static boolean followedToItsEnd(InodeState state) {
    return state.removed() || state.version().isGoing();
  }

  private int readFollowing(long offset, MemorySegment target) throws IOException {
    while (true) { // another round only if the file has changed, and each follows a look
      PfsVolume.Look look = volume.lastLook();
      InodeState state;
      Version version;
      int bytes;
      try (FileHold hold = hold(FileHold::shared)) {
        state = hold.state();
        version = standing(state);
        lastSeen = new Seen(look, state);
        bytes = read(version, offset, target);
      }
      if (volume.holdsSince(look) || hasStill(state, version.map())) {
        return bytes;
      }
    }
  }

  /** Whether the file has had the same blocks all the time, up to now (INV-PFS-4). */
  private boolean hasStill(InodeState state, ExtentMap map) throws IOException {
    lookWhoseBlocks();
    return state() == state && state.map() == map;
  }

  private void lookWhoseBlocks() throws IOException {
    try {
      volume.refresh();
    } catch (PfsException e) {
      throw new PfsException(
          e.errno(),
          path
              + ": its blocks may be another file's by now, and the journal cannot be checked: "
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
   * On a read-only mount some bytes may have come no further than the journal. That has them until
   * they are in their place, and as long nobody writes over them.
   */
  private void readPlaced(Version version, long offset, MemorySegment target) throws IOException {
    while (true) { // another round only after a newer batch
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
      state(); // a closed file says so
      return;
    }
    if (writeInPlace(offset, source)) {
      return;
    }
    // parts of the last sector change with the size, those of new ones with the map: alone in it
    try (FileHold hold = hold(growth(offset, bytes))) {
      grow(hold, offset, source);
    }
  }

  private Function<InodeState, FileHold> growth(long offset, long bytes) throws PfsException {
    if (!FileTransfer.aligned(offset, bytes)) {
      return FileHold::alone;
    }
    boolean smallAppend = bytes <= FileSpace.MOST_BYTES_AT_ONCE && offset == state().size();
    return smallAppend ? FileHold::growingAlone : FileHold::growing;
  }

  /**
   * Into sectors that lie inside the size whole and have blocks; false, and nothing done, for
   * others.
   */
  private boolean writeInPlace(long offset, MemorySegment source) throws IOException {
    long reliedOn;
    try (FileHold hold = hold(FileHold::shared)) {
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

  /** Grows the file, fills holes, or writes into its last sector; one thread at a time. */
  private void grow(FileHold hold, long offset, MemorySegment source) throws IOException {
    InodeState state = hold.state();
    long end = offset + source.byteSize();
    boolean appends = offset == state.size() && hold.isAlone();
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
    // the sector at the end is read, changed and written: nobody else may transfer meanwhile
    try (FileHold hold = hold(FileHold::alone)) {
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
    startAsync(false, offset, target, metadata.readOnly() ? checked(offset, target, done) : done);
  }

  @Override
  public void writeAsync(long offset, MemorySegment source, IoCallback done) {
    startAsync(true, offset, source, done);
  }

  /** What ends a read of a read-only mount: it is made again if it may have come too late. */
  private IoCallback checked(long offset, MemorySegment target, IoCallback done) {
    PfsVolume.Look look = volume.lastLook();
    return error -> {
      if (error != null || volume.holdsSince(look)) {
        done.completed(error);
      } else {
        Thread.startVirtualThread(() -> readAgain(offset, target, done));
      }
    };
  }

  private void readAgain(long offset, MemorySegment target, IoCallback done) {
    IOException failure = null;
    try {
      lookWhoseBlocks();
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
        Errno.EINVAL, path + ": offset " + offset + " is outside of what is allocated");
  }

  private void startAsync(boolean write, long offset, MemorySegment memory, IoCallback done) {
    try {
      checkRange(offset, memory.byteSize());
      if (write) {
        checkWritable();
      }
      if (!FileTransfer.aligned(offset, memory.byteSize())
          || !FileTransfer.usable(memory)
          || memory.byteSize() == 0) {
        throw new PfsException(
            Errno.EINVAL, path + ": asynchronous transfers are of whole 4 KiB sectors");
      }
      FileHold hold = hold(FileHold::sharedAtOnce);
      if (hold == null) {
        // a truncation is under way; the caller may be the very thread that completes its I/O, so
        // it must not wait
        Thread.startVirtualThread(() -> transferLater(write, offset, memory, done));
      } else {
        transferHeld(hold, write, offset, memory, done);
      }
    } catch (IOException e) {
      done.completed(e);
    }
  }

  private void transferLater(boolean write, long offset, MemorySegment memory, IoCallback done) {
    FileHold hold;
    try {
      hold = hold(FileHold::shared);
    } catch (PfsException e) {
      done.completed(e);
      return;
    }
    transferHeld(hold, write, offset, memory, done);
  }

  private void transferHeld(
      FileHold hold, boolean write, long offset, MemorySegment memory, IoCallback done) {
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
          false,
          offset,
          memory,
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
      writeHeld(hold, sectors, offset, memory, done);
    } else { // another thread writes a part of one, say, and the caller must not wait
      Thread.startVirtualThread(() -> writeLater(hold, offset, memory, done));
    }
  }

  private void writeLater(FileHold hold, long offset, MemorySegment memory, IoCallback done) {
    InodeState state = hold.state();
    try {
      metadata.supersede(state, offset, memory.byteSize());
    } catch (IOException e) {
      hold.close();
      done.completed(e);
      return;
    }
    SectorLocks.Write sectors = state.writes().lock(offset, memory.byteSize());
    writeHeld(hold, sectors, offset, memory, done);
  }

  private void writeHeld(
      FileHold hold,
      SectorLocks.Write sectors,
      long offset,
      MemorySegment memory,
      IoCallback done) {
    InodeState state = hold.state();
    long reliedOn = state.changedBy();
    transfer.start(
        state.map(),
        true,
        offset,
        memory,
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

  // --- space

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
    try (FileHold hold = hold(FileHold::growing);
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
    try (FileHold hold = hold(FileHold::alone)) {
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

  /** Zeros over a part of a block that the file has; alone in the file. */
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
    try (FileHold hold = hold(FileHold::alone);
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
   * What opening with TRUNCATE does, whether or not the handle is one for writing. An empty file
   * may have blocks that were allocated beyond its size, and its time changes in any case.
   */
  void empty() throws IOException {
    try (FileHold hold = hold(FileHold::alone)) {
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
   * Nothing is held back: data is durable when its write returns, and so is metadata. But what the
   * caller sees of the file may be the change of another thread that still waits for that.
   */
  @Override
  public void sync() throws IOException {
    metadata.awaitChange(state().changedBy());
  }

  @Override
  public void close() throws IOException {
    if (open.compareAndSet(true, false)) {
      inode.awaitTransfers();
      metadata.closed(inode);
    }
  }
}
