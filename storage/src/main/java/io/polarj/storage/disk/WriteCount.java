package io.polarj.storage.disk;

import org.jspecify.annotations.NullMarked;

/** Counts the writes to one area of a disk. Confined to one event loop. */
@NullMarked
public final class WriteCount {
  private long requests;
  private long bytes;

  public void add(long moreRequests, long moreBytes) {
    requests += moreRequests;
    bytes += moreBytes;
  }

  public long requests() {
    return requests;
  }

  public long bytes() {
    return bytes;
  }
}
