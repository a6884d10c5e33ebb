package io.polarj.engine.api;

import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A node of a persistent treap of definitions, in which null is the empty tree. A change copies one
 * path and shares all other nodes with the previous tree. Immutable.
 */
final class ObjectTree {
  /** The entries below a key, the key's own node or null, and the entries above it. */
  private record Split(ObjectTree below, ObjectTree at, ObjectTree above) {}

  private final ObjectKey key;
  private final String definition;
  private final int priority;
  private final ObjectTree left;
  private final ObjectTree right;

  private ObjectTree(
      ObjectKey key, String definition, int priority, ObjectTree left, ObjectTree right) {
    this.key = key;
    this.definition = definition;
    this.priority = priority;
    this.left = left;
    this.right = right;
  }

  private ObjectTree withChildren(ObjectTree newLeft, ObjectTree newRight) {
    return newLeft == left && newRight == right
        ? this
        : new ObjectTree(key, definition, priority, newLeft, newRight);
  }

  static String get(ObjectTree tree, ObjectKey key) {
    for (ObjectTree node = tree; node != null; ) {
      int order = key.compareTo(node.key);
      if (order == 0) {
        return node.definition;
      }
      node = order < 0 ? node.left : node.right;
    }
    return null;
  }

  /** A null definition removes the key. */
  static ObjectTree with(ObjectTree tree, ObjectKey key, String definition) {
    Split split = split(tree, key);
    ObjectTree entry =
        definition == null
            ? null
            : new ObjectTree(key, definition, ThreadLocalRandom.current().nextInt(), null, null);
    return join(join(split.below, entry), split.above);
  }

  private static Split split(ObjectTree tree, ObjectKey key) {
    if (tree == null) {
      return new Split(null, null, null);
    }
    int order = key.compareTo(tree.key);
    if (order == 0) {
      return new Split(tree.left, tree, tree.right);
    }
    Split inner = split(order < 0 ? tree.left : tree.right, key);
    return order < 0
        ? new Split(inner.below, inner.at, tree.withChildren(inner.above, tree.right))
        : new Split(tree.withChildren(tree.left, inner.below), inner.at, inner.above);
  }

  private static ObjectTree join(ObjectTree below, ObjectTree above) {
    if (below == null || above == null) {
      return below == null ? above : below;
    }
    return below.priority > above.priority
        ? below.withChildren(below.left, join(below.right, above))
        : above.withChildren(join(below, above.left), above.right);
  }

  /** Copies the entries from {@code first} on while their keys pass; returns whether all did. */
  static boolean copy(
      ObjectTree tree, ObjectKey first, Predicate<ObjectKey> passes, Map<ObjectKey, String> into) {
    if (tree == null) {
      return true;
    }
    if (first.compareTo(tree.key) <= 0) {
      if (!copy(tree.left, first, passes, into) || !passes.test(tree.key)) {
        return false;
      }
      into.put(tree.key, tree.definition);
    }
    return copy(tree.right, first, passes, into);
  }

  /** Reports the keys whose definitions differ, in order, without entering shared subtrees. */
  static void differences(ObjectTree a, ObjectTree b, Consumer<ObjectKey> report) {
    if (a == b) {
      return;
    }
    boolean aLeads = b == null || (a != null && a.priority >= b.priority);
    ObjectTree root = aLeads ? a : b;
    Split other = split(aLeads ? b : a, root.key);
    differences(root.left, other.below, report);
    if (other.at == null || !other.at.definition.equals(root.definition)) {
      report.accept(root.key);
    }
    differences(root.right, other.above, report);
  }
}
