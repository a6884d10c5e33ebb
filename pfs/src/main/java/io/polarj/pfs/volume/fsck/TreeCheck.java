package io.polarj.pfs.volume.fsck;

import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.Entry;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.format.MetadataObject.Extents;
import io.polarj.pfs.volume.format.MetadataObject.Inode;
import io.polarj.pfs.volume.format.MetadataObject.NamePart;
import io.polarj.pfs.volume.format.MetadataObject.SlotArea;
import io.polarj.pfs.volume.format.MetadataObject.VolumeSize;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.meta.Namespace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Makes a volume's objects consistent with each other, and reports every inconsistency. Works only
 * on the objects in memory.
 */
final class TreeCheck {
  private static final String LOST_AND_FOUND = "lost+found";

  private final MetadataObject[] objects;
  private final long blocks;
  private final Findings findings;
  private final TreeMap<Long, Inode> inodes = new TreeMap<>();
  private final Set<Long> removed = new HashSet<>();
  private final BitSet usedParts = new BitSet();

  /** The numbers of each inode's extent objects. */
  private final Map<Long, List<Integer>> places = new HashMap<>();

  private long files;
  private long directories;
  private long usedBlocks;
  private int blocksEnd;

  TreeCheck(MetadataObject[] objects, VolumeLayout layout, long volumeBytes, Findings findings) {
    this.objects = objects;
    this.blocks = layout.blocksOf(volumeBytes);
    this.findings = findings;
  }

  long files() {
    return files;
  }

  long directories() {
    return directories;
  }

  long usedBlocks() {
    return usedBlocks;
  }

  /** The block after the last used one. */
  int blocksEnd() {
    return blocksEnd;
  }

  void run() {
    collectInodes();
    checkExtents();
    checkSharedBlocks();
    checkEntries();
    checkLinks();
    checkUnreferencedParts();
    count();
  }

  // ---- inodes

  private void collectInodes() {
    Map<Long, Integer> names = countNames();
    for (int at = 0; at < objects.length; at++) {
      if (objects[at] instanceof Inode inode) {
        if (MetadataObject.objectOf(inode.id()) != at) {
          findings.loss("inode " + inode.id() + " is stored in object " + at + ": it is freed");
          objects[at] = null;
        } else if (inode.links() == 0 && !names.containsKey(inode.id())) {
          objects[at] = null; // removed while open by an owner that died; a mount would free it
          removed.add(inode.id());
        } else {
          inodes.put(inode.id(), inode);
        }
      }
    }
    Inode root = inodes.get(Namespace.ROOT);
    if (root == null || !root.directory()) {
      findings.repairable("the root directory is missing: it is recreated with its entries");
      replace(new Inode(Namespace.ROOT, true, 1, 0, 0, 0, List.of()));
    }
  }

  private static Inode withLinks(Inode inode, int links) {
    return new Inode(
        inode.id(),
        inode.directory(),
        links,
        inode.size(),
        inode.modifiedMillis(),
        inode.extentCount(),
        inode.extents(),
        inode.access(),
        inode.truncating());
  }

  private void replace(Inode inode) {
    inodes.put(inode.id(), inode);
    objects[MetadataObject.objectOf(inode.id())] = inode;
  }

  // ---- extents

  private void checkExtents() {
    for (int at = 0; at < objects.length; at++) {
      if (objects[at] instanceof Extents more) {
        if (inodes.containsKey(more.inode()) && !more.extents().isEmpty()) {
          places.computeIfAbsent(more.inode(), id -> new ArrayList<>()).add(at);
          continue;
        }
        if (!removed.contains(more.inode())) {
          findings.repairable("object " + at + " holds extents that no inode needs: it is freed");
        }
        objects[at] = null;
      }
    }
    List.copyOf(inodes.values()).forEach(this::checkExtents);
  }

  private void checkExtents(Inode inode) {
    List<Extent> found = extentsOf(inode);
    if (found.size() != inode.extentCount()) {
      findings.loss(
          "inode %d has %d extents, but counts %d: the remaining ones are kept"
              .formatted(inode.id(), found.size(), inode.extentCount()));
    }
    found.sort(Comparator.comparingInt(Extent::fileBlock));
    List<Extent> valid = new ArrayList<>();
    int end = 0;
    for (Extent extent : found) {
      boolean inside = (long) extent.volumeBlock() + extent.count() <= blocks;
      if (!inside || extent.fileBlock() < end) {
        findings.loss(
            "inode " + inode.id() + " has an invalid extent, " + extent + ": it becomes a hole");
      } else {
        valid.add(extent);
        end = extent.fileEnd();
      }
    }
    if (valid.size() != inode.extentCount() || valid.size() != found.size()) {
      store(inode, valid);
    }
  }

  /** In no particular order. */
  private List<Extent> extentsOf(Inode inode) {
    List<Extent> all = new ArrayList<>(inode.extents());
    for (int at : places.getOrDefault(inode.id(), List.of())) {
      all.addAll(objects[at].extents());
    }
    return all;
  }

  /** Rewrites an inode's extents into its existing objects. */
  private void store(Inode inode, List<Extent> extents) {
    int stored = Math.min(extents.size(), MetadataObject.INODE_EXTENTS);
    replace(inode.with(extents.size(), extents.subList(0, stored)));
    List<Integer> needed = new ArrayList<>();
    for (int at : places.getOrDefault(inode.id(), List.of())) {
      int end = Math.min(extents.size(), stored + MetadataObject.MORE_EXTENTS);
      objects[at] = null;
      if (stored < end) {
        objects[at] = new Extents(inode.id(), extents.subList(stored, end));
        needed.add(at);
      }
      stored = end;
    }
    places.put(inode.id(), needed);
  }

  /** A block claimed by two files stays with the one modified last. Slot areas take precedence. */
  private void checkSharedBlocks() {
    BitSet taken = new BitSet();
    if (objects[Namespace.SIZE_OBJECT] instanceof VolumeSize size) {
      for (SlotArea area : size.addedSlots()) {
        taken.set(area.firstBlock(), area.firstBlock() + area.blocks());
      }
    }
    List<Inode> newestFirst = new ArrayList<>(inodes.values());
    newestFirst.sort(
        Comparator.comparingLong(Inode::modifiedMillis).reversed().thenComparingLong(Inode::id));
    for (Inode inode : newestFirst) {
      List<Extent> kept = new ArrayList<>();
      boolean whole = true;
      for (Extent extent : extentsOf(inode)) {
        int shared = taken.nextSetBit(extent.volumeBlock());
        if (shared >= 0 && shared < extent.volumeBlock() + extent.count()) {
          findings.loss(
              "inode "
                  + inode.id()
                  + " shares volume block "
                  + shared
                  + " with metadata slots or a file that was changed later: "
                  + extent
                  + " becomes a hole");
          whole = false;
        } else {
          kept.add(extent);
          taken.set(extent.volumeBlock(), extent.volumeBlock() + extent.count());
        }
      }
      if (!whole) {
        store(inode, kept);
      }
    }
    usedBlocks = taken.cardinality();
    blocksEnd = taken.length();
  }

  // ---- directory entries

  private void checkEntries() {
    Map<Long, Long> parents = new HashMap<>();
    Set<String> names = new HashSet<>();
    for (int at = 0; at < objects.length; at++) {
      if (!(objects[at] instanceof Entry entry)) {
        continue;
      }
      String wrong = wrongWith(entry, parents, names);
      if (wrong == null) {
        parents.put(entry.inode(), entry.directory());
        if (entry.nextPart() != 0) {
          usedParts.set(entry.nextPart());
        }
      } else {
        findings.repairable("the name '" + nameOf(entry) + "' in object " + at + " " + wrong);
        objects[at] = null;
      }
    }
    for (Inode inode : List.copyOf(inodes.values())) {
      boolean lost = inode.id() != Namespace.ROOT && !reachesRoot(inode.id(), parents);
      if (lost) {
        rescue(inode, parents);
      }
    }
  }

  private String wrongWith(Entry entry, Map<Long, Long> parents, Set<String> names) {
    Inode directory = inodes.get(entry.directory());
    if (entry.nextPart() != 0
        && (entry.nextPart() < 0
            || entry.nextPart() >= objects.length
            || !(objects[entry.nextPart()] instanceof NamePart))) {
      return "is incomplete: it is removed";
    }
    if (!inodes.containsKey(entry.inode())) {
      return "refers to no inode: it is removed";
    }
    if (directory == null || !directory.directory()) {
      return "is in no directory: it is removed";
    }
    if (entry.inode() == Namespace.ROOT) {
      return "refers to the root: it is removed";
    }
    if (parents.containsKey(entry.inode()) && inodes.get(entry.inode()).directory()) {
      return "is a second link to directory " + entry.inode() + ": it is removed";
    }
    return names.add(entry.directory() + "/" + nameOf(entry))
        ? null
        : "is a duplicate: it is removed";
  }

  /** A file's link count is its number of entries, and a directory's is 1. */
  private void checkLinks() {
    Map<Long, Integer> names = countNames();
    for (Inode inode : List.copyOf(inodes.values())) {
      int links = inode.directory() ? 1 : names.getOrDefault(inode.id(), 1);
      if (inode.links() != links) {
        findings.repairable(
            "inode %d has link count %d: it becomes %d"
                .formatted(inode.id(), inode.links(), links));
        replace(withLinks(inode, links));
      }
    }
  }

  private Map<Long, Integer> countNames() {
    Map<Long, Integer> names = new HashMap<>();
    for (MetadataObject object : objects) {
      if (object instanceof Entry entry) {
        names.merge(entry.inode(), 1, Integer::sum);
      }
    }
    return names;
  }

  private String nameOf(Entry entry) {
    byte[] bytes = entry.name();
    boolean longer = entry.nextPart() > 0 && entry.nextPart() < objects.length;
    if (longer && objects[entry.nextPart()] instanceof NamePart part) {
      bytes = Arrays.copyOf(bytes, bytes.length + part.name().length);
      System.arraycopy(part.name(), 0, bytes, entry.name().length, part.name().length);
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static boolean reachesRoot(long inode, Map<Long, Long> parents) {
    Set<Long> seen = new HashSet<>();
    Long at = inode;
    while (at != null && at != Namespace.ROOT && seen.add(at)) {
      at = parents.get(at);
    }
    return at != null && at == Namespace.ROOT;
  }

  /** Links an inode that is unreachable from the root into lost+found. */
  private void rescue(Inode inode, Map<Long, Long> parents) {
    ArrayDeque<Long> above = new ArrayDeque<>();
    Long top = inode.id();
    while (parents.get(top) != null && !above.contains(parents.get(top))) {
      above.add(top);
      top = parents.get(top);
    }
    if (reachesRoot(inode.id(), parents)) {
      return; // an ancestor has been rescued meanwhile
    }
    if (parents.get(top) != null) {
      removeEntryOf(top); // breaks a cycle of directories
    }
    long home = lostAndFound(parents);
    int place = home == 0 ? -1 : free();
    if (place < 0) {
      findings.unrepairable(
          "inode " + top + " has no name, and there is no object free to give it one");
      return;
    }
    String name = "#" + MetadataObject.objectOf(top);
    objects[place] = new Entry(home, top, name.getBytes(StandardCharsets.UTF_8), 0);
    parents.put(top, home);
    findings.repairable(
        "inode " + top + " has no name: it becomes /" + LOST_AND_FOUND + "/" + name);
  }

  private void removeEntryOf(long inode) {
    for (int at = 0; at < objects.length; at++) {
      if (objects[at] instanceof Entry entry && entry.inode() == inode) {
        objects[at] = null;
      }
    }
  }

  private long lostAndFound(Map<Long, Long> parents) {
    for (MetadataObject object : objects) {
      if (object instanceof Entry entry
          && entry.directory() == Namespace.ROOT
          && nameOf(entry).equals(LOST_AND_FOUND)
          && inodes.get(entry.inode()).directory()) {
        return entry.inode();
      }
    }
    int inodeAt = free();
    if (inodeAt < 0) {
      return 0;
    }
    long id = 1L << 62 | inodeAt;
    replace(new Inode(id, true, 1, 0, 0, 0, List.of()));
    int entryAt = free();
    if (entryAt < 0) {
      return 0;
    }
    byte[] name = LOST_AND_FOUND.getBytes(StandardCharsets.UTF_8);
    objects[entryAt] = new Entry(Namespace.ROOT, id, name, 0);
    parents.put(id, Namespace.ROOT);
    return id;
  }

  private int free() {
    for (int at = 2; at < objects.length; at++) {
      if (objects[at] == null) {
        return at;
      }
    }
    return -1;
  }

  private void checkUnreferencedParts() {
    for (int at = 0; at < objects.length; at++) {
      if (objects[at] instanceof NamePart && !usedParts.get(at)) {
        findings.repairable("object " + at + " holds an unreferenced name part: it is freed");
        objects[at] = null;
      }
    }
  }

  private void count() {
    for (Inode inode : inodes.values()) {
      directories += inode.directory() ? 1 : 0;
      files += inode.directory() ? 0 : 1;
    }
  }
}
