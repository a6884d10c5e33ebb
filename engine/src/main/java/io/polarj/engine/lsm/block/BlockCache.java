package io.polarj.engine.lsm.block;

import io.polarj.platform.memory.CacheMemory;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A node's cache of decompressed blocks: off-heap slots of 16 KiB, replaced by the clock algorithm.
 * A block that is read only once is the first to go. Larger blocks are not cached. Thread-safe.
 */
public final class BlockCache {
  private static final long EMPTY = -1;

  private static final class Slot {
    final StampedLock latch = new StampedLock();
    final UnsafeBuffer memory;
    long key = EMPTY;
    int length;
    boolean removed;
    volatile boolean referenced;

    Slot(MemorySegment memory) {
      this.memory = new UnsafeBuffer(memory.asByteBuffer());
    }

    byte[] copy() {
      byte[] block = new byte[length];
      memory.getBytes(0, block);
      return block;
    }
  }

  private final Map<Long, Slot> cached = new ConcurrentHashMap<>();
  private final AtomicLong nextKey = new AtomicLong();
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();

  // Guarded by the monitor.
  private final List<Slot> slots = new ArrayList<>();
  private int capacity;
  private int hand;

  /** The slots keep the mapping alive, so a late reader never meets freed memory. */
  private final CacheMemory memory = new CacheMemory(Arena.ofAuto(), Block.MAX_BYTES);

  public BlockCache(long bytes) {
    resize(bytes);
  }

  public synchronized void resize(long bytes) {
    capacity = Math.toIntExact(Math.max(1, bytes / Block.MAX_BYTES));
    if (slots.size() > capacity) {
      while (slots.size() > capacity) {
        remove(slots.removeLast());
      }
      hand = 0;
      memory.discardFrom(capacity);
    }
  }

  private void remove(Slot slot) {
    long stamp = slot.latch.writeLock();
    try {
      cached.remove(slot.key, slot);
      slot.key = EMPTY;
      slot.removed = true;
    } finally {
      slot.latch.unlockWrite(stamp);
    }
  }

  /** Returns the first of that many keys that have never been used. */
  public long reserveKeys(int count) {
    return nextKey.getAndAdd(count);
  }

  public boolean contains(long key) {
    return cached.containsKey(key);
  }

  /** Returns a copy of the block in the heap. {@code load} reads it after a miss. */
  public byte[] copy(long key, Supplier<byte[]> load) {
    byte[] block = read(key, Slot::copy);
    return block != null ? block : put(key, load.get());
  }

  /** Searches the block in place. Returns the value of the record, or null. */
  public byte[] search(long key, byte[] recordKey, Supplier<byte[]> load) {
    Optional<byte[]> found =
        read(key, slot -> Optional.ofNullable(new Block(slot.memory).get(recordKey)));
    return found != null ? found.orElse(null) : new Block(put(key, load.get())).get(recordKey);
  }

  /** Returns null after a miss. */
  private <T> T read(long key, Function<Slot, T> reader) {
    Slot slot = cached.get(key);
    if (slot != null) {
      long stamp = slot.latch.readLock();
      try {
        if (slot.key == key) {
          if (!slot.referenced) {
            slot.referenced = true;
          }
          hits.increment();
          return reader.apply(slot);
        }
      } finally {
        slot.latch.unlockRead(stamp);
      }
    }
    misses.increment();
    return null;
  }

  private byte[] put(long key, byte[] block) {
    if (block.length > Block.MAX_BYTES) {
      return block;
    }
    Slot slot = nextVictim();
    long stamp = slot.latch.writeLock();
    try {
      if (slot.removed) {
        return block;
      }
      cached.remove(slot.key, slot);
      slot.memory.putBytes(0, block);
      slot.length = block.length;
      slot.key = key;
      cached.put(key, slot);
      return block;
    } finally {
      slot.latch.unlockWrite(stamp);
    }
  }

  private synchronized Slot nextVictim() {
    if (slots.size() < capacity) {
      slots.add(new Slot(memory.slot(slots.size())));
      return slots.getLast();
    }
    for (int passed = 0; ; passed++) {
      Slot slot = slots.get(hand);
      hand = (hand + 1) % capacity;
      if (!slot.referenced || passed == capacity) {
        return slot;
      }
      slot.referenced = false;
    }
  }

  public Map<String, Long> counters() {
    return Map.of(
        "Xengine_block_cache_bytes", (long) cached.size() * Block.MAX_BYTES,
        "Xengine_block_cache_hits", hits.sum(),
        "Xengine_block_cache_misses", misses.sum());
  }
}
