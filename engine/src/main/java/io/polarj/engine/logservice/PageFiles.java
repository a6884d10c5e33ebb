package io.polarj.engine.logservice;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.space.FileTail;
import io.polarj.logstore.page.PageStore;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * A page server's pages, in one file per tablespace. Calls block. One thread writes, and any thread
 * may read.
 *
 * <p>A local file system can tear a page, so writes are collected and stored twice: first together
 * in a doublewrite file, and then in place. After a start or a full disk, the second step is
 * repeated before the next write. Opening an existing store and reading it need no space.
 *
 * <p>Each checkpoint includes the {@link PageMap}. A start forgets the pages that were first
 * written after it, and the redo creates them again.
 */
final class PageFiles implements AutoCloseable {
  private static final String DIRECTORY = "/pages";
  private static final int DOUBLEWRITE_PAGES = 256;
  private static final int MAX_OPEN_FILES = 256;

  private final FileSystem files;
  private final PageQuota quota;
  private final SealedFile state;
  private final SealedFile doublewrite;
  private final NavigableMap<Long, byte[]> unstored = new ConcurrentSkipListMap<>();
  private final Map<Integer, PolarFile> open = new ConcurrentHashMap<>();

  /** Shared by reads. Exclusive while a page is overwritten or a file is closed. */
  private final ReadWriteLock access = new ReentrantReadWriteLock();

  private volatile PageStore.Checkpoint checkpoint;
  private volatile PageMap map;

  /** Whether the doublewrite file has the unstored pages, which may be torn in place. */
  private boolean doublewritten;

  /** Opens the store, or creates an empty one with the given checkpoint. */
  PageFiles(FileSystem files, PageQuota quota, PageStore.Checkpoint ifNew) throws IOException {
    this.files = files;
    this.quota = quota;
    state = new SealedFile(files, "/checkpoint");
    doublewrite = new SealedFile(files, "/doublewrite");
    if (!files.exists(DIRECTORY)) {
      storeState(ifNew, new PageMap());
      files.mkdir(DIRECTORY);
    }
    MessageReader in =
        state.read().orElseThrow(() -> new IOException("its checkpoint is missing or damaged"));
    checkpoint = new PageStore.Checkpoint(in.getLong(), in.getBoolean());
    map = PageMap.readFrom(in);
    removeUnmappedFiles();
    Optional<MessageReader> last = doublewrite.read();
    while (last.isPresent() && last.get().remaining() > 0) {
      unstored.put(last.get().getLong(), last.get().getBytes());
    }
    unstored.keySet().removeIf(pageId -> !map.isStored(pageId));
    doublewritten = true;
  }

  PageStore.Checkpoint checkpoint() {
    return checkpoint;
  }

  /** See {@link PageStore#read}. The missing part of a stored page is zeros. */
  Optional<byte[]> read(long pageId) throws IOException {
    closeFilesIfTooMany();
    access.readLock().lock();
    try {
      if (!map.isStored(pageId)) {
        return map.isReleased(pageId)
            ? Optional.of(ReleasedPage.image(pageId, map.releasedLsn()))
            : Optional.empty();
      }
      byte[] newest = unstored.get(pageId);
      if (newest != null) {
        return Optional.of(newest.clone());
      }
      byte[] page = new byte[PageLayout.PAGE_BYTES];
      PolarFile file = file(PageId.space(pageId));
      if (file != null) {
        file.read(offset(pageId), MemorySegment.ofArray(page));
      }
      return Optional.of(page);
    } finally {
      access.readLock().unlock();
    }
  }

  void write(long pageId, byte[] page) throws IOException {
    if (doublewritten || unstored.size() >= DOUBLEWRITE_PAGES) {
      flush();
    }
    if (!map.isStored(pageId)) {
      quota.claim(PageLayout.PAGE_BYTES);
    }
    unstored.put(pageId, page);
    map.add(pageId);
  }

  /** See {@link PageStore#list}. */
  List<Long> list(long firstPageId, long lastPageId, int maxCount) {
    return map.list(firstPageId, lastPageId, maxCount);
  }

  /** See {@link PageStore#checkpoint}. It also shrinks the undo file. */
  void checkpoint(PageStore.Checkpoint next, Set<Integer> droppedSpaceIds) throws IOException {
    flush();
    PageMap nextMap = map.without(droppedSpaceIds);
    if (next.seeded()) {
      releaseUnusedUndo(nextMap, next.lsn());
    }
    commit(next, nextMap);
    remove(droppedSpaceIds);
    truncateUndo();
  }

  /** See {@link PageStore#discard}. */
  void discard(Set<Integer> droppedSpaceIds) throws IOException {
    shrinkTo(map.without(droppedSpaceIds));
    unstored.keySet().removeIf(pageId -> droppedSpaceIds.contains(PageId.space(pageId)));
    remove(droppedSpaceIds);
  }

  long pageCount() {
    return map.count();
  }

  long lastPageId() {
    return map.lastPageId();
  }

  /** No reader asks for a version before the checkpoint; see {@link FileTail}. */
  private void releaseUnusedUndo(PageMap nextMap, long checkpointLsn) throws IOException {
    long headerId = PageId.of(Tablespaces.UNDO, 0);
    Optional<FileTail> tail =
        read(headerId)
            .filter(header -> RedoPageFormat.INSTANCE.isValid(header, headerId))
            .map(header -> FileTail.of(MemorySegment.ofArray(header)));
    long fileBytes = nextMap.filePages(Tablespaces.UNDO) * PageLayout.PAGE_BYTES;
    if (tail.isPresent()
        && tail.get().loweredLsn() <= checkpointLsn
        && tail.get().isExcessive(fileBytes)) {
      nextMap.releaseUndo(tail.get().highWater(), tail.get().loweredLsn());
    }
  }

  private void truncateUndo() throws IOException {
    String path = path(Tablespaces.UNDO);
    long bytes = map.filePages(Tablespaces.UNDO) * PageLayout.PAGE_BYTES;
    if (files.exists(path) && files.stat(path).size() > bytes) {
      try (PolarFile file = files.open(path, Set.of(OpenMode.WRITE))) {
        file.truncate(bytes);
      }
    }
  }

  private void commit(PageStore.Checkpoint next, PageMap nextMap) throws IOException {
    storeState(next, nextMap);
    shrinkTo(nextMap);
    checkpoint = next;
  }

  private void shrinkTo(PageMap nextMap) throws IOException {
    quota.release((map.count() - nextMap.count()) * PageLayout.PAGE_BYTES);
    exclusively(() -> map = nextMap);
  }

  private void storeState(PageStore.Checkpoint next, PageMap nextMap) throws IOException {
    MessageWriter out = new MessageWriter().putLong(next.lsn()).putBoolean(next.seeded());
    nextMap.writeTo(out);
    state.replace(out);
  }

  private void flush() throws IOException {
    if (!doublewritten && !unstored.isEmpty()) {
      MessageWriter out = new MessageWriter();
      unstored.forEach((pageId, page) -> out.putLong(pageId).putBytes(page));
      doublewrite.overwrite(out);
      doublewritten = true;
    }
    storeInPlace();
    doublewritten = false;
  }

  private void storeInPlace() throws IOException {
    while (!unstored.isEmpty()) {
      int spaceId = PageId.space(unstored.firstKey());
      Map<Long, byte[]> pages = unstored.headMap(PageId.of(spaceId + 1, 0));
      if (!files.exists(path(spaceId))) {
        exclusively(() -> closeFile(spaceId)); // A removed file would supply outdated pages.
      }
      try (PolarFile file = files.open(path(spaceId), Set.of(OpenMode.WRITE, OpenMode.CREATE))) {
        for (Map.Entry<Long, byte[]> page : pages.entrySet()) {
          exclusively(
              () -> file.write(offset(page.getKey()), MemorySegment.ofArray(page.getValue())));
        }
        file.sync();
      }
      pages.clear();
    }
  }

  private void removeUnmappedFiles() throws IOException {
    remove(
        files.readdir(DIRECTORY).stream()
            .map(file -> Integer.valueOf(file.name()))
            .filter(spaceId -> map.filePages(spaceId) == 0)
            .toList());
  }

  private void remove(Collection<Integer> spaceIds) throws IOException {
    for (int spaceId : spaceIds) {
      exclusively(() -> closeFile(spaceId));
      if (files.exists(path(spaceId))) {
        files.unlink(path(spaceId));
      }
    }
  }

  /** Returns null if the file has been lost. */
  private PolarFile file(int spaceId) throws IOException {
    synchronized (open) {
      if (!open.containsKey(spaceId) && files.exists(path(spaceId))) {
        open.put(spaceId, files.open(path(spaceId), Set.of(OpenMode.READ)));
      }
      return open.get(spaceId);
    }
  }

  private void closeFilesIfTooMany() throws IOException {
    if (open.size() > MAX_OPEN_FILES) {
      close();
    }
  }

  private void closeFile(int spaceId) throws IOException {
    PolarFile file = open.remove(spaceId);
    if (file != null) {
      file.close();
    }
  }

  interface Step {
    void run() throws IOException;
  }

  private void exclusively(Step step) throws IOException {
    access.writeLock().lock();
    try {
      step.run();
    } finally {
      access.writeLock().unlock();
    }
  }

  private static String path(int spaceId) {
    return DIRECTORY + "/" + spaceId;
  }

  private static long offset(long pageId) {
    return Integer.toUnsignedLong(PageId.pageNo(pageId)) * PageLayout.PAGE_BYTES;
  }

  /** Closes the open files. The writes since the last checkpoint may be lost. */
  @Override
  public void close() throws IOException {
    exclusively(() -> {
      for (int spaceId : List.copyOf(open.keySet())) {
        closeFile(spaceId);
      }
    });
  }
}
