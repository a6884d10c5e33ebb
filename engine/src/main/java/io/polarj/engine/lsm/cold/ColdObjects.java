package io.polarj.engine.lsm.cold;

import io.polarj.engine.api.PageReadTime;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lsm.block.BlockSource;
import io.polarj.platform.Hashes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * The blocks of cold extents. Each extent is one object, named by the SHA-256 of its content. An
 * object never changes, so replicas, standbys, backups and branches can share it. It is fetched
 * whole, verified, and kept in a {@link DiskCache}. The engine deletes none: see {@link ColdUse}.
 * Thread-safe.
 */
public final class ColdObjects implements AutoCloseable {
  /** The names of all objects begin with this. */
  public static final String PREFIX = "extents/";

  private static final int SALT_BYTES = 16;

  private final SecureRandom salts = new SecureRandom();
  private final ColdStore store;
  private final DiskCache cache;
  private final ColdRequests requests;
  private final LongAdder reads = new LongAdder();
  private final LongAdder writes = new LongAdder();
  private final LongAdder errors = new LongAdder();

  public ColdObjects(ColdSettings settings, Path cacheDirectory) {
    store = settings.store().get();
    cache = new DiskCache(cacheDirectory, settings.cacheBytes());
    requests = new ColdRequests(settings.timeout());
  }

  /** Throws {@code ColdStoreFailure} unless the store can be used. */
  public void prepare() {
    try {
      requests.run(store::prepare);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /**
   * Stores the blocks as a new object and returns its digest. A random suffix makes the name
   * unique, so an object that has become unused stays so. {@code naming} gets the name before the
   * upload.
   */
  public byte[] put(byte[] blocks, Consumer<String> naming) {
    byte[] salt = new byte[SALT_BYTES];
    salts.nextBytes(salt);
    byte[] content = ByteBuffer.allocate(blocks.length + SALT_BYTES).put(blocks).put(salt).array();
    byte[] digest = digest(content);
    naming.accept(name(digest));
    try {
      requests.run(() -> store.put(name(digest), content));
    } catch (IOException e) {
      throw failure(e);
    }
    writes.increment();
    return digest;
  }

  /** The blocks in the object with that digest. */
  public BlockSource blocks(byte[] digest) {
    String name = name(digest);
    return new BlockSource() {
      @Override
      public byte[] read(int offset, int length) {
        long start = System.nanoTime();
        try {
          byte[] cached = cache.read(name, offset, length);
          return cached != null ? cached : Arrays.copyOfRange(fetch(name), offset, offset + length);
        } finally {
          PageReadTime.waitedSince(start);
        }
      }

      @Override
      public boolean isLocal() {
        return cache.contains(name);
      }
    };
  }

  /** Reads the object from the store even if it is cached, and verifies it. */
  public void verify(byte[] digest) {
    fetch(name(digest));
  }

  /** Threads that miss the same object share one request. */
  private byte[] fetch(String name) {
    try {
      return requests.share(name, () -> download(name));
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private byte[] download(String name) throws IOException {
    byte[] content = store.get(name);
    reads.increment();
    if (!isIntact(name, content)) {
      throw new IOException(
          "the object " + name + " is damaged; restore it from a copy of the store");
    }
    cache.put(name, content);
    return content;
  }

  /** See {@link ColdRequests#stalled}. */
  public boolean stalled() {
    return requests.stalled();
  }

  private EngineException failure(IOException cause) {
    errors.increment();
    return new EngineException.ColdStoreFailure(cause);
  }

  /** Whether the content has the digest in the name. */
  public static boolean isIntact(String name, byte[] content) {
    return name(digest(content)).equals(name);
  }

  public static String name(byte[] digest) {
    String hex = HexFormat.of().formatHex(digest);
    return PREFIX + hex.substring(0, 2) + "/" + hex;
  }

  private static byte[] digest(byte[] content) {
    return Hashes.sha256().digest(content);
  }

  public Map<String, Long> counters() {
    return Map.of(
        "Xengine_cold_reads", reads.sum(),
        "Xengine_cold_writes", writes.sum(),
        "Xengine_cold_errors", errors.sum(),
        "Xengine_cold_cache_bytes", cache.bytes());
  }

  @Override
  public void close() {
    requests.close();
    cache.close();
    store.close();
  }
}
