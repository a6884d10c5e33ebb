package io.polarj.sql.plan;

import org.apache.calcite.util.ImmutableBitSet;

/**
 * The fields that the parent operators require: those that expressions read, and those that are
 * only sent to the client and can stay in their stored encoding.
 */
record Needs(ImmutableBitSet evaluated, ImmutableBitSet passed) {
  static Needs none() {
    return new Needs(ImmutableBitSet.of(), ImmutableBitSet.of());
  }

  static Needs evaluated(ImmutableBitSet fields) {
    return new Needs(fields, ImmutableBitSet.of());
  }

  Needs plus(ImmutableBitSet moreEvaluated) {
    return new Needs(evaluated.union(moreEvaluated), passed);
  }

  ImmutableBitSet all() {
    return evaluated.union(passed);
  }

  /** Returns the {@code width} fields starting at {@code offset}, renumbered from 0. */
  Needs slice(int offset, int width) {
    return new Needs(slice(evaluated, offset, width), slice(passed, offset, width));
  }

  private static ImmutableBitSet slice(ImmutableBitSet fields, int offset, int width) {
    return fields.intersect(ImmutableBitSet.range(offset, offset + width)).shift(-offset);
  }
}
