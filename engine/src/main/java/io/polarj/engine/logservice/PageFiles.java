package io.polarj.engine.logservice;

import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.logstore.page.PageStore;
import io.polarj.logstore.protocol.Wire;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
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
 * in a doublewrite file, and then in place. A start repeats the second step. A page that was never
 * written is zeros.
 */
final class PageFiles implements AutoCloseable {
  private static final String DIRECTORY = "/pages";
  private static final int DOUBLEWRITE_PAGES = 256;
  private static final int MAX_OPEN_FILES = 256;
  private static final byte[] UNWRITTEN = new byte[PageLayout.PAGE_BYTES];

  private final FileSystem files;
  private final SealedFile state;
  private final SealedFile doublewrite;
  private final NavigableMap<Long, byte[]> unstored = new ConcurrentSkipListMap<>();
  private final NavigableMap<Integer, Integer> pageCounts = new ConcurrentSkipListMap<>();
  private final Map<Integer, PolarFile> open = new ConcurrentHashMap<>();

  /** Shared by reads. Exclusive while a page is overwritten or a file is closed. */
  private final ReadWriteLock access = new ReentrantReadWriteLock();

  private volatile PageStore.Checkpoint checkpoint;
  private int collected;

  /** Opens the store, or creates an empty one with the given checkpoint. */
  PageFiles(FileSystem files, PageStore.Checkpoint ifNew) throws IOException {
    this.files = files;
    state = new SealedFile(files, "/checkpoint");
    doublewrite = new SealedFile(files, "/doublewrite");
    if (!files.exists(DIRECTORY)) {
      storeState(ifNew, Set.of());
      files.mkdir(DIRECTORY);
    }
    MessageReader in =
        state.read().orElseThrow(() -> new IOException("its checkpoint is missing or damaged"));
    checkpoint = new PageStore.Checkpoint(in.getLong(), in.getBoolean());
    remove(Wire.getList(in, MessageReader::getInt));
    for (FileStat file : files.readdir(DIRECTORY)) {
      pageCounts.put(Integer.valueOf(file.name()), (int) (file.size() / PageLayout.PAGE_BYTES));
    }
    Optional<MessageReader> last = doublewrite.read();
    while (last.isPresent() && last.get().remaining() > 0) {
      collect(last.get().getLong(), last.get().getBytes());
    }
    storeInPlace();
  }

  PageStore.Checkpoint checkpoint() {
    return checkpoint;
  }

  Optional<byte[]> read(long pageId) throws IOException {
    closeFilesIfTooMany();
    access.readLock().lock();
    try {
      byte[] newest = unstored.get(pageId);
      if (newest != null) {
        return Optional.of(newest.clone());
      }
      if (!pageCounts.containsKey(PageId.space(pageId))) {
        return Optional.empty();
      }
      byte[] page = new byte[PageLayout.PAGE_BYTES];
      file(PageId.space(pageId)).read(offset(pageId), MemorySegment.ofArray(page));
      return Arrays.equals(page, UNWRITTEN) ? Optional.empty() : Optional.of(page);
    } finally {
      access.readLock().unlock();
    }
  }

  void write(long pageId, byte[] page) throws IOException {
    collect(pageId, page);
    if (collected >= DOUBLEWRITE_PAGES) {
      flush();
    }
  }

  private void collect(long pageId, byte[] page) {
    unstored.put(pageId, page);
    pageCounts.merge(PageId.space(pageId), PageId.pageNo(pageId) + 1, Math::max);
    collected++;
  }

  /**
   * The lowest IDs in the range, including unwritten pages that precede a written one of their
   * file.
   */
  List<Long> list(long firstPageId, long lastPageId, int maxCount) {
    List<Long> pageIds = new ArrayList<>();
    for (Map.Entry<Integer, Integer> space :
        pageCounts.tailMap(PageId.space(firstPageId)).entrySet()) {
      long end = PageId.of(space.getKey(), space.getValue());
      for (long id = Math.max(firstPageId, PageId.of(space.getKey(), 0)); id < end; id++) {
        if (id > lastPageId || pageIds.size() == maxCount) {
          return pageIds;
        }
        pageIds.add(id);
      }
    }
    return pageIds;
  }

  /** See {@link PageStore#checkpoint}. */
  void checkpoint(PageStore.Checkpoint next, Set<Integer> droppedSpaceIds) throws IOException {
    flush();
    if (!droppedSpaceIds.isEmpty()) {
      doublewrite.overwrite(new MessageWriter()); // A start must not bring their pages back.
    }
    storeState(next, droppedSpaceIds);
    checkpoint = next;
    remove(droppedSpaceIds);
  }

  void clear() throws IOException {
    checkpoint(checkpoint, Set.copyOf(pageCounts.keySet()));
    checkpoint(checkpoint, Set.of()); // The tablespaces will be copied again.
  }

  private void storeState(PageStore.Checkpoint next, Set<Integer> droppedSpaceIds)
      throws IOException {
    MessageWriter out = new MessageWriter().putLong(next.lsn()).putBoolean(next.seeded());
    Wire.putList(out, List.copyOf(droppedSpaceIds), (id, to) -> to.putInt(id));
    state.replace(out);
  }

  private void flush() throws IOException {
    if (collected > 0) {
      MessageWriter out = new MessageWriter();
      unstored.forEach((pageId, page) -> out.putLong(pageId).putBytes(page));
      doublewrite.overwrite(out);
      storeInPlace();
    }
  }

  private void storeInPlace() throws IOException {
    while (!unstored.isEmpty()) {
      int spaceId = PageId.space(unstored.firstKey());
      Map<Long, byte[]> pages = unstored.headMap(PageId.of(spaceId + 1, 0));
      try (PolarFile file = files.open(path(spaceId), Set.of(OpenMode.WRITE, OpenMode.CREATE))) {
        for (Map.Entry<Long, byte[]> page : pages.entrySet()) {
          exclusively(
              () -> file.write(offset(page.getKey()), MemorySegment.ofArray(page.getValue())));
        }
        file.sync();
      }
      pages.clear();
    }
    collected = 0;
  }

  private void remove(Collection<Integer> spaceIds) throws IOException {
    for (int spaceId : spaceIds) {
      exclusively(() -> {
        pageCounts.remove(spaceId);
        closeFile(spaceId);
      });
      if (files.exists(path(spaceId))) {
        files.unlink(path(spaceId));
      }
    }
  }

  /** Creates the file if the only pages of its tablespace are still unstored. */
  private PolarFile file(int spaceId) throws IOException {
    synchronized (open) {
      PolarFile file = open.get(spaceId);
      if (file == null) {
        file = files.open(path(spaceId), Set.of(OpenMode.READ, OpenMode.WRITE, OpenMode.CREATE));
        open.put(spaceId, file);
      }
      return file;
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
