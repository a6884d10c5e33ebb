package io.polarj.backup.repository;

import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A set of block hashes that takes 8 bytes for each. It compares their first 80 bits: two bytes
 * select a sorted array, which holds the next eight. Among the blocks of 100 TiB, two share those
 * bits with a probability below 1e-8. Thread-safe.
 */
public final class BlockSet {
  private static final long[] EMPTY = {};

  private final long[][] buckets = new long[1 << 16][];

  BlockSet() {
    Arrays.fill(buckets, EMPTY);
  }

  /** The blocks that the repository has. */
  static BlockSet list(Repository repository) throws IOException {
    BlockSet blocks = new BlockSet();
    repository.forEachBlock(Repository.BLOCKS, blocks::add);
    return blocks;
  }

  public synchronized boolean contains(String hash) {
    return Arrays.binarySearch(buckets[bucket(hash)], suffix(hash)) >= 0;
  }

  /** Returns false if the set already has the hash. */
  synchronized boolean add(String hash) {
    long[] old = buckets[bucket(hash)];
    int at = -Arrays.binarySearch(old, suffix(hash)) - 1;
    if (at < 0) {
      return false;
    }
    long[] longer = Arrays.copyOf(old, old.length + 1);
    System.arraycopy(old, at, longer, at + 1, old.length - at);
    longer[at] = suffix(hash);
    buckets[bucket(hash)] = longer;
    return true;
  }

  /** Returns false if the set lacks the hash. */
  synchronized boolean remove(String hash) {
    long[] old = buckets[bucket(hash)];
    int at = Arrays.binarySearch(old, suffix(hash));
    if (at < 0) {
      return false;
    }
    long[] shorter = Arrays.copyOf(old, old.length - 1);
    System.arraycopy(old, at + 1, shorter, at, shorter.length - at);
    buckets[bucket(hash)] = shorter;
    return true;
  }

  public synchronized int size() {
    return Arrays.stream(buckets).mapToInt(bucket -> bucket.length).sum();
  }

  /** The key prefixes under which the blocks are stored: at most 256. */
  public synchronized List<String> directories() {
    return IntStream.range(0, buckets.length)
        .filter(bucket -> buckets[bucket].length > 0)
        .mapToObj(
            bucket -> Repository.BLOCKS + HexFormat.of().toHexDigits((byte) (bucket >> 8)) + "/")
        .distinct()
        .toList();
  }

  private static int bucket(String hash) {
    return HexFormat.fromHexDigits(hash, 0, 4);
  }

  private static long suffix(String hash) {
    return HexFormat.fromHexDigitsToLong(hash, 4, 20);
  }
}
