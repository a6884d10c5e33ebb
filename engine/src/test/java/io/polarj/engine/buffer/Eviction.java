package io.polarj.engine.buffer;

import java.util.ArrayList;
import java.util.List;

/** Empties a buffer pool through its ordinary eviction. */
public final class Eviction {
  private Eviction() {}

  /** Evicts every page that is not fixed and is clean or can be written at once. */
  public static void evictAll(BufferPool pool) {
    List<Frame> taken = new ArrayList<>();
    try {
      for (Frame frame; (frame = pool.tryObtainFrame()) != null; ) {
        taken.add(frame);
      }
    } finally {
      taken.forEach(pool::returnFrame);
    }
  }
}
