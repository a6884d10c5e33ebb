package io.polarj.engine.logservice;

import io.polarj.platform.disk.NoSpaceException;
import org.jspecify.annotations.NullMarked;

/** Admits growth up to a limit, and has none at first. */
@NullMarked
public final class CountingQuota implements PageQuota {
  long limitBytes = Long.MAX_VALUE;
  long usedBytes;

  @Override
  public void claim(long bytes) throws NoSpaceException {
    if (usedBytes + bytes > limitBytes) {
      throw new NoSpaceException("the quota is used up");
    }
    usedBytes += bytes;
  }

  @Override
  public void release(long bytes) {
    usedBytes -= bytes;
  }
}
