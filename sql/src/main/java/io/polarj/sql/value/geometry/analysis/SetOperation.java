package io.polarj.sql.value.geometry.analysis;

import org.jspecify.annotations.NullMarked;

/** The operations that combine the point sets of two shapes. */
@NullMarked
public enum SetOperation {
  INTERSECTION,
  UNION,
  DIFFERENCE,
  SYMDIFFERENCE;

  boolean includes(boolean inFirst, boolean inSecond) {
    return switch (this) {
      case INTERSECTION -> inFirst && inSecond;
      case UNION -> inFirst || inSecond;
      case DIFFERENCE -> inFirst && !inSecond;
      case SYMDIFFERENCE -> inFirst != inSecond;
    };
  }
}
