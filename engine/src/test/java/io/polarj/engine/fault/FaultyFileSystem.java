package io.polarj.engine.fault;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.file.SectorSet;
import io.polarj.pfs.file.SpaceStat;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * An in-memory file system that can lose power. Thread-safe.
 *
 * <p>{@link #afterPowerLoss} randomly loses, keeps or tears each unsynced write. Data files tear
 * between 16 KiB pages (S3), and other files between 4 KiB blocks. Names, sizes and allocations are
 * durable immediately, as in PolarFS.
 *
 * <p>Every change from the {@link #failAt}-th on fails. While the volume is {@link #full},
 * operations that need space are refused, and a refused write may have been applied in part. Reads
 * of data files can also fail temporarily.
 */
public final class FaultyFileSystem implements FileSystem {
  /** Sees each write before it happens. */
  @FunctionalInterface
  public interface WriteObserver {
    void write(String path, long offset, byte[] bytes);
  }

  /** An asynchronous write. It becomes durable, or fails, when {@code finish} is called. */
  public record HeldWrite(String path, long offset, long length, IoCallback finish) {}

  private static final int SECTOR = 4096;

  private record Unsynced(int offset, byte[] bytes) {}

  private static final class Node {
    byte[] bytes = new byte[0];
    byte[] durable = new byte[0];
    final List<Unsynced> unsynced = new ArrayList<>();
    final BitSet writtenSectors = new BitSet();
    int size;
    long holeEnd;
    long holeBytes;

    /** The place of a file offset in the arrays, which omit the hole. */
    long index(long position) {
      return position >= holeEnd ? position - holeBytes : position;
    }
  }

  private final NavigableMap<String, Node> files;
  private final Set<String> folders;
  private long changes;
  private boolean fenced;
  private long failAt = Long.MAX_VALUE;
  private volatile boolean full;
  private volatile boolean refusesRemovals;
  private volatile boolean refusesNewDataBlocks;
  private volatile FullSnapshot snapshot;
  private final AtomicInteger failingReads = new AtomicInteger();
  private volatile Consumer<MemorySegment> readObserver = _ -> {};
  private volatile CompletableFuture<?> readGate = CompletableFuture.completedFuture(null);
  private boolean readOnly;
  private volatile long usedBytes = 1L << 39;
  private volatile WriteObserver observer = (_, _, _) -> {};
  private volatile Consumer<HeldWrite> holder;
  private volatile boolean ordersWrites;

  public FaultyFileSystem() {
    files = new ConcurrentSkipListMap<>();
    folders = new ConcurrentSkipListSet<>(Set.of("/"));
  }

  private FaultyFileSystem(NavigableMap<String, Node> files, Set<String> folders) {
    this.files = files;
    this.folders = folders;
  }

  /** Refuses all further changes, as after another writer has taken the volume. */
  public synchronized void fence() {
    fenced = true;
  }

  public synchronized void failAt(long change) {
    failAt = change;
  }

  public void full(boolean now) {
    full = now;
  }

  /** Removing a data file fails with ENOSPC, as when the journal of PolarFS cannot be written. */
  public void refuseRemovals(boolean now) {
    refusesRemovals = now;
  }

  /** As on full disks under a sparse volume, data files can be allocated but only overwritten. */
  public void refuseNewDataBlocks() {
    refusesNewDataBlocks = true;
  }

  /** Subjects all writes to the snapshot's limits. Null ends that. */
  public void underSnapshot(FullSnapshot now) {
    snapshot = now;
  }

  /** Makes the next {@code count} reads of data files fail. */
  public void failReads(int count) {
    failingReads.set(count);
  }

  /** Makes all reads wait until the gate completes. */
  public void holdReads(CompletableFuture<?> gate) {
    readGate = gate;
  }

  /** The observer receives the buffer of each read before it is filled, on the reader's thread. */
  public void observeReads(Consumer<MemorySegment> reads) {
    readObserver = reads;
  }

  private void requireSpace(String path) throws PfsException {
    if (full) {
      throw new PfsException(Errno.ENOSPC, path + ": the disks are full");
    }
  }

  public synchronized long changes() {
    return changes;
  }

  public void observe(WriteObserver writes) {
    observer = writes;
  }

  /** Makes files write through, as on PolarFS, and passes each asynchronous write to the test. */
  public void holdAsyncWrites(Consumer<HeldWrite> newHolder) {
    holder = newHolder;
  }

  /** Offers ordered writes. They are held too, and the test must finish them in order. */
  public void orderWrites() {
    ordersWrites = true;
  }

  /** A read-only mount of the same volume. */
  public FaultyFileSystem readOnlyMount() {
    FaultyFileSystem mount = new FaultyFileSystem(files, folders);
    mount.readOnly = true;
    return mount;
  }

  /** Sets the use that {@link #space} reports. */
  public void usedBytes(long bytes) {
    usedBytes = bytes;
  }

  /** Gives a closed file a last range at any offset. The hole before it takes no memory. */
  public synchronized void extendAfterHole(String path, long offset, int length) {
    Node node = files.get(path);
    node.holeEnd = offset;
    node.holeBytes = offset - node.size;
    node.size += length;
    node.bytes = Arrays.copyOf(node.bytes, node.size);
    node.durable = node.bytes.clone();
  }

  /** The state of the volume after a power failure. */
  public synchronized FaultyFileSystem afterPowerLoss(Random random) {
    NavigableMap<String, Node> after = new ConcurrentSkipListMap<>();
    for (Map.Entry<String, Node> entry : files.entrySet()) {
      Node node = new Node();
      node.size = entry.getValue().size;
      byte[] bytes = Arrays.copyOf(entry.getValue().durable, node.size);
      int tearUnit = entry.getKey().startsWith("/data/") ? 16384 : SECTOR;
      for (Unsynced write : entry.getValue().unsynced) {
        for (int at = 0; at < write.bytes.length; ) {
          int next = Math.min(write.bytes.length, at + tearUnit - (write.offset + at) % tearUnit);
          if (random.nextBoolean() && write.offset + next <= bytes.length) {
            System.arraycopy(write.bytes, at, bytes, write.offset + at, next - at);
          }
          at = next;
        }
      }
      node.bytes = bytes;
      node.durable = bytes.clone();
      node.holeEnd = entry.getValue().holeEnd;
      node.holeBytes = entry.getValue().holeBytes;
      after.put(entry.getKey(), node);
    }
    return new FaultyFileSystem(after, new ConcurrentSkipListSet<>(folders));
  }

  private synchronized void change(String path) throws PfsException {
    if (readOnly) {
      throw new PfsException(Errno.EROFS, path);
    }
    if (fenced) {
      throw new PfsException(Errno.ESTALE, path);
    }
    if (++changes >= failAt) {
      throw new PfsException(Errno.EIO, path + ": the power has failed");
    }
  }

  @Override
  public synchronized PolarFile open(String path, Set<OpenMode> modes) throws IOException {
    Node node = files.get(path);
    if (node == null) {
      if (!modes.contains(OpenMode.CREATE)) {
        throw new PfsException(Errno.ENOENT, path);
      }
      requireSpace(path);
      change(path);
      node = new Node();
      files.put(path, node);
    } else if (modes.contains(OpenMode.EXCLUSIVE)) {
      throw new PfsException(Errno.EEXIST, path);
    }
    return new MemoryFile(path, node);
  }

  @Override
  public synchronized void mkdir(String path) throws IOException {
    change(path);
    folders.add(path);
  }

  @Override
  public void rmdir(String path) throws IOException {
    throw new PfsException(Errno.ENOTSUP, path);
  }

  @Override
  public synchronized void unlink(String path) throws IOException {
    if (refusesRemovals && path.startsWith("/data/")) {
      throw new PfsException(Errno.ENOSPC, path + ": the disks are full");
    }
    change(path);
    if (files.remove(path) == null) {
      throw new PfsException(Errno.ENOENT, path);
    }
  }

  @Override
  public synchronized void rename(String from, String to) throws IOException {
    change(from);
    Node node = files.remove(from);
    if (node == null) {
      throw new PfsException(Errno.ENOENT, from);
    }
    files.put(to, node);
  }

  @Override
  public synchronized List<FileStat> readdir(String path) {
    List<FileStat> stats = new ArrayList<>();
    files.forEach((name, node) -> { // A read-only mount does not hold the writer's lock.
      if (name.startsWith(path + "/")) {
        stats.add(statOf(name.substring(path.length() + 1), node));
      }
    });
    return stats;
  }

  private static FileStat statOf(String name, Node node) {
    return new FileStat(name, 1, false, node.size, node.size, 0);
  }

  @Override
  public synchronized FileStat stat(String path) throws IOException {
    Node node = files.get(path);
    if (node == null) {
      throw new PfsException(Errno.ENOENT, path);
    }
    return statOf(path, node);
  }

  @Override
  public void setModified(String path, long modifiedMillis) throws IOException {
    throw new PfsException(Errno.ENOTSUP, path);
  }

  @Override
  public synchronized boolean exists(String path) {
    return files.containsKey(path) || folders.contains(path);
  }

  @Override
  public SpaceStat space() {
    return new SpaceStat(usedBytes + (1L << 39), 1L << 39, files.size());
  }

  @Override
  public boolean readOnly() {
    return readOnly;
  }

  @Override
  public void refresh() {}

  @Override
  public void close() {}

  private interface Update {
    void run() throws PfsException;
  }

  private final class MemoryFile implements PolarFile {
    private final String path;
    private final Node node;

    MemoryFile(String path, Node node) {
      this.path = path;
      this.node = node;
    }

    @Override
    public String path() {
      return path;
    }

    @Override
    public FileStat stat() throws IOException {
      throw new PfsException(Errno.ENOTSUP, path);
    }

    @Override
    public long size() {
      synchronized (node) {
        return node.size + node.holeBytes;
      }
    }

    @Override
    public int read(long position, MemorySegment target) throws IOException {
      long offset = node.index(position);
      readObserver.accept(target);
      readGate.join();
      if (path.startsWith("/data/") && failingReads.getAndUpdate(n -> Math.max(0, n - 1)) > 0) {
        throw new PfsException(Errno.EIO, path + ": the disk does not answer now");
      }
      synchronized (node) {
        int count = (int) Math.clamp(node.size - offset, 0, target.byteSize());
        MemorySegment.copy(
            node.bytes, (int) Math.min(offset, node.size), target, ValueLayout.JAVA_BYTE, 0, count);
        return count;
      }
    }

    @Override
    public void write(long position, MemorySegment source) throws IOException {
      long offset = node.index(position);
      byte[] bytes = source.toArray(ValueLayout.JAVA_BYTE);
      observer.write(path, offset, bytes);
      FullSnapshot limits = snapshot;
      if (limits != null) {
        limits.write(path, offset, bytes.length);
      }
      update(() -> {
        int first = (int) (offset / SECTOR);
        int end = (int) Math.ceilDiv(offset + bytes.length, SECTOR);
        if (refusesNewDataBlocks
            && path.startsWith("/data/")
            && node.writtenSectors.nextClearBit(first) < end) {
          throw new PfsException(Errno.ENOSPC, path + ": the disks are full");
        }
        node.writtenSectors.set(first, end);
        node.unsynced.add(new Unsynced((int) offset, bytes));
        requireSpace(path);
        change(path);
        grow((int) offset + bytes.length);
        System.arraycopy(bytes, 0, node.bytes, (int) offset, bytes.length);
      });
    }

    /** Excludes {@link #afterPowerLoss}, which must see all files at one instant. */
    private void update(Update update) throws PfsException {
      synchronized (FaultyFileSystem.this) {
        synchronized (node) {
          update.run();
        }
      }
    }

    private void grow(int size) {
      if (size > node.bytes.length) {
        int capacity = Math.max(size, node.size + node.size / 4);
        node.bytes = Arrays.copyOf(node.bytes, capacity);
        node.durable = Arrays.copyOf(node.durable, capacity);
      }
      node.size = Math.max(node.size, size);
    }

    @Override
    public boolean writesThrough() {
      return holder != null;
    }

    @Override
    public void writeAsync(long offset, MemorySegment source, IoCallback done) {
      if (holder == null) {
        writeNow(offset, source, done);
        return;
      }
      IoCallback finish =
          error -> {
            if (error == null) {
              writeNow(offset, source, done);
            } else {
              done.completed(error);
            }
          };
      holder.accept(new HeldWrite(path, offset, source.byteSize(), finish));
    }

    @Override
    public boolean ordersWrites() {
      return ordersWrites;
    }

    @Override
    public void writeInOrder(long offset, MemorySegment source, IoCallback done) {
      writeAsync(offset, MemorySegment.ofArray(source.toArray(ValueLayout.JAVA_BYTE)), done);
    }

    /** Fails the write if a sector that it calls unchanged differs from the file's. */
    @Override
    public void writeAsync(
        long offset, MemorySegment source, SectorSet unchanged, IoCallback done) {
      if (unchanged.toBitSet().stream()
          .allMatch(s ->
              has(
                  (int) node.index(offset) + s * SECTOR,
                  source.asSlice((long) s * SECTOR, SECTOR)))) {
        writeAsync(offset, source, done);
      } else {
        done.completed(
            new IOException(path + ": the write at " + offset + " omits a changed sector"));
      }
    }

    private boolean has(int offset, MemorySegment sector) {
      synchronized (node) {
        return offset + SECTOR <= node.size
            && MemorySegment.ofArray(node.bytes).asSlice(offset, SECTOR).mismatch(sector) < 0;
      }
    }

    private void writeNow(long offset, MemorySegment source, IoCallback done) {
      IOException error = null;
      try {
        if (offset + source.byteSize() > size()) {
          throw new PfsException(Errno.EINVAL, path + ": outside the file");
        }
        write(offset, source);
        if (writesThrough()) {
          sync();
        }
      } catch (IOException e) {
        error = e;
      }
      done.completed(error);
    }

    @Override
    public void readAsync(long offset, MemorySegment target, IoCallback done) {
      IOException error = null;
      try {
        if (read(offset, target) != target.byteSize()) {
          throw new PfsException(Errno.EINVAL, path + ": outside the file");
        }
      } catch (IOException e) {
        error = e;
      }
      done.completed(error);
    }

    @Override
    public void allocate(long offset, long length) throws IOException {
      requireSpace(path);
      change(path);
      update(() -> grow((int) (offset + length)));
    }

    @Override
    public void allocateKeepingSize(long offset, long length) throws IOException {
      requireSpace(path);
      change(path);
    }

    @Override
    public void truncate(long size) throws IOException {
      change(path);
      update(() -> {
        node.size = (int) size;
        node.bytes = Arrays.copyOf(node.bytes, (int) size);
        node.durable = Arrays.copyOf(node.durable, (int) size);
        node.unsynced.removeIf(write -> write.offset >= size);
      });
    }

    @Override
    public void sync() throws IOException {
      update(() -> {
        change(path);
        for (Unsynced write : node.unsynced) {
          int length = Math.min(write.bytes.length, node.size - write.offset);
          if (length > 0) { // A refused write did not extend the file.
            System.arraycopy(write.bytes, 0, node.durable, write.offset, length);
          }
        }
        node.unsynced.clear();
      });
    }

    @Override
    public void close() {}
  }
}
