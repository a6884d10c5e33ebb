package io.polarj.engine.kernel;

import io.polarj.engine.buffer.InheritedPages;
import io.polarj.engine.recovery.AppliedRedo;

/**
 * What a replica has in memory when its node is promoted. Recovery runs as after a crash, but takes
 * redo and pages from here instead of reading them again.
 *
 * @param redo the redo that the replica has applied, or null; valid until {@code pages} is closed
 */
public record WarmStart(AppliedRedo redo, InheritedPages pages) {
  public static WarmStart cold() {
    return new WarmStart(null, InheritedPages.none());
  }
}
