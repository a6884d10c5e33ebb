package io.polarj.engine.check;

import static io.polarj.engine.page.PageLayout.PAGE_BYTES;

import io.polarj.engine.buffer.PageSource;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageSet;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * Verifies the checksums of a tablespace's pages as stored, bypassing the pool. Not thread-safe.
 */
final class StoredPageCheck {
  private static final int PAGES_PER_READ = 64;
  private static final int ATTEMPTS = 5;
  private static final int MAX_FINDINGS = 100;
  private static final MemorySegment NEVER_WRITTEN = MemorySegment.ofArray(new byte[PAGE_BYTES]);

  private final PageSource source;
  private final int spaceId;
  private final PageSet verified = new PageSet();

  StoredPageCheck(PageSource source, int spaceId) {
    this.source = source;
    this.spaceId = spaceId;
  }

  /** Returns the findings in the wanted pages, except those that an earlier call has read. */
  List<String> run(LongPredicate wanted, LongConsumer bytesRead) {
    List<String> findings = new ArrayList<>();
    try (Arena arena = Arena.ofConfined()) {
      long pages = source.tablespaces().of(spaceId).file().size() / PAGE_BYTES;
      MemorySegment buffer = arena.allocate(Math.min(pages, PAGES_PER_READ) * PAGE_BYTES, 4096);
      long end = PageId.of(spaceId, 0) + pages;
      for (long first = PageId.of(spaceId, 0); first < end && findings.size() < MAX_FINDINGS; ) {
        long limit = Math.min(PAGES_PER_READ, end - first);
        long count = 0;
        while (count < limit && wanted.test(first + count) && verified.add(first + count)) {
          count++;
        }
        if (count > 0) {
          verify(first, buffer.asSlice(0, count * PAGE_BYTES), findings);
          bytesRead.accept(count * PAGE_BYTES);
        }
        first += Math.max(1, count);
      }
    } catch (IOException | EngineException e) {
      findings.add(Tablespaces.path(spaceId) + " cannot be read: " + e.getMessage());
    }
    return findings;
  }

  private void verify(long first, MemorySegment buffer, List<String> findings) throws IOException {
    int count = read(first, buffer);
    for (long i = 0; i < count; i++) {
      long pageId = first + i;
      MemorySegment page = buffer.asSlice(i * PAGE_BYTES, PAGE_BYTES);
      String defect = defect(page, pageId);
      // A read that overlaps a flush of the page can be torn.
      for (int attempt = 1; defect != null && attempt < ATTEMPTS; attempt++) {
        defect = read(pageId, page) == 0 ? null : defect(page, pageId);
      }
      if (defect != null) {
        findings.add(name(pageId) + ": " + defect);
      }
    }
  }

  /** Returns fewer pages if the file has been truncated meanwhile. */
  private int read(long first, MemorySegment target) throws IOException {
    return source.read(first, 0, Long.MAX_VALUE, target);
  }

  private static String defect(MemorySegment page, long pageId) {
    if (page.mismatch(NEVER_WRITTEN) < 0 || PageBytes.defect(page, pageId) == null) {
      return null;
    }
    return page.get(PageBytes.INT, PageLayout.CRC) == PageBytes.checksum(page)
        ? "wrong page id"
        : "wrong checksum";
  }

  static String name(long pageId) {
    return Tablespaces.path(PageId.space(pageId))
        + " page "
        + Integer.toUnsignedString(PageId.pageNo(pageId));
  }
}
