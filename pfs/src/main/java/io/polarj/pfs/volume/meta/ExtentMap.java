package io.polarj.pfs.volume.meta;

import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.platform.net.MalformedMessageException;
import java.util.ArrayList;
import java.util.List;

/**
 * A file's non-overlapping extents, with the metadata object that stores each. Immutable: a change
 * returns a new map that shares all but O(log n) nodes with the old one.
 */
public final class ExtentMap {
  public static final ExtentMap EMPTY = new ExtentMap(null);

  /** The object number of an extent that is not stored yet. */
  private static final int NOWHERE = 0;

  private final ExtentNode root;

  private ExtentMap(ExtentNode root) {
    this.root = root;
  }

  ExtentNode root() {
    return root;
  }

  /** All extents in file order. */
  public List<Extent> extents() {
    return between(0, Integer.MAX_VALUE);
  }

  public int size() {
    return ExtentNode.size(root);
  }

  public long blocks() {
    return ExtentNode.blocks(root);
  }

  /** The last extent that begins at the file block or before it, or null. */
  private ExtentNode upTo(int fileBlock) {
    ExtentNode found = null;
    ExtentNode at = root;
    while (at != null) {
      if (at.extent().fileBlock() <= fileBlock) {
        found = at;
        at = at.right();
      } else {
        at = at.left();
      }
    }
    return found;
  }

  /** The volume block of a file block, or -1 in a hole. */
  public int volumeBlock(int fileBlock) {
    ExtentNode at = upTo(fileBlock);
    if (at == null || at.extent().fileEnd() <= fileBlock) {
      return -1;
    }
    return at.extent().volumeBlock() + fileBlock - at.extent().fileBlock();
  }

  /** The length of the contiguous run or hole that starts at the block, at most {@code max}. */
  public int runLength(int fileBlock, int max) {
    int end = Integer.MAX_VALUE;
    ExtentNode at = root;
    while (at != null) {
      Extent extent = at.extent();
      if (fileBlock < extent.fileBlock()) {
        end = extent.fileBlock();
        at = at.left();
      } else if (fileBlock >= extent.fileEnd()) {
        at = at.right();
      } else {
        return Math.min(max, extent.fileEnd() - fileBlock);
      }
    }
    return Math.min(max, end - fileBlock);
  }

  /** Adds a run, which must lie in a hole, and merges it with contiguous neighbours. */
  public ExtentMap with(Extent run) {
    List<ExtentNode> joined = joinedBy(run);
    ExtentMap rest = this;
    for (ExtentNode neighbour : joined) {
      rest = rest.without(neighbour.extent());
    }
    return rest.with(whole(run, joined), NOWHERE);
  }

  /** The zero, one or two neighbours with which a run would merge, in file order. */
  List<ExtentNode> joinedBy(Extent run) {
    List<ExtentNode> joined = new ArrayList<>(2);
    ExtentNode before = upTo(run.fileBlock());
    if (before != null && before.extent().continuedBy(run)) {
      joined.add(before);
    }
    ExtentNode after = upTo(run.fileEnd());
    if (after != null && run.continuedBy(after.extent())) {
      joined.add(after);
    }
    return joined;
  }

  /** The result of merging a run with the neighbours from {@link #joinedBy}. */
  static Extent whole(Extent run, List<ExtentNode> joined) {
    Extent first = run;
    int count = run.count();
    for (ExtentNode neighbour : joined) {
      first = neighbour.extent().fileBlock() < first.fileBlock() ? neighbour.extent() : first;
      count += neighbour.extent().count();
    }
    return new Extent(first.fileBlock(), first.volumeBlock(), count);
  }

  /** Adds an extent as it is stored in an object. Has no effect if it is already present. */
  ExtentMap with(Extent extent, int objectNo) {
    ExtentNode before = upTo(extent.fileBlock());
    if (before != null && before.objectNo() == objectNo && before.extent().equals(extent)) {
      return this;
    }
    ExtentNode last = upTo(extent.fileEnd() - 1);
    if (last != null && last.extent().fileEnd() > extent.fileBlock()) {
      throw new MalformedMessageException(extent + " and " + last.extent() + " overlap");
    }
    return new ExtentMap(ExtentNode.with(root, extent, objectNo));
  }

  /** Removes an extent, which must be present. */
  ExtentMap without(Extent extent) {
    return new ExtentMap(ExtentNode.without(root, extent.fileBlock()));
  }

  /** The extents in [from, to), clipped to that range. */
  public List<Extent> between(int from, int to) {
    List<ExtentNode> nodes = touching(from, to);
    List<Extent> extents = new ArrayList<>(nodes.size());
    nodes.forEach(node -> extents.add(node.extent().within(from, to)));
    return extents;
  }

  /** The extents that overlap [from, to), unclipped and in file order. */
  List<ExtentNode> touching(int from, int to) {
    List<ExtentNode> found = new ArrayList<>();
    collect(root, from, to, found);
    return found;
  }

  private static void collect(ExtentNode tree, int from, int to, List<ExtentNode> found) {
    if (tree == null) {
      return;
    }
    Extent extent = tree.extent();
    if (from < extent.fileBlock()) {
      collect(tree.left(), from, to, found);
    }
    if (from < extent.fileEnd() && extent.fileBlock() < to) {
      found.add(tree);
    }
    if (extent.fileEnd() < to) {
      collect(tree.right(), from, to, found);
    }
  }
}
