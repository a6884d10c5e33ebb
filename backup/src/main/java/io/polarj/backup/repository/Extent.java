package io.polarj.backup.repository;

import io.polarj.engine.instance.ColdReferences;
import io.polarj.engine.page.PageLayout;
import java.io.IOException;
import java.util.Arrays;

/**
 * Up to 1 MiB of consecutive pages. A slightly changed extent is stored as its XOR with a full
 * block of an earlier backup, which compresses well. Deltas never form chains.
 *
 * @param hash see {@link #hashOf}
 * @param base the full block
 * @param delta the block to XOR with it, or null
 */
public record Extent(long firstPageId, String hash, String base, String delta) {
  public static final int PAGES = ColdReferences.RUN_PAGES;

  public static final int BYTES = PAGES * PageLayout.PAGE_BYTES;

  private static final byte[] UNUSED = new byte[BYTES];
  private static final String UNUSED_HASH = Repository.hash(UNUSED);

  /** The name that the pages have as a full block of the repository. */
  public static String hashOf(byte[] pages, Repository repository) throws IOException {
    // Files grow ahead of their use, and comparing is much cheaper than hashing.
    return repository
        .store()
        .concealHash(Arrays.equals(pages, UNUSED) ? UNUSED_HASH : Repository.hash(pages));
  }

  public byte[] read(Repository repository) throws IOException {
    byte[] pages = repository.readBlock(base);
    return delta == null ? pages : xor(repository.readBlock(delta), pages);
  }

  public static int nonZeroBytes(byte[] bytes) {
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
