package io.polarj.engine.changebuffer;

import io.polarj.engine.btree.LeafChange;
import io.polarj.engine.kernel.ReplicaKernel;
import io.polarj.engine.mtr.DeferredChanges;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.space.DatabaseHeader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * The change buffer as the readers of a replica or standby see it. Redo is a sequence of byte
 * edits, so the cached leaves must stay exactly as the primary has them. A reader of a leaf with
 * buffered changes gets a shadow page instead.
 *
 * <p>A leaf's merge precedes the removal of its changes in the log. The changes are therefore
 * complete if the leaf is still current after they have been read. Thread-safe.
 */
public final class ReplicaChangeBuffer {
  private final ReplicaKernel kernel;
  private final LongAdder shadows = new LongAdder();

  public ReplicaChangeBuffer(ReplicaKernel kernel) {
    this.kernel = kernel;
  }

  /** Finds a change buffer that was created before this replica's redo begins. */
  public void openExisting() {
    int root = DatabaseHeader.CHANGE_BUFFER_ROOT.read(kernel);
    if (root != 0) {
      open(root);
    }
  }

  /** Call it for a CHANGE_BUFFER record. */
  public void open(int rootPageNo) {
    ChangeTree tree = new ChangeTree(kernel, kernel.treeLatches(), rootPageNo);
    kernel.hooks().deferredChanges(page -> changesOf(tree, page));
  }

  private DeferredChanges changesOf(ChangeTree tree, PageRef page) {
    List<LeafChange> changes = ChangeTree.covers(page) ? tree.changesOf(page) : List.of();
    if (changes.isEmpty()) {
      return null;
    }
    shadows.increment();
    return new LeafChanges(changes);
  }

  /** The values for SHOW STATUS. */
  public Map<String, Long> counters() {
    return Map.of(ChangeBuffer.SHADOW_PAGES, shadows.sum());
  }
}
