package io.polarj.engine.mtr;

import io.polarj.engine.buffer.Frame;
import io.polarj.engine.page.PageType;
import java.lang.foreign.MemorySegment;
import java.util.function.LongFunction;

/** A read-only mini-transaction over page images that one thread holds outside a buffer pool. */
public record ImageMtr(LongFunction<MemorySegment> images) implements Mtr {
  @Override
  public PageRef fix(long pageId, Latch latch) {
    return FixedPage.borrowed(new Frame(images.apply(pageId)), pageId, latch);
  }

  @Override
  public void release(PageRef page) {}

  @Override
  public long commit() {
    return 0;
  }

  @Override
  public void close() {}

  @Override
  public PageRef allocate(int spaceId, PageType type) {
    throw readOnly();
  }

  @Override
  public void free(PageRef page) {
    throw readOnly();
  }

  @Override
  public void detach(long pageId) {
    throw readOnly();
  }

  @Override
  public void detachChain(long firstPageId) {
    throw readOnly();
  }

  @Override
  public void attach(long pageId) {
    throw readOnly();
  }

  @Override
  public void putByte(PageRef page, int offset, int value) {
    throw readOnly();
  }

  @Override
  public void putShort(PageRef page, int offset, int value) {
    throw readOnly();
  }

  @Override
  public void putInt(PageRef page, int offset, int value) {
    throw readOnly();
  }

  @Override
  public void putLong(PageRef page, int offset, long value) {
    throw readOnly();
  }

  @Override
  public void putBytes(PageRef page, int offset, byte[] source, int sourceOffset, int length) {
    throw readOnly();
  }

  @Override
  public void move(PageRef page, int targetOffset, int sourceOffset, int length) {
    throw readOnly();
  }

  @Override
  public void fill(PageRef page, int offset, int length, int value) {
    throw readOnly();
  }

  @Override
  public void setType(PageRef page, PageType type) {
    throw readOnly();
  }

  @Override
  public void stampLsn(PageRef page, int offset) {
    throw readOnly();
  }

  @Override
  public void structureChange(long indexId) {
    throw readOnly();
  }

  @Override
  public void logical(LogicalType type, byte[] payload) {
    throw readOnly();
  }

  private static IllegalStateException readOnly() {
    return new IllegalStateException("a read-only mini-transaction cannot change pages");
  }
}
