package io.polarj.engine.kernel;

import io.polarj.engine.buffer.InheritedPages;
import io.polarj.engine.redo.RedoGroup;
import java.util.List;

/**
 * What a replica has in memory when its node is promoted. Recovery runs as after a crash, but takes
 * redo and pages from here instead of reading them again.
 *
 * @param appliedLsn every page in {@code pages} has all changes up to this LSN
 * @param groups consecutive redo groups that the replica has applied
 */
public record WarmStart(long appliedLsn, List<RedoGroup> groups, InheritedPages pages) {
  public static WarmStart cold() {
    return new WarmStart(0, List.of(), InheritedPages.none());
  }
}
