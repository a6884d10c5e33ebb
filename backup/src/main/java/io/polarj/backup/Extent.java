package io.polarj.backup;

import io.polarj.engine.instance.ColdReferences;
import java.io.IOException;
import java.util.stream.Stream;

/**
 * Up to 1 MiB of consecutive pages. A slightly changed extent is stored as its XOR with a full
 * block of an earlier backup, which compresses well. Deltas never form chains.
 *
 * @param hash the SHA-256 of the pages
 * @param base the full block
 * @param delta the block to XOR with it, or null
 */
record Extent(long firstPageId, String hash, String base, String delta) {
  static final int PAGES = ColdReferences.RUN_PAGES;

  Stream<String> blocks() {
    return delta == null ? Stream.of(base) : Stream.of(base, delta);
  }

  byte[] read(Repository repository) throws IOException {
    byte[] pages = repository.readBlock(base);
    return delta == null ? pages : xor(repository.readBlock(delta), pages);
  }

  static int nonZeroBytes(byte[] bytes) {
    int count = 0;
    for (byte value : bytes) {
      count += value == 0 ? 0 : 1;
    }
    return count;
  }

  /** The result has the length of {@code bytes}. */
  static byte[] xor(byte[] bytes, byte[] base) {
    byte[] result = bytes.clone();
    int common = Math.min(bytes.length, base.length);
    for (int i = 0; i < common; i++) {
      result[i] ^= base[i];
    }
    return result;
  }
}
