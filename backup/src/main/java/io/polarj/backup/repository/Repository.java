package io.polarj.backup.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.luben.zstd.Zstd;
import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.Hashes;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The compressed and checksummed objects of one database in a backup target. An object is a
 * Zstandard frame in an {@link Envelope}. Thread-safe.
 */
public final class Repository {
  public static final String BLOCKS = "blocks/";
  private static final String IDENTITY = ObjectStore.MARKER;
  private static final byte[] MAGIC = {'P', 'J', 'B', 1};

  /**
   * A manifest whose contents have regions, and which may name cold objects. Releases up to 0.3
   * would prune its blocks, and refuse this format.
   */
  private static final byte[] MANIFEST_MAGIC = {'P', 'J', 'B', 2};

  /** A manifest or a timeline's head with readings of the database's clock, from level 0.6. */
  private static final byte[] CLOCK_MAGIC = {'P', 'J', 'B', 4};

  /**
   * Follows the JSON of a manifest whose target had a catalog. Releases up to 0.4 refuse an unknown
   * field, but do not read past the first value.
   */
  private static final String CATALOG_MARK = "\n{\"catalog\":true}";

  private static final Pattern BLOCK_KEY = Pattern.compile(BLOCKS + "(..)/(?=\\1)([0-9a-f]{64})");

  /** No content has a hash that begins like this. */
  private static final String RESERVED_HASH = "0".repeat(63);

  private static final int COMPRESSION_LEVEL = 1;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final ObjectStore store;
  private volatile long responseNanos = System.nanoTime();

  record Identity(UUID database) {}

  public Repository(ObjectStore store) {
    this.store = store;
  }

  /** False until a backup or an archiver has written to the target. */
  public boolean exists() throws IOException {
    return store.get(IDENTITY).isPresent();
  }

  public String location() {
    return store.location();
  }

  public ObjectStore store() {
    return store;
  }

  /** See {@link StoreIdentity#claim}. Refuses a repository that belongs to another database. */
  public void claim(Checkpoint checkpoint, KnownStores known, boolean init) throws IOException {
    Identity own = new Identity(new UUID(checkpoint.clusterIdHigh(), checkpoint.clusterIdLow()));
    new StoreIdentity(store)
        .claim(
            known,
            KnownStore.Role.TARGET,
            init,
            mayCreate -> {
              if (mayCreate && !exists()) {
                writeJson(IDENTITY, own);
              }
              if (!readJson(IDENTITY, Identity.class).equals(own)) {
                throw new IOException(
                    location()
                        + " holds backups of another database; use a separate directory or prefix");
              }
            });
  }

  public void requireExists() throws IOException {
    if (!exists()) {
      throw new IOException(
          "there are no backups in %s: object %s is missing".formatted(location(), IDENTITY));
    }
    readJson(IDENTITY, Identity.class);
  }

  /** The time since a write or a listing last made progress. */
  public long nanosSinceResponse() {
    return System.nanoTime() - responseNanos;
  }

  public void forEachKey(String prefix, Consumer<String> visitor) throws IOException {
    store.forEachKey(
        prefix,
        key -> {
          responseNanos = System.nanoTime();
          visitor.accept(key);
        });
  }

  /** Visits the hashes of the blocks under a prefix, and skips foreign and reserved objects. */
  public void forEachBlock(String prefix, Consumer<String> visitor) throws IOException {
    forEachKey(
        prefix,
        key -> {
          Matcher block = BLOCK_KEY.matcher(key);
          if (block.matches() && !block.group(2).startsWith(RESERVED_HASH)) {
            visitor.accept(block.group(2));
          }
        });
  }

  public static String blockKey(String hash) {
    return BLOCKS + hash.substring(0, 2) + "/" + hash;
  }

  /** One of ten keys among the blocks that hold other objects. */
  public static String reservedKey(int digit) {
    return blockKey(RESERVED_HASH + digit);
  }

  public static String hash(byte[] content) {
    return HexFormat.of().formatHex(Hashes.sha256().digest(content));
  }

  public byte[] readBlock(String hash) throws IOException {
    return read(blockKey(hash));
  }

  /** Returns the stored size. */
  public int write(String key, byte[] content) throws IOException {
    return write(key, MAGIC, content);
  }

  /** The target must already have a catalog. */
  public void write(Manifest backup, FormatLevel level) throws IOException {
    byte[] magic = level.atLeast(FormatLevel.V0_4) ? MANIFEST_MAGIC : MAGIC;
    write(
        backup.key(),
        backup.databaseMicros() == null ? magic : CLOCK_MAGIC,
        (JSON.writeValueAsString(backup) + CATALOG_MARK).getBytes(UTF_8));
  }

  /** Whether a manifest shows that the target had a catalog. False if it is missing or damaged. */
  public boolean hasCatalogMark(String manifestKey) throws IOException {
    try {
      return new String(read(manifestKey), UTF_8).endsWith(CATALOG_MARK);
    } catch (DamagedObjectException _) {
      return false;
    }
  }

  private int write(String key, byte[] magic, byte[] content) throws IOException {
    byte[] object = Envelope.wrap(key, magic, Zstd.compress(content, COMPRESSION_LEVEL));
    store.put(key, object);
    responseNanos = System.nanoTime();
    return object.length;
  }

  public byte[] read(String key) throws IOException {
    return find(key).orElseThrow(() -> missing(key));
  }

  /** Empty if the object does not exist. */
  public Optional<byte[]> find(String key) throws IOException {
    Optional<byte[]> object = store.get(key);
    if (object.isEmpty()) {
      return object;
    }
    byte[] frame = verifiedFrame(key, object.get());
    return Optional.of(Zstd.decompress(frame, Math.toIntExact(Zstd.getFrameContentSize(frame))));
  }

  /** Fails like {@link #read}, but does not decompress the object. */
  public void verify(String key) throws IOException {
    verifiedFrame(key, store.get(key).orElseThrow(() -> missing(key)));
  }

  private DamagedObjectException missing(String key) {
    return new DamagedObjectException(this, key, "is missing");
  }

  private byte[] verifiedFrame(String key, byte[] object) throws IOException {
    if (object.length <= Envelope.HEADER_BYTES) {
      throw new DamagedObjectException(this, key, "is damaged: it is truncated");
    }
    byte[] frame =
        Envelope.body(key, object)
            .orElseThrow(
                () -> new DamagedObjectException(this, key, "is damaged: its checksum is wrong"));
    byte[] magic = Envelope.magic(object);
    if (Stream.of(MAGIC, MANIFEST_MAGIC, CLOCK_MAGIC)
        .noneMatch(known -> Arrays.equals(magic, known))) {
      throw new IOException(
          "%s/%s has backup format %d; use a newer version of PolarJ"
              .formatted(location(), key, magic[3]));
    }
    return frame;
  }

  public static byte[] toJson(Object value) throws IOException {
    return JSON.writeValueAsBytes(value);
  }

  public void writeJson(String key, Object value) throws IOException {
    write(key, toJson(value));
  }

  /** Writes an object with readings of the database's clock, which release 0.5 refuses. */
  public void writeJsonWithClock(String key, Object value) throws IOException {
    write(key, CLOCK_MAGIC, toJson(value));
  }

  public <T> T readJson(String key, Class<T> type) throws IOException {
    return parseJson(key, read(key), type);
  }

  public <T> T parseJson(String key, byte[] content, Class<T> type) throws IOException {
    try {
      return JSON.readValue(content, type);
    } catch (JacksonException e) {
      throw new IOException(
          "cannot parse %s/%s: %s".formatted(location(), key, e.getOriginalMessage()), e);
    }
  }
}
