package io.polarj.engine.lsm.level;

import io.polarj.engine.lsm.extent.TreeLocation;
import io.polarj.engine.lsm.level.ManifestContent.Page;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The stored list of a tree's memtables and extents: a chain of {@link ManifestPage}s whose root
 * never moves. It takes the place of X-Engine's SLog.
 *
 * <p>One mini-transaction commits each change of the shape, with an LSM_SHAPE record that makes
 * replicas read the changed pages. It is a structure change under the index's tree latch, so a
 * reader on any node sees all of it or none (R4). Thread-safe for one writer at a time.
 */
public final class Manifest {
  /** Adds entries, moves others to new states, and adds to the totals. */
  public record Change(
      List<ManifestEntry> added, Map<Long, ManifestEntry.State> states, WriteTotals totals) {}

  private final TreeLocation tree;

  /** The last result of {@link #current}. Guarded by the monitor. */
  private ManifestContent cached = ManifestContent.EMPTY;

  public Manifest(TreeLocation tree) {
    this.tree = tree;
  }

  /** Creates a manifest that lists one memtable, and returns its root page. */
  public static int create(Mtr mtr, int spaceId, long indexId, ManifestEntry memtable) {
    PageRef root = ManifestPage.create(mtr, spaceId, indexId);
    mtr.putLong(root, ManifestPage.NEXT_ID, memtable.id() + 1);
    ManifestPage.append(mtr, root, ManifestPage.encode(memtable).getFirst());
    return PageId.pageNo(root.pageId());
  }

  /** Reads every page, and keeps nothing. */
  public ManifestContent read() {
    return read(List.of(), Page::new);
  }

  /**
   * Reads the root, and the pages that have changed since the last call. The caller must eventually
   * call {@link #forget}.
   */
  synchronized ManifestContent current() {
    cached = read(cached.pages(), this::copyAndWatch);
    return cached;
  }

  /** Nearly every change includes the root, so it is not watched. */
  private Page copyAndWatch(PageRef page) {
    Page copy = new Page(page);
    if (copy.pageNo != tree.rootPageNo()) {
      copy.current = true;
      if (!tree.watches().add(page, this, () -> copy.current = false)) {
        copy.current = false;
      }
    }
    return copy;
  }

  /** Discards the copies of the pages, and stops watching them. */
  public synchronized void forget() {
    if (cached.pages().size() > 1) {
      tree.watches().cancel(this);
    }
    cached = ManifestContent.EMPTY;
  }

  private ManifestContent read(List<Page> known, Function<PageRef, Page> copier) {
    StampedLock latch = tree.latches().of(tree.indexId());
    long stamp = latch.readLock();
    Mtr mtr = tree.mtrs().read();
    try {
      List<Page> pages = readChain(mtr, known, copier);
      PageRef root = fix(mtr, tree.rootPageNo(), Latch.SHARED);
      return new ManifestContent(
          pages,
          root.getLong(ManifestPage.NEXT_ID),
          new WriteTotals(
              root.getLong(ManifestPage.FLUSHED_BYTES),
              root.getLong(ManifestPage.COMPACTED_BYTES),
              root.getLong(ManifestPage.REUSED_EXTENTS)));
    } finally {
      mtr.commit();
      latch.unlockRead(stamp);
    }
  }

  private List<Page> readChain(Mtr mtr, List<Page> known, Function<PageRef, Page> copier) {
    List<Page> pages = new ArrayList<>();
    Set<Integer> seen = new HashSet<>();
    for (int pageNo = tree.rootPageNo();
        pageNo != PageLayout.NO_PAGE;
        pageNo = pages.getLast().nextPageNo) {
      if (!seen.add(pageNo)) {
        throw tree.corrupt("the manifest has page " + pageNo + " twice");
      }
      if (pages.size() < known.size() && known.get(pages.size()).current) {
        pages.add(known.get(pages.size()));
      } else {
        PageRef page = fix(mtr, pageNo, Latch.SHARED);
        pages.add(copier.apply(page));
        mtr.release(page);
      }
    }
    return pages;
  }

  private PageRef fix(Mtr mtr, int pageNo, Latch latch) {
    PageRef page = mtr.fix(tree.page(pageNo), latch);
    if (page.getShort(PageLayout.TYPE) != PageType.LSM_MANIFEST.code()
        || page.getLong(ManifestPage.INDEX_ID) != tree.indexId()) {
      throw tree.corrupt("page " + pageNo + " is not part of the manifest");
    }
    return page;
  }

  /** Returns the commit LSN. After an exception the entries are unchanged. */
  public long commit(Change change) {
    List<Page> pages = current().pages();
    Map<Integer, List<byte[]>> appends = place(change.added, pages);
    Map<Integer, List<ManifestPage.Stored>> restated = recordsOf(change.states.keySet(), pages);
    Set<Integer> changed = new HashSet<>(appends.keySet());
    changed.addAll(restated.keySet());
    changed.add(tree.rootPageNo());
    return write(
        changed,
        (mtr, fixed) -> {
          appends.forEach((pageNo, records) ->
              records.forEach(record -> ManifestPage.append(mtr, fixed.get(pageNo), record)));
          restated.forEach(
              (pageNo, records) -> restate(mtr, fixed.get(pageNo), records, change.states));
          updateRoot(mtr, fixed.get(tree.rootPageNo()), change);
          mtr.logical(LogicalType.LSM_SHAPE, LogicalPayload.of(tree.indexId(), 0));
        });
  }

  private static void restate(
      Mtr mtr,
      PageRef page,
      List<ManifestPage.Stored> records,
      Map<Long, ManifestEntry.State> states) {
    for (ManifestPage.Stored record : records) {
      mtr.putByte(
          page, record.offset() + ManifestPage.STATE_IN_RECORD, states.get(record.id()).ordinal());
    }
  }

  private static void updateRoot(Mtr mtr, PageRef root, Change change) {
    long nextId = change.added.stream().mapToLong(entry -> entry.id() + 1).max().orElse(0);
    mtr.putLong(root, ManifestPage.NEXT_ID, Math.max(nextId, root.getLong(ManifestPage.NEXT_ID)));
    add(mtr, root, ManifestPage.FLUSHED_BYTES, change.totals.flushedBytes());
    add(mtr, root, ManifestPage.COMPACTED_BYTES, change.totals.compactedBytes());
    add(mtr, root, ManifestPage.REUSED_EXTENTS, change.totals.reusedExtents());
  }

  private static void add(Mtr mtr, PageRef root, int field, long amount) {
    mtr.putLong(root, field, root.getLong(field) + amount);
  }

  private static Map<Integer, List<ManifestPage.Stored>> recordsOf(
      Set<Long> ids, List<Page> pages) {
    Map<Integer, List<ManifestPage.Stored>> found = new HashMap<>();
    for (Page page : pages) {
      List<ManifestPage.Stored> records = page.recordsOf(ids);
      if (!records.isEmpty()) {
        found.put(page.pageNo, records);
      }
    }
    return found;
  }

  /** Assigns each new record to the first page with room, and extends the chain if none has. */
  private Map<Integer, List<byte[]>> place(List<ManifestEntry> entries, List<Page> pages) {
    SequencedMap<Integer, Integer> room = new LinkedHashMap<>();
    pages.forEach(page -> room.put(page.pageNo, page.freeBytes));
    Map<Integer, List<byte[]>> placed = new HashMap<>();
    for (ManifestEntry entry : entries) {
      for (byte[] record : ManifestPage.encode(entry)) {
        int pageNo =
            room.keySet().stream()
                .filter(candidate -> room.get(candidate) >= record.length)
                .findFirst()
                .orElseGet(() -> extend(room.lastEntry().getKey()));
        room.put(
            pageNo,
            room.getOrDefault(pageNo, PageLayout.PAGE_BYTES - ManifestPage.RECORDS)
                - record.length);
        placed.computeIfAbsent(pageNo, _ -> new ArrayList<>()).add(record);
      }
    }
    return placed;
  }

  private int extend(int lastPageNo) {
    int[] added = new int[1];
    write(
        Set.of(lastPageNo),
        (mtr, fixed) -> {
          added[0] =
              PageId.pageNo(ManifestPage.create(mtr, tree.spaceId(), tree.indexId()).pageId());
          mtr.putInt(fixed.get(lastPageNo), PageLayout.NEXT, added[0]);
        });
    return added[0];
  }

  /** Removes a retired entry, whose pages the caller frees next. */
  public void remove(ManifestEntry entry) {
    Map<Integer, List<ManifestPage.Stored>> parts =
        recordsOf(Set.of(entry.id()), current().pages());
    long memtable = entry.state().isMemtable() ? Memtable.treeId(tree.indexId(), entry.id()) : 0;
    write(
        parts.keySet(),
        (mtr, fixed) -> {
          parts.forEach((pageNo, records) ->
              records
                  .reversed()
                  .forEach(record -> ManifestPage.remove(mtr, fixed.get(pageNo), record)));
          mtr.logical(LogicalType.LSM_SHAPE, LogicalPayload.of(tree.indexId(), memtable));
        });
  }

  /** Latches all the pages first, so that a failed read leaves none of them changed. */
  private long write(Set<Integer> pageNos, BiConsumer<Mtr, Map<Integer, PageRef>> edit) {
    Mtr mtr = tree.mtrs().begin();
    StampedLock latch = tree.latches().of(tree.indexId());
    long stamp = latch.writeLock();
    try {
      Map<Integer, PageRef> fixed = new HashMap<>();
      pageNos.forEach(pageNo -> fixed.put(pageNo, fix(mtr, pageNo, Latch.EXCLUSIVE)));
      edit.accept(mtr, fixed);
      mtr.structureChange(tree.indexId());
      return mtr.commit();
    } finally {
      mtr.close();
      latch.unlockWrite(stamp);
    }
  }
}
