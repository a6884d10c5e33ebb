package io.polarj.engine.lsm.cold;

import io.polarj.engine.lsm.block.LsmSizes;
import io.polarj.platform.disk.LocalSpace;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The most recently used cold objects, in slots of 2 MiB in one sparse local file. The file has no
 * name, so it ends with the process. If it fails, objects are simply not cached. Thread-safe.
 */
final class DiskCache implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskCache.class);
  private static final int SLOT_BYTES = LsmSizes.MAX_EXTENT_BYTES;

  private record Slot(long offset, int length) {}

  private final Path directory;
  private final long capacity;

  /** By name, the least recently used first. */
  private final SequencedMap<String, Slot> slots = new LinkedHashMap<>(16, 0.75f, true);

  /** Unlike a channel, it survives the interruption of a reader. */
  private RandomAccessFile file;

  private volatile long bytes;
  private long claimedBytes;
  private boolean failing;
  private boolean closed;

  DiskCache(Path directory, long maxBytes) {
    this.directory = directory;
    this.capacity = maxBytes / SLOT_BYTES;
  }

  long bytes() {
    return bytes;
  }

  synchronized boolean contains(String name) {
    return slots.containsKey(name);
  }

  /** Returns null if the object is not cached. */
  synchronized byte[] read(String name, int offset, int length) {
    Slot slot = slots.get(name);
    if (slot == null) {
      return null;
    }
    try {
      byte[] part = new byte[length];
      file.seek(slot.offset + offset);
      file.readFully(part);
      return part;
    } catch (IOException e) {
      failed(e);
      return null;
    }
  }

  synchronized void put(String name, byte[] content) {
    if (closed || capacity == 0 || content.length > SLOT_BYTES || slots.containsKey(name)) {
      return;
    }
    long offset = (long) slots.size() * SLOT_BYTES;
    if (slots.size() == capacity) {
      Slot evicted = slots.pollFirstEntry().getValue();
      bytes -= evicted.length;
      offset = evicted.offset;
    }
    try {
      open().seek(offset);
      if (offset >= claimedBytes) {
        LocalSpace.claim(directory, SLOT_BYTES, LocalSpace.Use.BULK);
        claimedBytes += SLOT_BYTES;
      }
      file.write(content);
      slots.put(name, new Slot(offset, content.length));
      bytes += content.length;
      failing = false;
    } catch (IOException e) {
      failed(e);
    }
  }

  private RandomAccessFile open() throws IOException {
    if (file == null) {
      Path path = Files.createTempFile(Files.createDirectories(directory), "cold-", ".cache");
      try {
        file = new RandomAccessFile(path.toFile(), "rw");
      } finally {
        Files.delete(path);
      }
    }
    return file;
  }

  /** Starts over with an empty cache, which also returns the space of a full disk. */
  private void failed(IOException e) {
    if (!failing) {
      LOG.warn(
          "the cache of cold extents in {} failed; check spill.directory: {}",
          directory,
          e.toString());
    }
    failing = true;
    clear();
  }

  private void clear() {
    slots.clear();
    bytes = 0;
    LocalSpace.release(directory, claimedBytes);
    claimedBytes = 0;
    try (RandomAccessFile _ = file) {
      file = null;
    } catch (IOException e) {
      LOG.debug("the cache of cold extents did not close cleanly", e);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    clear();
  }
}
