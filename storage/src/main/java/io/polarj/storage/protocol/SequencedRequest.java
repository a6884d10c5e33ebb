package io.polarj.storage.protocol;

import org.jspecify.annotations.NullMarked;

/** A write or a discard. Its {@link WriteReply} repeats these fields. */
@NullMarked
public interface SequencedRequest {
  ChunkId chunk();

  long clientId();

  long sequence();
}
