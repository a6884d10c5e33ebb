package io.polarj.engine.changebuffer;

import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.btree.LeafChange;
import io.polarj.engine.btree.TreeCheck;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.mtr.DeferredChanges;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageHooks;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.space.DatabaseHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * The primary's change buffer. A change of an uncached secondary leaf is stored in the {@link
 * ChangeTree} instead of reading the leaf. No other code can observe that: a mini-transaction that
 * latches the leaf exclusively merges its changes first, and one that latches it in shared mode
 * gets a shadow page with the same records in the same slots.
 *
 * <p>A change is buffered only if its leaf has no explicit row locks, so it can conflict with none
 * and moves no locked record, and only if the merge will need neither a split nor a page merge.
 *
 * <p>Lock order: the index's latches, the leaf's monitor in {@link BufferedLeaves}, the change
 * tree's latches. Thread-safe.
 */
public final class ChangeBuffer {
  static final String SHADOW_PAGES = "Polarj_change_buffer_shadow_pages";

  private final Kernel kernel;
  private final long limitBytes;
  private final BufferedLeaves leaves = new BufferedLeaves();
  private final LeafMerger merger;
  private final AtomicLong bytes = new AtomicLong();
  private final LongAdder buffered = new LongAdder();
  private final LongAdder merges = new LongAdder();
  private final LongAdder mergedChanges = new LongAdder();
  private final LongAdder shadows = new LongAdder();

  // Set before any other thread uses this object. The tree is null if the database has none.
  private ChangeTree tree;
  private EvictedLeaves evicted;
  private LongPredicate hasLocks;

  /** The tree has changes of an earlier primary, which {@link #leaves} does not list. */
  private volatile boolean inherited;

  /** Must be created before any table is read. A limit of 0 buffers nothing new. */
  public ChangeBuffer(Kernel kernel, long limitBytes) {
    this.kernel = kernel;
    this.limitBytes = limitBytes;
    this.merger = new LeafMerger(this);
    int root = DatabaseHeader.CHANGE_BUFFER_ROOT.read(kernel);
    if (root == 0 && limitBytes > 0) {
      root = createTree();
    }
    if (root != 0) {
      tree = new ChangeTree(kernel.nested(), kernel.treeLatches(), root);
      inherited = tree.nextPage(0) != PageId.NONE;
      kernel.hooks().deferredChanges(inherited || limitBytes > 0 ? this::changesOf : null);
    }
  }

  private int createTree() {
    try (Mtr mtr = kernel.nested().begin()) {
      int root = ChangeTree.create(mtr);
      DatabaseHeader.CHANGE_BUFFER_ROOT.write(mtr, root);
      mtr.logical(LogicalType.CHANGE_BUFFER, LogicalPayload.of(root));
      mtr.commit();
      return root;
    }
  }

  /** Starts buffering and merging. {@code lockedPages} tests a leaf for explicit row locks. */
  public void start(LongPredicate lockedPages) {
    hasLocks = lockedPages;
    if (limitBytes > 0) {
      EvictedLeaves memory = new EvictedLeaves(kernel.pool());
      evicted = memory;
      kernel.pool().onEviction(frame -> memory.evicting(PageHooks.view(frame)));
    }
    if (inherited || limitBytes > 0) {
      merger.start();
    }
  }

  /** Whether {@link #offer} can currently succeed. */
  public boolean accepting() {
    return evicted != null && !inherited && bytes.get() < limitBytes;
  }

  /**
   * Buffers a change of a non-unique secondary index. If it returns false, the caller must change
   * the index itself. The caller holds no latch.
   */
  public boolean offer(IndexStore index, LeafChange change) {
    // The leaf's key range cannot change without its LSN, so the parent need not stay latched.
    EvictedLeaves.Leaf leaf = accepting() ? index.withLeafId(change.key(), evicted::find) : null;
    if (leaf == null) {
      return false;
    }
    long pageId = leaf.pageId();
    try {
      return leaves.add(
          leaf,
          change,
          () -> leaf.equals(evicted.find(pageId)) && !hasLocks.test(pageId),
          sequence -> {
            bytes.addAndGet(tree.add(pageId, leaf.lsn(), sequence, change));
            buffered.increment();
          });
    } catch (EngineException.NoSpace e) {
      return false; // The change tree cannot grow, but the leaf itself has space.
    }
  }

  private DeferredChanges changesOf(PageRef page) {
    if (!ChangeTree.covers(page)) {
      return null;
    }
    boolean listed = !inherited;
    int expected = leaves.count(page.pageId(), page.lsn());
    if (listed && expected == 0) {
      return null;
    }
    List<LeafChange> changes = tree.changesOf(page);
    if (listed && changes.size() != expected) {
      throw ChangeTree.corrupt(
          page.pageId(), "has " + changes.size() + " changes instead of " + expected);
    }
    if (changes.isEmpty()) {
      return null;
    }
    if (page.latch() == Latch.EXCLUSIVE) {
      merges.increment();
      mergedChanges.add(changes.size());
    } else {
      shadows.increment();
    }
    merger.schedule(page.pageId());
    return new LeafChanges(changes);
  }

  /** Merges the page's changes, and removes those that no longer count. The merger calls it. */
  void merge(long pageId) {
    long[] lsn = {Long.MAX_VALUE};
    kernel
        .spaces()
        .unlessDropped(
            PageId.space(pageId),
            () -> {
              try (Mtr mtr = kernel.begin()) {
                lsn[0] = mtr.fix(pageId, Latch.EXCLUSIVE).lsn();
              }
            });
    leaves.removeBelow(pageId, lsn[0]);
    long removed = tree.removeBelow(pageId, lsn[0]);
    if (!inherited) {
      bytes.addAndGet(-removed);
    }
  }

  /** The merger has passed the end of the tree. */
  void passCompleted() {
    if (inherited && tree.nextPage(0) == PageId.NONE) {
      inherited = false;
    }
  }

  /** Whether leaves should be read just to merge their changes. */
  boolean needsMerging() {
    return inherited || bytes.get() > limitBytes / 4 * 3;
  }

  long nextPage(long from) {
    return tree == null ? PageId.NONE : tree.nextPage(from);
  }

  long bufferedChanges() {
    return buffered.sum();
  }

  Kernel kernel() {
    return kernel;
  }

  /** Runs the action while nothing is merged in the background. */
  public <T> T paused(Supplier<T> action) {
    return merger.paused(action);
  }

  /** Merges every change that was buffered before the call. */
  public void mergeAll() {
    merger.mergeAll();
  }

  /** Checks the change tree, if there is one. Merging must be paused. */
  public Optional<TreeCheck.Report> checkTree() {
    return Optional.ofNullable(tree).map(ChangeTree::check);
  }

  /** Finds leaves that are older than their buffered changes. Merging must be paused. */
  public List<String> checkLeaves() {
    List<String> findings = new ArrayList<>();
    for (long at = nextPage(0); at != PageId.NONE; at = nextPage(at + 1)) {
      long pageId = at;
      kernel
          .spaces()
          .unlessDropped(
              PageId.space(pageId),
              () -> {
                if (tree.hasChangesAbove(pageId, lsnOf(pageId))) {
                  findings.add(ChangeTree.corrupt(pageId, "is newer than the page").getMessage());
                }
              });
    }
    return findings;
  }

  private long lsnOf(long pageId) {
    Mtr mtr = kernel.read();
    try {
      return mtr.fix(pageId, Latch.SHARED).lsn();
    } finally {
      mtr.commit();
    }
  }

  /** The values for SHOW STATUS. */
  public Map<String, Long> counters() {
    return Map.of(
        "Polarj_change_buffer_bytes",
        bytes.get(),
        "Polarj_change_buffer_leaves",
        (long) leaves.size(),
        "Polarj_change_buffer_changes",
        buffered.sum(),
        "Polarj_change_buffer_merges",
        merges.sum(),
        "Polarj_change_buffer_merged_changes",
        mergedChanges.sum(),
        SHADOW_PAGES,
        shadows.sum());
  }

  /** Ends background merging. The remaining changes stay buffered for the next start. */
  public void stop() {
    merger.stop();
  }
}
