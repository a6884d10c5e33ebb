package io.polarj.engine.mtr;

import io.polarj.engine.buffer.CachedPageReplay;
import io.polarj.engine.buffer.Frame;
import io.polarj.engine.page.OpBuffer;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageSectors;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/** A page that a {@link PageMtr} holds, and the operations applied to it. */
final class FixedPage implements PageRef {
  final Frame frame;
  final long pageId;
  final Latch latch;
  private final long stamp;

  /** The frame whose bytes the holder sees: {@link #frame}, or a shadow page. */
  private final Frame content;

  private final MemorySegment memory;
  OpBuffer ops;
  int[] stamps;
  int stampCount;
  int changedSectors = PageSectors.HEADER;
  boolean held = true;

  /** On a replica, the page had all changes up to this LSN when it was latched. */
  long currentLsn;

  private CachedPageReplay replay;

  FixedPage(Frame frame, long pageId, Latch latch, long stamp) {
    this(frame, frame, pageId, latch, stamp);
  }

  private FixedPage(Frame frame, Frame content, long pageId, Latch latch, long stamp) {
    this.content = content;
    this.frame = frame;
    this.pageId = pageId;
    this.latch = latch;
    this.stamp = stamp;
    this.memory = content.memory();
  }

  /** A private copy, or a page that another owner keeps fixed and latched. */
  static FixedPage borrowed(Frame frame, long pageId, Latch latch) {
    return new FixedPage(frame, pageId, latch, 0);
  }

  boolean isBorrowed() {
    return stamp == 0;
  }

  /** The same latch, with reads going to the shadow page. */
  FixedPage showing(Frame shadow) {
    return new FixedPage(frame, shadow, pageId, latch, stamp).currentAt(currentLsn, replay);
  }

  FixedPage currentAt(long lsn, CachedPageReplay source) {
    currentLsn = lsn;
    replay = source;
    return this;
  }

  /** On a replica, a latch does not keep redo for the page from becoming visible. */
  boolean mayBeOutdated() {
    return replay != null && replay.mayHaveChanged(pageId, currentLsn);
  }

  MemorySegment writable() {
    return memory;
  }

  boolean changed() {
    return ops != null;
  }

  OpBuffer ops() {
    if (latch != Latch.EXCLUSIVE || !held) {
      throw new IllegalStateException("only an exclusively latched page can be changed");
    }
    if (ops == null) {
      ops = new OpBuffer();
    }
    return ops;
  }

  void unlatch() {
    held = false;
    frame.latch().unlock(stamp);
  }

  @Override
  public long pageId() {
    return pageId;
  }

  @Override
  public MemorySegment memory() {
    return content.readOnlyMemory();
  }

  @Override
  public long lsn() {
    return PageBytes.lsn(memory);
  }

  @Override
  public int getByte(int offset) {
    return memory.get(PageBytes.BYTE, offset) & 0xff;
  }

  @Override
  public int getShort(int offset) {
    return memory.get(PageBytes.SHORT, offset) & 0xffff;
  }

  @Override
  public int getInt(int offset) {
    return memory.get(PageBytes.INT, offset);
  }

  @Override
  public long getLong(int offset) {
    return memory.get(PageBytes.LONG, offset);
  }

  @Override
  public void getBytes(int offset, byte[] target, int targetOffset, int length) {
    MemorySegment.copy(memory, ValueLayout.JAVA_BYTE, offset, target, targetOffset, length);
  }

  @Override
  public Latch latch() {
    return latch;
  }
}
