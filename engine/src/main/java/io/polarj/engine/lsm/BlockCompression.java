package io.polarj.engine.lsm;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.polarj.engine.btree.BTree;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Stores a block as one zstd frame, with its size and a checksum. Thread-safe. */
final class BlockCompression {
  private static final int LEVEL = 3;
  private static final int MAX_BLOCK_BYTES = BTree.MAX_VALUE_BYTES + Block.MAX_BYTES;

  // Creating a native context costs as much as using it, so they are kept for the process.
  private static final Queue<ZstdCompressCtx> COMPRESSORS = new ConcurrentLinkedQueue<>();
  private static final Queue<ZstdDecompressCtx> DECOMPRESSORS = new ConcurrentLinkedQueue<>();

  private BlockCompression() {}

  static byte[] compress(byte[] block) {
    ZstdCompressCtx context =
        Objects.requireNonNullElseGet(
            COMPRESSORS.poll(), () -> new ZstdCompressCtx().setLevel(LEVEL).setChecksum(true));
    try {
      return context.compress(block);
    } finally {
      COMPRESSORS.add(context);
    }
  }

  /** Throws {@code IllegalArgumentException} if the frame is damaged. */
  static byte[] decompress(byte[] frame) {
    long size = Zstd.getFrameContentSize(frame);
    if (size <= 0 || size > MAX_BLOCK_BYTES) {
      throw new IllegalArgumentException("it is not a zstd frame of a block");
    }
    ZstdDecompressCtx context =
        Objects.requireNonNullElseGet(DECOMPRESSORS.poll(), ZstdDecompressCtx::new);
    try {
      return context.decompress(frame, (int) size);
    } catch (ZstdException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    } finally {
      DECOMPRESSORS.add(context);
    }
  }
}
