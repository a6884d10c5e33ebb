package io.polarj.engine.instance;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.ImageMtr;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageOps;
import io.polarj.engine.page.PageType;
import io.polarj.engine.redo.RedoGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The pages of the dictionary and of the LSM manifests in a copy of a database, kept current with
 * its redo. They are loaded when they are first read or changed, and held on the heap: about 100
 * bytes for each extent of an LSM tree. Rows are never held. One thread.
 */
final class MetadataPages implements MtrSource {
  private record Change(long pageId, int offset, int length) {}

  private final ColdReferences.Source source;
  private final Map<Long, MemorySegment> pages = new HashMap<>();
  private final Set<Long> loadedRuns = new HashSet<>();

  MetadataPages(ColdReferences.Source source) {
    this.source = source;
  }

  /** Its reads throw {@code UncheckedIOException} if the source fails. */
  @Override
  public Mtr begin() {
    return new ImageMtr(this::page);
  }

  /** It writes no redo. */
  @Override
  public void awaitSpaceToContinue() {}

  private MemorySegment page(long pageId) {
    load(pageId);
    MemorySegment page = pages.get(pageId);
    if (page == null) {
      throw new EngineException.Corruption(
          "page "
              + PageId.toString(pageId)
              + " is not part of the dictionary or of an LSM manifest");
    }
    return page;
  }

  /** Applies the next group, and passes its logical records on. */
  void apply(RedoGroup group, BiConsumer<LogicalType, byte[]> records) {
    var sections =
        new RedoGroup.Visitor() {
          final List<Change> changes = new ArrayList<>();

          // A manifest changes only with an LSM_SHAPE record, or when it gains a page.
          boolean changesManifest;

          @Override
          public void page(long pageId, byte[] bytes, int offset, int length) {
            changes.add(new Change(pageId, offset, length));
            changesManifest |= PageOps.initializes(PageType.LSM_MANIFEST, bytes, offset, length);
          }

          @Override
          public void logical(int code, byte[] payload) {
            LogicalType type = LogicalType.of(code, group.startLsn());
            changesManifest |= type == LogicalType.LSM_SHAPE;
            if (type == LogicalType.FILE_DROP) {
              int spaceId = LogicalPayload.spaceId(payload);
              pages.keySet().removeIf(pageId -> PageId.space(pageId) == spaceId);
            }
            records.accept(type, payload);
          }

          @Override
          public void structureChange(long indexId) {}
        };
    group.visit(sections);
    for (Change change : sections.changes) {
      if (sections.changesManifest
          || inDictionary(change.pageId)
          || pages.containsKey(change.pageId)) {
        apply(group, change);
      }
    }
  }

  private void apply(RedoGroup group, Change change) {
    if (PageOps.beginsWithInit(group.bytes(), change.offset, change.length)) {
      pages.put(change.pageId, blankPage());
    }
    load(change.pageId);
    MemorySegment page = pages.get(change.pageId);
    if (page != null && PageBytes.lsn(page) < group.endLsn()) {
      PageOps.apply(page, group.bytes(), change.offset, change.length, group.endLsn());
      if (!isMetadata(change.pageId, page)) {
        pages.remove(change.pageId);
      }
    }
  }

  private void load(long pageId) {
    long first =
        pageId - Integer.remainderUnsigned(PageId.pageNo(pageId), ColdReferences.RUN_PAGES);
    if (pages.containsKey(pageId) || !loadedRuns.add(first)) {
      return;
    }
    try {
      MemorySegment run = MemorySegment.ofArray(source.read(first));
      for (long i = 0; i < run.byteSize() / PageLayout.PAGE_BYTES; i++) {
        MemorySegment page = run.asSlice(i * PageLayout.PAGE_BYTES, PageLayout.PAGE_BYTES);
        if (isMetadata(first + i, page)) {
          pages.putIfAbsent(first + i, blankPage().copyFrom(page));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The dictionary shares its file with the change buffer, which can be large. */
  private static boolean isMetadata(long pageId, MemorySegment page) {
    return switch (PageType.of(page.get(PageBytes.SHORT, PageLayout.TYPE))) {
      case LSM_MANIFEST -> true;
      case BTREE_LEAF, BTREE_INNER ->
          inDictionary(pageId)
              && page.get(PageBytes.LONG, PageLayout.TYPE_HEADER) == Dictionary.INDEX_ID;
      case SPACE_HEADER, OVERFLOW -> inDictionary(pageId);
      case null, default -> false;
    };
  }

  private static boolean inDictionary(long pageId) {
    return PageId.space(pageId) == Tablespaces.DICTIONARY;
  }

  private static MemorySegment blankPage() {
    return MemorySegment.ofArray(new byte[PageLayout.PAGE_BYTES]);
  }
}
