package io.polarj.logstore.page;

import io.polarj.logstore.protocol.Batch;

/**
 * The engine's knowledge of redo and pages. The methods do no I/O. An exception from {@link #parse}
 * or {@link #apply} means that the redo is malformed, and stops the page server.
 */
public interface PageFormat {
  /** Receives the content of a batch in order. */
  interface Visitor {
    void change(PageChange change);

    /** A tablespace is removed. No reader needs its pages any more, and its ID is not reused. */
    void drop(int spaceId);
  }

  int pageBytes();

  int spaceId(long pageId);

  /** Visits the groups of the batch in order. */
  void parse(Batch batch, Visitor visitor);

  /** Applies the change and sets the page's LSN. */
  void apply(byte[] page, PageChange change);

  long lsn(byte[] page);

  /** Sets the page's checksum. */
  void seal(byte[] page);

  /** Whether the page has the right size, that ID and a valid checksum. */
  boolean isValid(byte[] page, long pageId);
}
