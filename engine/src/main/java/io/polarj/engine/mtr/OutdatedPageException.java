package io.polarj.engine.mtr;

import org.jspecify.annotations.NullMarked;

/**
 * On a replica, redo has changed a page that a mini-transaction holds, and the next page is newer
 * than that change. The two may not fit together, so the read must begin again (R4).
 */
@NullMarked
public final class OutdatedPageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  OutdatedPageException() {
    super("a page has changed while it was read", null, false, false);
  }
}
