package io.polarj.engine.binlog;

import io.polarj.engine.api.BinlogEvent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Appends events to the newest file. They become part of it when the result of {@link #flush} is
 * stored in the index. After an exception, the appender must be discarded. Not thread-safe.
 */
final class FileAppender {
  private static final int CHUNKS_PER_WRITE = 32;

  private final FileTree tree;
  private final StoredFile opened;
  private final Runnable beforeWrite;
  private final List<FileTree.Row> starts = new ArrayList<>();
  private final List<FileTree.Row> chunks = new ArrayList<>();
  private final ByteBuffer chunk = ByteBuffer.allocate(FileTree.CHUNK_BYTES);
  private long sizeBytes;
  private long lastTransaction;
  private long modifiedMillis;

  /** {@code beforeWrite} may throw to end the work. */
  FileAppender(FileTree tree, StoredFile stored, Runnable beforeWrite) {
    this.tree = tree;
    this.opened = stored;
    this.beforeWrite = beforeWrite;
    sizeBytes = stored.file().sizeBytes();
    lastTransaction = stored.file().lastTransaction();
    modifiedMillis = stored.file().modifiedMillis();
  }

  long sizeBytes() {
    return sizeBytes;
  }

  void appendFileHeader() {
    appendBytes(ControlEvents.magicNumber());
    append(ControlEvents.formatDescription());
    append(ControlEvents.previousGtids(opened.file().previous()));
  }

  /** Assigns the next GTID. {@code length} is that of the events that follow. */
  void beginTransaction(long commitLsn, long commitMillis, boolean ddl, long length) {
    modifiedMillis = commitMillis;
    starts.add(FileTree.start(commitLsn, ++lastTransaction, sizeBytes));
    append(ControlEvents.gtid(opened.file(), lastTransaction, ddl, commitMillis, length));
  }

  void append(BinlogEvent event) {
    appendBytes(
        event.encode(opened.file().serverId(), sizeBytes + event.length(), modifiedMillis / 1000));
  }

  private void appendBytes(byte[] bytes) {
    for (int at = 0; at < bytes.length; ) {
      int count = Math.min(chunk.remaining(), bytes.length - at);
      chunk.put(bytes, at, count);
      at += count;
      sizeBytes += count;
      if (!chunk.hasRemaining()) {
        endChunk();
      }
      if (chunks.size() == CHUNKS_PER_WRITE) {
        write();
      }
    }
  }

  private void endChunk() {
    if (chunk.position() > 0) {
      chunks.add(FileTree.chunk(sizeBytes, Arrays.copyOf(chunk.array(), chunk.position())));
      chunk.clear();
    }
  }

  private void write() {
    beforeWrite.run();
    tree.put(starts);
    tree.put(chunks);
    starts.clear();
    chunks.clear();
  }

  /** Writes the remaining bytes, and returns the file as it is with the commits up to the LSN. */
  StoredFile flush(long endLsn, boolean closed) {
    endChunk();
    write();
    return new StoredFile(
        opened.file().endingAt(sizeBytes, lastTransaction, modifiedMillis, closed),
        opened.createdMillis(),
        opened.startLsn(),
        endLsn);
  }
}
