package io.polarj.sql.plan.analysis;

import org.apache.calcite.util.ImmutableBitSet;

/**
 * The fields that the parent operators require: those that expressions read, and those that are
 * only sent to the client and can stay in their stored encoding.
 */
public record RequiredFields(ImmutableBitSet evaluated, ImmutableBitSet passed) {

  public static RequiredFields evaluated(ImmutableBitSet fields) {
    return new RequiredFields(fields, ImmutableBitSet.of());
  }

  public RequiredFields plus(ImmutableBitSet moreEvaluated) {
    return new RequiredFields(evaluated.union(moreEvaluated), passed);
  }

  public ImmutableBitSet all() {
    return evaluated.union(passed);
  }

  /** Returns the {@code width} fields starting at {@code offset}, renumbered from 0. */
  public RequiredFields slice(int offset, int width) {
    return new RequiredFields(slice(evaluated, offset, width), slice(passed, offset, width));
  }

  private static ImmutableBitSet slice(ImmutableBitSet fields, int offset, int width) {
    return fields.intersect(ImmutableBitSet.range(offset, offset + width)).shift(-offset);
  }
}
