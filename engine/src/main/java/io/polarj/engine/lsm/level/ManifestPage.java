package io.polarj.engine.lsm.level;

import io.polarj.engine.codec.Varint;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The format of a page in a manifest's chain. An entry with many pages takes several records.
 *
 * <pre>
 * 32  u64 index id        40  u16 end of the records
 * 64  in the root: u64 next id, u64 bytes flushed, u64 bytes compacted, u64 extents reused
 * 96  records: {u16 bytes, u8 state, u64 id, u8 part, varint runs of pages,
 *     each {u32 first page, varint pages}, in part 0 the description}
 * </pre>
 */
public final class ManifestPage {
  static final int INDEX_ID = PageLayout.TYPE_HEADER;
  static final int END = PageLayout.TYPE_HEADER + 8;
  static final int NEXT_ID = PageLayout.BODY;
  static final int FLUSHED_BYTES = PageLayout.BODY + 8;
  static final int COMPACTED_BYTES = PageLayout.BODY + 16;
  static final int REUSED_EXTENTS = PageLayout.BODY + 24;
  static final int RECORDS = PageLayout.BODY + 32;
  static final int STATE_IN_RECORD = 2;

  private static final int RECORD_HEADER_BYTES = 12;
  private static final int PAGES_PER_RECORD = 512;
  private static final ManifestEntry.State[] STATES = ManifestEntry.State.values();

  /** A part of an entry, and its place in the page. {@code body} follows the record's header. */
  record Stored(
      long pageId, int offset, ManifestEntry.State state, long id, int part, byte[] body) {
    int bytes() {
      return RECORD_HEADER_BYTES + body.length;
    }

    /** Throws {@code Corruption}. */
    ManifestEntry entry() {
      try {
        return decode(this);
      } catch (BufferUnderflowException e) {
        throw malformed(pageId, e);
      }
    }
  }

  private ManifestPage() {}

  /** The pages that have references of their own: the next page, and the memtables' roots. */
  public static int[] references(PageRef page) {
    return IntStream.concat(IntStream.of(page.getInt(PageLayout.NEXT)), pagesOf(page, true))
        .toArray();
  }

  /** The pages of the extents, which refer to no others. */
  public static int[] extentPages(PageRef page) {
    return pagesOf(page, false).toArray();
  }

  private static IntStream pagesOf(PageRef page, boolean memtables) {
    return records(page).stream()
        .filter(record -> record.state.isMemtable() == memtables)
        .map(Stored::entry)
        .flatMapToInt(entry -> Arrays.stream(entry.pageNos()));
  }

  static PageRef create(Mtr mtr, int spaceId, long indexId) {
    PageRef page = mtr.allocate(spaceId, PageType.LSM_MANIFEST);
    mtr.putInt(page, PageLayout.NEXT, PageLayout.NO_PAGE);
    mtr.putLong(page, INDEX_ID, indexId);
    mtr.putShort(page, END, RECORDS);
    return page;
  }

  static int freeBytes(PageRef page) {
    return PageLayout.PAGE_BYTES - page.getShort(END);
  }

  static void append(Mtr mtr, PageRef page, byte[] record) {
    int end = page.getShort(END);
    mtr.putBytes(page, end, record, 0, record.length);
    mtr.putShort(page, END, end + record.length);
  }

  static void remove(Mtr mtr, PageRef page, Stored record) {
    int end = page.getShort(END);
    int next = record.offset + record.bytes();
    if (next < end) {
      mtr.move(page, record.offset, next, end - next);
    }
    mtr.putShort(page, END, end - record.bytes());
  }

  static List<byte[]> encode(ManifestEntry entry) {
    List<byte[]> records = new ArrayList<>();
    int[] pages = entry.pageNos();
    for (int from = 0; from < pages.length; from += PAGES_PER_RECORD) {
      byte[] description = from == 0 ? entry.description() : new byte[0];
      ByteBuffer out = ByteBuffer.allocate(PageLayout.PAGE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      out.putShort((short) 0)
          .put((byte) entry.state().ordinal())
          .putLong(entry.id())
          .put((byte) records.size());
      writeRuns(
          out, Arrays.copyOfRange(pages, from, Math.min(pages.length, from + PAGES_PER_RECORD)));
      out.put(description).putShort(0, (short) out.position());
      records.add(Arrays.copyOf(out.array(), out.position()));
    }
    return records;
  }

  private static void writeRuns(ByteBuffer out, int[] pages) {
    int[] starts =
        IntStream.range(0, pages.length)
            .filter(i -> i == 0 || pages[i] != pages[i - 1] + 1)
            .toArray();
    Varint.put(out, starts.length);
    for (int run = 0; run < starts.length; run++) {
      out.putInt(pages[starts[run]]);
      Varint.put(out, (run + 1 < starts.length ? starts[run + 1] : pages.length) - starts[run]);
    }
  }

  /** Throws {@code Corruption}. */
  static List<Stored> records(PageRef page) {
    ByteBuffer in = page.memory().asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    List<Stored> records = new ArrayList<>();
    try {
      for (int offset = RECORDS; offset < page.getShort(END); offset += records.getLast().bytes()) {
        byte[] body = new byte[Math.max(0, page.getShort(offset) - RECORD_HEADER_BYTES)];
        in.get(offset + RECORD_HEADER_BYTES, body).position(offset + STATE_IN_RECORD);
        records.add(
            new Stored(page.pageId(), offset, STATES[in.get()], in.getLong(), in.get(), body));
      }
    } catch (IndexOutOfBoundsException e) {
      throw malformed(page.pageId(), e);
    }
    return records;
  }

  private static EngineException malformed(long pageId, RuntimeException cause) {
    return new EngineException.Corruption(
        "page " + PageId.toString(pageId) + " of an LSM manifest is malformed: " + cause);
  }

  private static ManifestEntry decode(Stored record) {
    ByteBuffer in = ByteBuffer.wrap(record.body).order(ByteOrder.LITTLE_ENDIAN);
    IntStream.Builder pages = IntStream.builder();
    for (int runs = Varint.get(in, PAGES_PER_RECORD); runs > 0; runs--) {
      int first = in.getInt();
      IntStream.range(0, Varint.get(in, PAGES_PER_RECORD)).forEach(i -> pages.add(first + i));
    }
    byte[] description = new byte[in.remaining()];
    in.get(description);
    return new ManifestEntry(record.id, record.state, pages.build().toArray(), description);
  }
}
