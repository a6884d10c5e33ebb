package io.polarj.backup;

import io.polarj.backup.repository.Repository;
import io.polarj.backup.store.ObjectStore;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A store that keeps millions of blocks outside the heap, in a hash table. */
final class SyntheticStore implements ObjectStore {
  private static final int HASH_BYTES = 32;

  /** A hash, the content's offset or 0 if the slot is free, and its length or 0 if deleted. */
  private static final int SLOT_BYTES = HASH_BYTES + 8;

  private static final int OFFSET = HASH_BYTES;
  private static final int LENGTH = HASH_BYTES + 4;

  private final Arena arena = Arena.ofShared();
  private final Map<String, byte[]> otherObjects = new TreeMap<>();
  private final int slotsPerDirectory;
  private final MemorySegment slots;
  private final MemorySegment contents;
  private int usedBytes = 1;

  /** The blocks may have 128 bytes on average, and 16 MiB more in all. */
  SyntheticStore(int maxBlocks) {
    slotsPerDirectory = 64 + maxBlocks / 128;
    slots = arena.allocate(256L * slotsPerDirectory * SLOT_BYTES, 8);
    contents = arena.allocate(128L * maxBlocks + (16 << 20));
  }

  private MemorySegment slot(int directory, int index) {
    return slots.asSlice(
        ((long) directory * slotsPerDirectory + index % slotsPerDirectory) * SLOT_BYTES,
        SLOT_BYTES);
  }

  private MemorySegment slot(String key) {
    byte[] bytes = HexFormat.of().parseHex(key, key.length() - 2 * HASH_BYTES, key.length());
    MemorySegment hash = MemorySegment.ofArray(bytes);
    for (int index = ByteBuffer.wrap(bytes).getInt(1) >>> 2; ; index++) {
      MemorySegment slot = slot(bytes[0] & 0xff, index);
      if (slot.get(ValueLayout.JAVA_INT, OFFSET) == 0 || slot.mismatch(hash) == HASH_BYTES) {
        return slot.copyFrom(hash);
      }
    }
  }

  @Override
  public synchronized void put(String key, byte[] content) {
    if (!key.startsWith(Repository.BLOCKS)) {
      otherObjects.put(key, content);
      return;
    }
    MemorySegment slot = slot(key);
    slot.set(ValueLayout.JAVA_INT, OFFSET, usedBytes);
    slot.set(ValueLayout.JAVA_INT, LENGTH, content.length);
    contents.asSlice(usedBytes).copyFrom(MemorySegment.ofArray(content));
    usedBytes += content.length;
  }

  @Override
  public synchronized Optional<byte[]> get(String key) {
    if (!key.startsWith(Repository.BLOCKS)) {
      return Optional.ofNullable(otherObjects.get(key));
    }
    MemorySegment slot = slot(key);
    int length = slot.get(ValueLayout.JAVA_INT, LENGTH);
    return length == 0
        ? Optional.empty()
        : Optional.of(
            contents
                .asSlice(slot.get(ValueLayout.JAVA_INT, OFFSET), length)
                .toArray(ValueLayout.JAVA_BYTE));
  }

  @Override
  public synchronized void forEachKey(String prefix, Consumer<String> visitor) {
    otherObjects.keySet().stream().filter(key -> key.startsWith(prefix)).forEach(visitor);
    for (int directory = 0; directory < 256; directory++) {
      String name = Repository.BLOCKS + HexFormat.of().toHexDigits((byte) directory) + "/";
      for (int index = 0; name.startsWith(prefix) && index < slotsPerDirectory; index++) {
        MemorySegment slot = slot(directory, index);
        if (slot.get(ValueLayout.JAVA_INT, LENGTH) != 0) {
          visitor.accept(
              name
                  + HexFormat.of()
                      .formatHex(slot.asSlice(0, HASH_BYTES).toArray(ValueLayout.JAVA_BYTE)));
        }
      }
    }
  }

  @Override
  public synchronized void delete(String key) {
    if (key.startsWith(Repository.BLOCKS)) {
      slot(key).set(ValueLayout.JAVA_INT, LENGTH, 0);
    } else {
      otherObjects.remove(key);
    }
  }

  @Override
  public String location() {
    return "synthetic";
  }

  @Override
  public synchronized void close() {
    arena.close();
  }
}
