package io.polarj.engine.redo;

import io.polarj.engine.error.EngineException;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.Hashes;
import io.polarj.platform.memory.IoArena;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Reads complete groups from the redo files and verifies every block. Recovery reads to the end of
 * the log, and a replica reads up to an announced durable LSN. A read-only mount is sufficient. Not
 * thread-safe.
 *
 * <p>The log ends before the first incomplete group, or before the first block that is damaged, has
 * an unexpected LSN or has a lower epoch than its predecessor. A lower epoch marks the remains of a
 * write before an earlier crash.
 */
public final class RedoReader implements RedoCursor {
  private static final int CHUNK_BLOCKS = 256;
  private static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final ValueLayout.OfLong LONG =
      ValueLayout.JAVA_LONG.withOrder(ByteOrder.LITTLE_ENDIAN);

  /** Redo that need not be read from the files. */
  interface Memory {
    /** All the redo between the LSNs, or no bytes. */
    byte[] read(long fromLsn, long toLsn);
  }

  private final Memory memory;
  private final FileSystem fileSystem;
  private final long fileBytes;
  private final IoArena arena = new IoArena();
  private final MemorySegment chunk =
      arena.allocate((long) CHUNK_BLOCKS * RedoFormat.BLOCK_BYTES, RedoFormat.BLOCK_BYTES);
  private PolarFile file;
  private long fileNumber = -1;
  private long epoch;
  private long position; // The position of the next group.
  private byte[] window = new byte[1 << 16];
  private int windowStart; // The offset of the next group in the window.
  private int windowEnd;

  public RedoReader(FileSystem fileSystem, long fileBytes, long startLsn) {
    this(fileSystem, fileBytes, startLsn, (_, _) -> new byte[0]);
  }

  RedoReader(FileSystem fileSystem, long fileBytes, long startLsn, Memory memory) {
    this.memory = memory;
    this.fileSystem = fileSystem;
    this.fileBytes = fileBytes;
    this.position = RedoFormat.position(startLsn);
  }

  @Override
  public long lsn() {
    return RedoFormat.lsn(position);
  }

  /** The epoch of the last block read. */
  public long epoch() {
    return epoch;
  }

  /**
   * Returns the next group if it ends at or below the limit, and otherwise null. If the limit is
   * known to be durable, use {@link #nextBelowDurable}.
   */
  public RedoGroup next(long limitLsn) throws IOException {
    while (true) {
      RedoGroup group = parse();
      if (group != null) {
        if (group.endLsn() > limitLsn) {
          return null;
        }
        windowStart += group.bytes().length;
        position += group.bytes().length;
        return group;
      }
      if (damaged || !load(limitLsn)) {
        return null;
      }
    }
  }

  private boolean damaged;

  /**
   * Like {@link #next}, but throws {@code Corruption} if the log is damaged below the durable LSN.
   * That LSN may lie inside a group. The partial group is read again on the next call, because if
   * the writer crashed there, its successor has replaced it with other groups.
   */
  @Override
  public RedoGroup nextBelowDurable(long durableLsn) throws IOException {
    RedoGroup group = next(durableLsn);
    if (group != null) {
      return group;
    }
    boolean unreadable = damaged || loadedLsn() < durableLsn;
    damaged = false;
    windowEnd = windowStart;
    if (unreadable) {
      throw new EngineException.Corruption(
          "redo at LSN %d cannot be read although it is durable up to %d (%s)"
              .formatted(lsn(), durableLsn, RedoFormat.fileName(lsn() / fileBytes)));
    }
    return null;
  }

  private long loadedLsn() {
    return RedoFormat.lsn(position + windowEnd - windowStart);
  }

  /** The complete group at the start of the window, or null. */
  private RedoGroup parse() {
    int available = windowEnd - windowStart;
    if (available < RedoFormat.GROUP_HEADER) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(window).order(ByteOrder.LITTLE_ENDIAN);
    int length = in.getInt(windowStart);
    if (length <= RedoFormat.GROUP_HEADER
        || length > RedoFormat.MAX_GROUP_BYTES
        || length % 8 != 0) {
      damaged = true;
      return null;
    }
    if (length > available) {
      return null;
    }
    byte[] bytes = Arrays.copyOfRange(window, windowStart, windowStart + length);
    if (RedoGroup.crc(bytes, length) != in.getInt(windowStart + 4)) {
      damaged = true;
      return null;
    }
    return new RedoGroup(RedoFormat.lsn(position), RedoFormat.lsn(position + length), bytes);
  }

  /** Extends the window. Returns false if no valid redo follows. */
  private boolean load(long limitLsn) throws IOException {
    if (loadedLsn() >= limitLsn) {
      return false;
    }
    byte[] recent = memory.read(loadedLsn(), limitLsn);
    append(MemorySegment.ofArray(recent));
    return recent.length > 0 || loadBlocks(limitLsn);
  }

  private boolean loadBlocks(long limitLsn) throws IOException {
    long at = position + windowEnd - windowStart;
    long blockLsn = at / RedoFormat.PAYLOAD_BYTES * RedoFormat.BLOCK_BYTES;
    if (!openFile(blockLsn / fileBytes)) {
      return false;
    }
    long inFile = blockLsn % fileBytes;
    if (epoch == 0 && at % RedoFormat.PAYLOAD_BYTES == 0 && inFile > 0) {
      epoch = epochOfBlock(blockLsn - RedoFormat.BLOCK_BYTES);
    }
    long wanted = Math.min(chunk.byteSize(), fileBytes - inFile);
    if (limitLsn < Long.MAX_VALUE) {
      long rounded = (limitLsn + RedoFormat.BLOCK_BYTES - 1) / RedoFormat.BLOCK_BYTES;
      wanted = Math.min(wanted, rounded * RedoFormat.BLOCK_BYTES - blockLsn);
    }
    int blocks = read(inFile, chunk.asSlice(0, wanted)) / RedoFormat.BLOCK_BYTES;
    boolean[] valid = new boolean[blocks];
    IntStream range = IntStream.range(0, blocks);
    (blocks > 16 ? range.parallel() : range).forEach(i -> valid[i] = hasValidChecksum(i));
    boolean any = false;
    for (int i = 0; i < blocks && valid[i]; i++) {
      long base = (long) i * RedoFormat.BLOCK_BYTES;
      int used = chunk.get(INT, base + RedoFormat.BLOCK_USED);
      long blockEpoch = chunk.get(LONG, base + RedoFormat.BLOCK_EPOCH);
      if (chunk.get(LONG, base + RedoFormat.BLOCK_LSN) != blockLsn + base || blockEpoch < epoch) {
        break;
      }
      RedoFormat.requireSupported(chunk.get(INT, base + RedoFormat.BLOCK_MAGIC), file.path());
      int from = RedoFormat.BLOCK_HEADER + (int) (at % RedoFormat.PAYLOAD_BYTES);
      int to = (int) Math.min(used, Math.max(0, limitLsn - blockLsn - base));
      if (to <= from) {
        break;
      }
      append(chunk.asSlice(base + from, to - from));
      epoch = blockEpoch;
      at += to - from;
      any = true;
      if (to < RedoFormat.BLOCK_BYTES) {
        break;
      }
    }
    return any;
  }

  /**
   * Returns the epoch of a block, or 0 if it is unreadable. A reader that starts at a block
   * boundary needs the preceding block's epoch to recognize the remains of a write before an
   * earlier crash. A file's first block cannot be such a remnant: a write never crosses files, and
   * everything before a torn write was durable.
   */
  private long epochOfBlock(long blockLsn) throws IOException {
    MemorySegment block = chunk.asSlice(0, RedoFormat.BLOCK_BYTES);
    boolean valid =
        read(blockLsn % fileBytes, block) == RedoFormat.BLOCK_BYTES
            && hasValidChecksum(0)
            && chunk.get(LONG, RedoFormat.BLOCK_LSN) == blockLsn;
    return valid ? chunk.get(LONG, RedoFormat.BLOCK_EPOCH) : 0;
  }

  private boolean hasValidChecksum(int block) {
    long base = (long) block * RedoFormat.BLOCK_BYTES;
    int used = chunk.get(INT, base + RedoFormat.BLOCK_USED);
    if (chunk.get(INT, base + RedoFormat.BLOCK_MAGIC) >>> 8 != RedoFormat.MAGIC_VALUE >>> 8
        || used < RedoFormat.BLOCK_HEADER
        || used > RedoFormat.BLOCK_BYTES) {
      return false;
    }
    return Hashes.crc32c(chunk.asSlice(base + 4, RedoFormat.BLOCK_BYTES - 4).asByteBuffer())
        == chunk.get(INT, base + RedoFormat.BLOCK_CRC);
  }

  private void append(MemorySegment redo) {
    int length = (int) redo.byteSize();
    if (windowEnd + length > window.length) {
      int live = windowEnd - windowStart;
      byte[] target =
          live + length > window.length
              ? new byte[Math.max(window.length * 2, live + length)]
              : window;
      System.arraycopy(window, windowStart, target, 0, live);
      window = target;
      windowStart = 0;
      windowEnd = live;
    }
    MemorySegment.copy(redo, ValueLayout.JAVA_BYTE, 0, window, windowEnd, length);
    windowEnd += length;
  }

  private boolean openFile(long number) throws IOException {
    if (number == fileNumber) {
      return true;
    }
    PolarFile next;
    try {
      next = fileSystem.open(RedoFormat.fileName(number), Set.of(OpenMode.READ));
    } catch (PfsException e) {
      if (e.errno() == Errno.ENOENT) {
        return false; // The caller refreshes an outdated mount.
      }
      throw e;
    }
    closeFile();
    file = next;
    fileNumber = number;
    return true;
  }

  /**
   * Called by recovery at the end of the log. Throws {@code Corruption} if valid redo follows
   * further on than one unfinished write can explain, because durable redo was then damaged.
   */
  public void checkEndIsPlausible() throws IOException {
    long probe =
        lsn() / RedoFormat.BLOCK_BYTES * RedoFormat.BLOCK_BYTES
            + LogWriter.MAX_WRITE_BYTES
            + RedoFormat.MAX_GROUP_BYTES;
    if (!openFile(probe / fileBytes)) {
      return;
    }
    int read = read(probe % fileBytes, chunk.asSlice(0, RedoFormat.BLOCK_BYTES));
    if (read == RedoFormat.BLOCK_BYTES
        && hasValidChecksum(0)
        && chunk.get(LONG, RedoFormat.BLOCK_LSN) == probe
        && chunk.get(LONG, RedoFormat.BLOCK_EPOCH) >= epoch) {
      throw new EngineException.Corruption(
          "redo is damaged at LSN %d in %s: valid redo follows at LSN %d"
              .formatted(lsn(), RedoFormat.fileName(lsn() / fileBytes), probe));
    }
  }

  /** Finds the last block of the log by a binary search. A torn write can make it inexact. */
  long estimateEnd() throws IOException {
    long last = lsn() / RedoFormat.BLOCK_BYTES * RedoFormat.BLOCK_BYTES;
    long step = RedoFormat.BLOCK_BYTES;
    while (isWritten(last + step)) {
      step *= 2;
    }
    for (step /= 2; step >= RedoFormat.BLOCK_BYTES; step /= 2) {
      if (isWritten(last + step)) {
        last += step;
      }
    }
    return last + RedoFormat.BLOCK_BYTES;
  }

  private boolean isWritten(long blockLsn) throws IOException {
    return openFile(blockLsn / fileBytes) && epochOfBlock(blockLsn) != 0;
  }

  /** The payload of the block that contains {@link #lsn}, up to that LSN. */
  public byte[] tail() throws IOException {
    int length = (int) (position % RedoFormat.PAYLOAD_BYTES);
    byte[] tail = new byte[length];
    if (length > 0) {
      long blockLsn = lsn() / RedoFormat.BLOCK_BYTES * RedoFormat.BLOCK_BYTES;
      if (!openFile(blockLsn / fileBytes)
          || read(blockLsn % fileBytes, chunk.asSlice(0, RedoFormat.BLOCK_BYTES))
              != RedoFormat.BLOCK_BYTES
          || !hasValidChecksum(0)) {
        throw new EngineException.Corruption(
            "redo block at LSN " + blockLsn + " cannot be read although it holds the log's end");
      }
      MemorySegment.copy(chunk, ValueLayout.JAVA_BYTE, RedoFormat.BLOCK_HEADER, tail, 0, length);
    }
    return tail;
  }

  private int read(long offset, MemorySegment target) throws IOException {
    try (IoArena.Pin _ = arena.pin()) {
      return file.read(offset, target);
    }
  }

  private void closeFile() throws IOException {
    if (file != null) {
      file.close();
      file = null;
      fileNumber = -1;
    }
  }

  @Override
  public void close() throws IOException {
    closeFile();
    arena.close();
  }
}
