package io.polarj.engine.replay;

import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.page.OpBuffer;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageOps;
import io.polarj.engine.redo.RedoGroup;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A range of redo sorted by page, with the files that it creates and drops. */
public final class RedoBatch {
  /** The changes of one page in LSN order, packed as u64 end LSN, u32 length, operations. */
  static final class PageRedo {
    private final OpBuffer changes = new OpBuffer();
    private final boolean initializes;

    private PageRedo(boolean initializes) {
      this.initializes = initializes;
    }

    /** Whether the changes build the page from scratch, so that it need not be read. */
    boolean initializes() {
      return initializes;
    }

    /** Applies the changes that the page lacks; returns whether there were any. */
    boolean applyTo(MemorySegment page) {
      long before = PageBytes.lsn(page);
      ByteBuffer in =
          ByteBuffer.wrap(changes.bytes(), 0, changes.length()).order(ByteOrder.LITTLE_ENDIAN);
      while (in.hasRemaining()) {
        long endLsn = in.getLong();
        int length = in.getInt();
        if (endLsn > before) {
          PageOps.apply(page, changes.bytes(), in.position(), length, endLsn);
        }
        in.position(in.position() + length);
      }
      return PageBytes.lsn(page) != before;
    }
  }

  final Map<Long, PageRedo> pages = new HashMap<>();
  final Set<Integer> created = new HashSet<>();
  final Set<Integer> dropped = new HashSet<>();

  public Set<Integer> droppedSpaces() {
    return Collections.unmodifiableSet(dropped);
  }

  /** The tablespaces that this batch changes, but neither creates nor drops. */
  Set<Integer> requiredSpaces() {
    Set<Integer> spaces = new HashSet<>();
    pages.keySet().forEach(pageId -> spaces.add(PageId.space(pageId)));
    spaces.removeAll(created);
    spaces.removeAll(dropped);
    return spaces;
  }

  /** Adds the next group. Throws {@code Corruption} for an unknown record. */
  public void add(RedoGroup group) {
    group.visit(
        new RedoGroup.Visitor() {
          @Override
          public void page(long pageId, byte[] bytes, int offset, int length) {
            if (PageOps.beginsWithInit(bytes, offset, length)) {
              pages.put(pageId, new PageRedo(true));
            }
            pages
                .computeIfAbsent(pageId, _ -> new PageRedo(false))
                .changes
                .put8(group.endLsn())
                .put4(length)
                .put(bytes, offset, length);
          }

          @Override
          public void logical(int code, byte[] payload) {
            LogicalType type = LogicalType.of(code, group.startLsn());
            if (type == LogicalType.FILE_CREATE) {
              created.add(LogicalPayload.spaceId(payload));
            } else if (type == LogicalType.FILE_DROP) {
              dropped.add(LogicalPayload.spaceId(payload));
            }
          }

          @Override
          public void structureChange(long indexId) {
            // Readers apply redo to their own copies of the pages and latch their own trees.
          }
        });
  }
}
