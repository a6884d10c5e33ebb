package io.polarj.pfs.volume.meta;

import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.Extents;
import io.polarj.pfs.volume.format.MetadataObject.Inode;
import io.polarj.pfs.volume.format.SlotKey;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The objects that are in use but not yet in the {@link Namespace}. Of most, only the key is known.
 * The others are parts of a file, which wait for its remaining parts. Not thread-safe.
 */
@NullMarked
public final class UnreadObjects {
  private final long[] keys;
  private final BitSet unread = new BitSet();
  private long unreadBlocks;
  private long unreadFiles;

  /** The known objects of each incomplete file, by its inode ID. */
  private final Map<Long, Map<Integer, MetadataObject>> parts = new HashMap<>();

  private final Map<Integer, Long> fileOfPart = new HashMap<>();

  /** Begins with every object whose key is not that of a free slot. */
  public UnreadObjects(long[] keys) {
    this.keys = keys;
    for (int objectNo = 0; objectNo < keys.length; objectNo++) {
      if (keys[objectNo] != SlotKey.FREE) {
        unread.set(objectNo);
        count(objectNo, 1);
      }
    }
  }

  private void count(int objectNo, int times) {
    unreadBlocks += times * SlotKey.blocks(keys[objectNo]);
    unreadFiles += SlotKey.isFileInode(keys[objectNo], objectNo) ? times : 0;
  }

  boolean isEmpty() {
    return unread.isEmpty();
  }

  public boolean isUnread(int objectNo) {
    return objectNo >= 0 && unread.get(objectNo);
  }

  /** Whether an unread object's slot has what the index says. */
  public boolean matches(int objectNo, MetadataObject image) {
    return keys[objectNo] == SlotKey.of(image);
  }

  boolean isPart(int objectNo) {
    return fileOfPart.containsKey(objectNo);
  }

  /** The known objects of the incomplete files. */
  public Stream<MetadataObject> parts() {
    return parts.values().stream().flatMap(file -> file.values().stream());
  }

  BitSet all() {
    return (BitSet) unread.clone();
  }

  BitSet select(LongPredicate wantedKey) {
    BitSet wanted = new BitSet();
    for (int objectNo = 0; objectNo < keys.length; objectNo++) {
      if (wantedKey.test(keys[objectNo]) && unread.get(objectNo)) {
        wanted.set(objectNo);
      }
    }
    return wanted;
  }

  long blocks() {
    return unreadBlocks + parts().mapToLong(SlotKey::blocksOf).sum();
  }

  long files() {
    return unreadFiles + parts().filter(Inode.class::isInstance).count();
  }

  /**
   * Takes newer images, and returns those for the namespace. The slot of a part that must wait
   * appears as free, and a file that has become complete appears with all its parts. With the last
   * unread object, every part appears, so that the namespace reports a damaged file.
   */
  Map<Integer, MetadataObject> admit(Map<Integer, MetadataObject> images, LongPredicate isLoaded) {
    Map<Integer, MetadataObject> admitted = new TreeMap<>(images);
    Set<Long> changed = new LinkedHashSet<>();
    images.forEach((objectNo, image) -> {
      forget(objectNo);
      long file = fileOf(image);
      if (file != 0 && !isLoaded.test(file)) {
        parts.computeIfAbsent(file, _ -> new HashMap<>()).put(objectNo, image);
        fileOfPart.put(objectNo, file);
        admitted.put(objectNo, MetadataObject.FREE);
        changed.add(file);
      }
    });
    for (long file : List.copyOf(isEmpty() ? parts.keySet() : changed)) {
      Map<Integer, MetadataObject> known = Map.copyOf(parts.getOrDefault(file, Map.of()));
      if (isEmpty() || isComplete(file, known)) {
        known.keySet().forEach(this::forget);
        admitted.putAll(known);
      }
    }
    return admitted;
  }

  private static long fileOf(MetadataObject image) {
    return switch (image) {
      case Inode inode -> inode.id();
      case Extents more -> more.inode();
      default -> 0;
    };
  }

  private static boolean isComplete(long file, Map<Integer, MetadataObject> known) {
    return known.get(MetadataObject.objectOf(file)) instanceof Inode inode
        && inode.extentCount()
            == known.values().stream().mapToInt(part -> part.extents().size()).sum();
  }

  private void forget(int objectNo) {
    if (isUnread(objectNo)) {
      unread.clear(objectNo);
      count(objectNo, -1);
    }
    Long file = fileOfPart.remove(objectNo);
    if (file != null) {
      parts.computeIfPresent(
          file,
          (_, known) -> {
            known.remove(objectNo);
            return known.isEmpty() ? null : known;
          });
    }
  }
}
