package io.polarj.engine.space;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.page.PageLayout;
import io.polarj.platform.FormatLevel;

/** The u32 fields that page 0 of the dictionary's tablespace holds for the whole database. */
public enum DatabaseHeader {
  /**
   * 1 from a clean shutdown without leaked pages until the next start, and otherwise 0. A primary
   * that started at format level 0.7 does not set it.
   */
  NO_LEAKS(PageLayout.BODY + 16),
  /** The root page of the change buffer in this tablespace, or 0. */
  CHANGE_BUFFER_ROOT(PageLayout.BODY + 20),
  /** The code of the database's {@link FormatLevel}. */
  FORMAT_LEVEL(PageLayout.BODY + 24),
  /**
   * The lowest id of a tablespace that may have leaks which neither {@link DetachedPages} nor the
   * {@link TraceList} records, or {@link #NO_TABLESPACE}. It is 0 below format level 0.7.
   */
  TRACE_FROM(PageLayout.BODY + 28);

  public static final int NO_TABLESPACE = Integer.MAX_VALUE;

  private final int offset;

  DatabaseHeader(int offset) {
    this.offset = offset;
  }

  /** Throws {@code Corruption} for a level that this release does not know. */
  public static FormatLevel formatLevel(MtrSource mtrs) {
    int code = FORMAT_LEVEL.read(mtrs);
    return FormatLevel.ofCode(code)
        .orElseThrow(() ->
            new EngineException.Corruption(
                "a later release has raised the database's format level to "
                    + code
                    + "; run that release"));
  }

  public int read(MtrSource mtrs) {
    Mtr mtr = mtrs.read();
    try {
      return SpaceAllocator.header(mtr, Tablespaces.DICTIONARY, Latch.SHARED).getInt(offset);
    } finally {
      mtr.commit();
    }
  }

  /** The mini-transaction must allocate no page afterwards: it now holds the header. */
  public void write(Mtr mtr, int value) {
    mtr.putInt(SpaceAllocator.header(mtr, Tablespaces.DICTIONARY, Latch.EXCLUSIVE), offset, value);
  }
}
