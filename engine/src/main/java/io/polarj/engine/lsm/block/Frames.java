package io.polarj.engine.lsm.block;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.polarj.engine.api.LongReads;
import io.polarj.engine.btree.BTree;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Compresses bytes into zstd frames with checksums. Thread-safe. */
final class Frames {
  // Creating a native context costs as much as using it, so they are kept for the process.
  private static final Queue<ZstdCompressCtx> COMPRESSORS = new ConcurrentLinkedQueue<>();
  private static final Queue<ZstdDecompressCtx> DECOMPRESSORS = new ConcurrentLinkedQueue<>();

  private static final int MAX_CONTENT_BYTES = BTree.MAX_VALUE_BYTES + Block.MAX_BYTES;

  private Frames() {}

  static byte[] compress(byte[] content, int level) {
    ZstdCompressCtx context =
        Objects.requireNonNullElseGet(
            COMPRESSORS.poll(), () -> new ZstdCompressCtx().setChecksum(true));
    try {
      return context.setLevel(level).compress(content);
    } finally {
      COMPRESSORS.add(context);
    }
  }

  /** Throws {@code IllegalArgumentException} if the frame is damaged. */
  static byte[] decompress(byte[] frame) {
    long size = Zstd.getFrameContentSize(frame);
    if (size <= 0 || size > MAX_CONTENT_BYTES) {
      throw new IllegalArgumentException("it is not a zstd frame of a block");
    }
    byte[] content = LongReads.allocate((int) size);
    ZstdDecompressCtx context =
        Objects.requireNonNullElseGet(DECOMPRESSORS.poll(), ZstdDecompressCtx::new);
    try {
      context.decompress(content, frame); // It checks the size that the frame states.
      return content;
    } catch (ZstdException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    } finally {
      DECOMPRESSORS.add(context);
    }
  }
}
