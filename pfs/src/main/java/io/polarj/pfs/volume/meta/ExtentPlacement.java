package io.polarj.pfs.volume.meta;

import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.format.MetadataObject.Extents;
import io.polarj.pfs.volume.format.MetadataObject.Inode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Assigns a file's extents to metadata objects while a change adds or removes some. Extents are
 * stored in any order: one that grows or shrinks stays in its object, and a new one takes any free
 * position. A change to one extent therefore rewrites at most the inode and two objects, however
 * many the file has. An object without extents is freed.
 */
final class ExtentPlacement {
  private final Change change;
  private final InodeState inode;
  private final int own;
  private final Iterator<Integer> candidates;

  /** The new content of each affected object. */
  private final Map<Integer, List<Extent>> contents = new HashMap<>();

  private ExtentMap map;
  private int filling;

  ExtentPlacement(Change change, InodeState inode) {
    this.change = change;
    this.inode = inode;
    this.own = MetadataObject.objectOf(inode.id());
    this.candidates = inode.objectsWithSpace().iterator();
    this.map = inode.map();
    this.filling = own;
  }

  /** Fills a hole with the run. */
  void add(Extent run) {
    List<ExtentNode> joined = map.joinedBy(run);
    joined.forEach(this::remove);
    put(
        ExtentMap.whole(run, joined),
        joined.isEmpty() ? objectWithSpace() : joined.getFirst().objectNo());
  }

  /**
   * Removes and returns the blocks of [from, to) that are stored in the first {@code objects}
   * objects.
   */
  List<Extent> remove(int from, int to, int objects) {
    List<Extent> removed = new ArrayList<>();
    for (ExtentNode node : map.touching(from, to)) {
      Extent extent = node.extent();
      int place = node.objectNo();
      if (contents.size() >= objects && !contents.containsKey(place)) {
        continue;
      }
      remove(node);
      removed.add(extent.within(from, to));
      if (extent.fileBlock() < from) {
        put(extent.within(0, from), place);
      }
      if (extent.fileEnd() > to) {
        put(extent.within(to, Integer.MAX_VALUE), hasSpace(place) ? place : objectWithSpace());
      }
    }
    return removed;
  }

  private void remove(ExtentNode node) {
    contents(node.objectNo()).remove(node.extent());
    map = map.without(node.extent());
  }

  private void put(Extent extent, int objectNo) {
    contents(objectNo).add(extent);
    map = map.with(extent, objectNo);
  }

  private List<Extent> contents(int objectNo) {
    return contents.computeIfAbsent(objectNo, no -> new ArrayList<>(change.object(no).extents()));
  }

  private boolean hasSpace(int objectNo) {
    int max = objectNo == own ? MetadataObject.INODE_EXTENTS : MetadataObject.MORE_EXTENTS;
    return contents(objectNo).size() < max;
  }

  /** Finds an object with a free position. Prefers the inode, which is written in any case. */
  private int objectWithSpace() {
    if (hasSpace(own)) {
      return own;
    }
    while (!hasSpace(filling)) {
      filling = candidates.hasNext() ? candidates.next() : change.reserveObject();
    }
    return filling;
  }

  /** Adds the images of all affected objects to the change. */
  void store() {
    Inode image = (Inode) change.object(own);
    change.images().put(own, image.with(map.size(), contents(own)));
    contents.remove(own);
    contents.forEach((objectNo, extents) -> {
      boolean empty = extents.isEmpty();
      change.images().put(objectNo, empty ? MetadataObject.FREE : new Extents(inode.id(), extents));
    });
  }
}
