package io.polarj.engine.logservice;

import io.polarj.platform.disk.NoSpaceException;
import org.jspecify.annotations.NullMarked;

/**
 * Admits a page server's new pages. A refusal acts like a full disk. Overwrites and checkpoints
 * need no admission. Only the store's writing thread calls it.
 */
@NullMarked
public interface PageQuota {
  void claim(long bytes) throws NoSpaceException;

  void release(long bytes);
}
