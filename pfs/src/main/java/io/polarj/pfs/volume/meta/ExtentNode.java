package io.polarj.pfs.volume.meta;

import io.polarj.pfs.volume.format.MetadataObject.Extent;

/**
 * A node of a persistent search tree of extents, keyed by file block, with the number of the object
 * that stores the extent. A change copies the path to its node, so readers of an older tree are
 * unaffected. Null is the empty tree. Neither side of a node weighs more than three times the other
 * (Hirai and Yamamoto, Balancing weight-balanced trees, 2011).
 */
final class ExtentNode {
  private static final int MAX_IMBALANCE = 3;
  private static final int SINGLE_ROTATION = 2;

  private final Extent extent;
  private final int objectNo;
  private final ExtentNode left;
  private final ExtentNode right;
  private final int size;
  private final long blocks;

  private ExtentNode(Extent extent, int objectNo, ExtentNode left, ExtentNode right) {
    this.extent = extent;
    this.objectNo = objectNo;
    this.left = left;
    this.right = right;
    this.size = size(left) + 1 + size(right);
    this.blocks = blocks(left) + extent.count() + blocks(right);
  }

  Extent extent() {
    return extent;
  }

  int objectNo() {
    return objectNo;
  }

  ExtentNode left() {
    return left;
  }

  ExtentNode right() {
    return right;
  }

  /** The number of extents in the tree. */
  static int size(ExtentNode tree) {
    return tree == null ? 0 : tree.size;
  }

  /** The total blocks of the tree's extents. */
  static long blocks(ExtentNode tree) {
    return tree == null ? 0 : tree.blocks;
  }

  /** Inserts an extent that overlaps no other. */
  static ExtentNode with(ExtentNode tree, Extent added, int objectNo) {
    if (tree == null) {
      return new ExtentNode(added, objectNo, null, null);
    }
    return added.fileBlock() < tree.extent.fileBlock()
        ? balanced(with(tree.left, added, objectNo), tree, tree.right)
        : balanced(tree.left, tree, with(tree.right, added, objectNo));
  }

  /** Removes the extent that starts at the block, which must exist. */
  static ExtentNode without(ExtentNode tree, int fileBlock) {
    int here = tree.extent.fileBlock();
    if (fileBlock < here) {
      return balanced(without(tree.left, fileBlock), tree, tree.right);
    }
    if (fileBlock > here) {
      return balanced(tree.left, tree, without(tree.right, fileBlock));
    }
    if (tree.left == null || tree.right == null) {
      return tree.left == null ? tree.right : tree.left;
    }
    ExtentNode next = tree.right;
    while (next.left != null) {
      next = next.left;
    }
    return balanced(tree.left, next, without(tree.right, next.extent.fileBlock()));
  }

  /** Joins two trees around the middle's extent, after one of them has changed by one extent. */
  private static ExtentNode balanced(ExtentNode left, ExtentNode middle, ExtentNode right) {
    if (weight(right) > MAX_IMBALANCE * weight(left)) {
      ExtentNode inner = right.left;
      return weight(inner) < SINGLE_ROTATION * weight(right.right)
          ? between(between(left, middle, inner), right, right.right)
          : between(
              between(left, middle, inner.left), inner, between(inner.right, right, right.right));
    }
    if (weight(left) > MAX_IMBALANCE * weight(right)) {
      ExtentNode inner = left.right;
      return weight(inner) < SINGLE_ROTATION * weight(left.left)
          ? between(left.left, left, between(inner, middle, right))
          : between(
              between(left.left, left, inner.left), inner, between(inner.right, middle, right));
    }
    return between(left, middle, right);
  }

  private static ExtentNode between(ExtentNode left, ExtentNode middle, ExtentNode right) {
    return new ExtentNode(middle.extent, middle.objectNo, left, right);
  }

  private static int weight(ExtentNode tree) {
    return size(tree) + 1;
  }
}
