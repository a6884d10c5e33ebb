package io.polarj.engine.btree;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Verifies a tree: key order within pages and against separators, levels, sibling links, heap
 * usage, overflow chains and pages that are used twice. Splits and merges are blocked meanwhile,
 * but records may change. Used once.
 */
public final class TreeCheck {
  /**
   * The result of a check.
   *
   * @param findings empty if the tree is valid
   * @param pages the pages of the tree's nodes
   * @param overflowPages the pages of its long values
   */
  public record Report(
      List<String> findings,
      PageSet pages,
      PageSet overflowPages,
      int height,
      long records,
      long leaves,
      long usedLeafBytes) {
    public boolean valid() {
      return findings.isEmpty();
    }

    /** The nodes and the overflow pages. */
    public PageSet allPages() {
      PageSet all = new PageSet();
      all.addAll(pages);
      all.addAll(overflowPages);
      return all;
    }

    /** How full the leaves are, in percent. */
    public int leafFillPercent() {
      return leaves == 0 ? 0 : (int) (usedLeafBytes * 100 / (leaves * NodeLayout.CAPACITY));
    }
  }

  private static final int MAX_FINDINGS = 100;
  private static final int BATCH_PAGES = 128;

  private final TreeContext tree;
  private final TreeSearch search;
  private final CheckListener listener;
  private final List<String> findings = new ArrayList<>();
  private final PageSet pages = new PageSet();
  private final PageSet overflowPages = new PageSet();
  private int[] previousOfLevel = new int[0];
  private int[] nextOfLevel = new int[0];
  private long records;
  private long leaves;
  private long usedLeafBytes;

  TreeCheck(TreeContext tree, TreeSearch search, CheckListener listener) {
    this.tree = tree;
    this.search = search;
    this.listener = listener;
  }

  Report run() {
    long leafStamp = tree.leafStructure().writeLock();
    long stamp = tree.latch().readLock();
    int height = 0;
    try {
      int level = rootLevel();
      height = level + 1;
      previousOfLevel = new int[height];
      nextOfLevel = new int[height];
      Arrays.fill(previousOfLevel, PageLayout.NO_PAGE);
      Arrays.fill(nextOfLevel, PageLayout.NO_PAGE);
      nextOfLevel[level] = tree.rootPageNo();
      walk(tree.rootPageNo(), level, new byte[0], null);
      for (int i = 0; i < height; i++) {
        if (nextOfLevel[i] != PageLayout.NO_PAGE) {
          report(previousOfLevel[i], "is the last of its level but has a next page");
        }
      }
    } catch (EngineException.Corruption e) {
      findings.add(e.getMessage());
    } finally {
      tree.latch().unlockRead(stamp);
      tree.leafStructure().unlockWrite(leafStamp);
    }
    return new Report(
        List.copyOf(findings), pages, overflowPages, height, records, leaves, usedLeafBytes);
  }

  private int rootLevel() {
    Mtr mtr = tree.mtrs().read();
    try {
      PageRef root = mtr.fix(tree.root(), Latch.SHARED);
      int level = NodeLayout.level(root);
      search.check(root, level);
      return level;
    } finally {
      mtr.commit();
    }
  }

  /** The parent's separators: all keys must be at least {@code low} and below {@code high}. */
  private void walk(int pageNo, int level, byte[] low, byte[] high) {
    if (!pages.add(tree.page(pageNo))) {
      report(pageNo, "is in the tree twice");
      return;
    }
    listener.advanced(PageLayout.PAGE_BYTES);
    List<Integer> children = new ArrayList<>();
    List<byte[]> keys = new ArrayList<>();
    Mtr mtr = tree.mtrs().read();
    try {
      PageRef page = mtr.fix(tree.page(pageNo), Latch.SHARED);
      search.check(page, level);
      neighbours(page, pageNo, level);
      records(page, pageNo, level, low, high, keys);
      if (level == 0) {
        values(mtr, page, keys);
      }
      for (int slot = 0; level > 0 && slot < keys.size(); slot++) {
        children.add(NodeLayout.child(page, slot));
      }
    } catch (EngineException.Corruption | IndexOutOfBoundsException e) {
      report(pageNo, e.getMessage());
      return;
    } finally {
      mtr.commit();
    }
    if (level > 0 && children.isEmpty()) {
      report(pageNo, "is an inner page without children");
    }
    int loaded = 0;
    for (int i = 0; i < children.size() && findings.size() < MAX_FINDINGS; i++) {
      if (level == 1 && i == loaded) {
        loaded += loadBatch(children.subList(i, children.size()));
      }
      byte[] upper = i + 1 < keys.size() ? keys.get(i + 1) : high;
      walk(children.get(i), level - 1, keys.get(i), upper);
    }
  }

  /** Loads the first leaves and returns their number. The next batch loads in the background. */
  private int loadBatch(List<Integer> pageNos) {
    Mtr mtr = tree.mtrs().read();
    try {
      int batch = Math.clamp(mtr.prefetchLimit() / 2, 1, BATCH_PAGES);
      mtr.prefetch(pageNos.stream().skip(batch).limit(batch).mapToLong(tree::page).toArray());
      mtr.loadAll(pageNos.stream().limit(batch).mapToLong(tree::page).toArray());
      return batch;
    } finally {
      mtr.commit();
    }
  }

  private void neighbours(PageRef page, int pageNo, int level) {
    boolean first = previousOfLevel[level] == PageLayout.NO_PAGE;
    if (!first && nextOfLevel[level] != pageNo) {
      report(pageNo, "follows a page whose next page is " + nextOfLevel[level]);
    }
    if (page.getInt(PageLayout.PREVIOUS) != previousOfLevel[level]) {
      report(
          pageNo,
          "has previous page "
              + page.getInt(PageLayout.PREVIOUS)
              + " instead of "
              + previousOfLevel[level]);
    }
    previousOfLevel[level] = pageNo;
    nextOfLevel[level] = page.getInt(PageLayout.NEXT);
  }

  private void records(
      PageRef page, int pageNo, int level, byte[] low, byte[] high, List<byte[]> keys) {
    int count = NodeLayout.count(page);
    int heapTop = NodeLayout.heapTop(page);
    int heap = 0;
    byte[] previous = null;
    for (int slot = 0; slot < count; slot++) {
      int record = NodeLayout.record(page, slot);
      byte[] key = new byte[NodeLayout.keyLength(page, record)];
      int bytes = NodeLayout.recordBytes(key.length, NodeLayout.valueLength(page, record));
      heap += bytes;
      if (record < heapTop || record + bytes > PageLayout.PAGE_BYTES) {
        report(pageNo, "slot " + slot + " has a record outside the heap");
        return;
      }
      page.getBytes(record + NodeLayout.RECORD_HEADER, key, 0, key.length);
      if (previous != null && Arrays.compareUnsigned(previous, key) >= 0) {
        report(pageNo, "slot " + slot + " is out of order");
      }
      previous = key;
      keys.add(key);
    }
    boundaries(pageNo, level, low, high, keys);
    int expected = PageLayout.PAGE_BYTES - NodeLayout.heapTop(page) - NodeLayout.garbage(page);
    if (heap != expected) {
      report(
          pageNo,
          "records take " + heap + " bytes of the heap, but the header accounts for " + expected);
    }
    if (level == 0) {
      records += count;
      leaves++;
      usedLeafBytes += NodeLayout.used(page);
    }
  }

  private void boundaries(int pageNo, int level, byte[] low, byte[] high, List<byte[]> keys) {
    if (keys.isEmpty()) {
      return;
    }
    byte[] first = keys.get(0);
    byte[] last = keys.get(keys.size() - 1);
    int order = Arrays.compareUnsigned(first, low);
    if (order < 0 || (level > 0 && order != 0)) {
      report(pageNo, "has a first key that does not match its parent's separator");
    }
    if (high != null && Arrays.compareUnsigned(last, high) >= 0) {
      report(pageNo, "has keys that belong to the next page");
    }
  }

  private void values(Mtr mtr, PageRef leaf, List<byte[]> keys) {
    boolean prefetched = false;
    for (int slot = 0; slot < keys.size(); slot++) {
      int record = NodeLayout.record(leaf, slot);
      byte[] key = keys.get(slot);
      byte[] value = new byte[NodeLayout.valueLength(leaf, record)];
      leaf.getBytes(record + NodeLayout.RECORD_HEADER + key.length, value, 0, value.length);
      if (NodeLayout.overflow(leaf, record)) {
        if (!prefetched) {
          mtr.prefetch(Arrays.stream(NodeReferences.of(leaf)).mapToLong(tree::page).toArray());
          prefetched = true;
        }
        value = overflow(mtr, value);
      }
      if (findings.isEmpty()) {
        listener.record(key, value);
      }
    }
  }

  private byte[] overflow(Mtr mtr, byte[] reference) {
    return new OverflowChain(tree)
        .read(
            mtr,
            reference,
            pageNo -> {
              listener.advanced(PageLayout.PAGE_BYTES);
              if (!overflowPages.add(tree.page(pageNo)) || pages.contains(tree.page(pageNo))) {
                report(pageNo, "is in two overflow chains, or also a page of the tree");
              }
            });
  }

  private void report(int pageNo, String what) {
    findings.add(
        "index " + tree.indexId() + ", page " + PageId.toString(tree.page(pageNo)) + " " + what);
  }
}
