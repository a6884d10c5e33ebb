package io.polarj.engine.mtr;

import org.jspecify.annotations.NullMarked;

/** A change of a page's owner, which takes effect with the commit of a mini-transaction. */
@NullMarked
public record PageMove(long pageId, Kind kind) {
  /** What becomes of the page. */
  public enum Kind {
    /** A stored structure refers to it. */
    ATTACHED,
    /** Nothing refers to it, and it owns no other page. */
    DETACHED,
    /** Nothing refers to it, and it owns the rest of its {@link PageChain}. */
    DETACHED_CHAIN,
    /** It may be allocated again. */
    FREED
  }
}
