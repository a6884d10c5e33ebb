package io.polarj.platform.spill;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;

/**
 * An append-only temporary file. Data that fits in the write buffer never reaches the disk. Readers
 * see everything written so far, so writing and reading can alternate.
 *
 * <p>A file and its readers are used by one thread at a time. After a {@link SpillException}, the
 * file takes no more writes, but the earlier ones stay readable.
 */
public final class SpillFile implements AutoCloseable {
  /** The maximum size of the write buffer and of each reader's buffer. */
  public static final int BUFFER_BYTES = 32 << 10;

  private static final int INITIAL_BUFFER_BYTES = 256;

  private final SpillSpace space;
  private FileChannel channel;
  private byte[] buffer = new byte[INITIAL_BUFFER_BYTES];
  private int buffered;
  private long flushed;
  private long synced;
  private long reserved;

  SpillFile(SpillSpace space) {
    this.space = space;
  }

  /** The number of bytes written, which is also the position of the next write. */
  public long size() {
    return flushed + buffered;
  }

  public void writeByte(int value) {
    if (buffered == buffer.length) {
      drain();
    }
    buffer[buffered++] = (byte) value;
  }

  /** Writes 1 to 10 bytes, fewer for values near zero. */
  public void writeLong(long value) {
    long rest = (value << 1) ^ (value >> 63);
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      writeByte((int) rest | 0x80);
    }
    writeByte((int) rest);
  }

  /** Writes a record: its length and its bytes. */
  public void writeBytes(byte[] bytes) {
    writeBytes(bytes, 0, bytes.length);
  }

  public void writeBytes(byte[] bytes, int offset, int length) {
    writeLong(length);
    for (int done = 0; done < length; ) {
      if (buffered == buffer.length) {
        drain();
      }
      int count = Math.min(length - done, buffer.length - buffered);
      System.arraycopy(bytes, offset + done, buffer, buffered, count);
      buffered += count;
      done += count;
    }
  }

  /** Reads from the start, including data that is written later. */
  public SpillReader reader() {
    return new SpillReader(this, 0, Long.MAX_VALUE);
  }

  /** Reads the bytes between two values of {@link #size}. */
  public SpillReader reader(long from, long to) {
    return new SpillReader(this, from, to);
  }

  private void drain() {
    if (buffer.length < BUFFER_BYTES) {
      buffer = Arrays.copyOf(buffer, Math.min(BUFFER_BYTES, buffer.length * 4));
      return;
    }
    if (channel == null) {
      channel = space.open();
    }
    space.reserve(buffered);
    reserved += buffered;
    try {
      for (ByteBuffer data = ByteBuffer.wrap(buffer, 0, buffered); data.hasRemaining(); ) {
        channel.write(data, flushed + data.position());
      }
      flushed += buffered;
      buffered = 0;
      if (space.needsSync(unsyncedBytes())) {
        channel.force(false);
        synced = flushed;
      }
    } catch (IOException e) {
      throw space.failure("write", e);
    }
  }

  long unsyncedBytes() {
    return flushed - synced;
  }

  /** Reads between 1 and {@code length} bytes, all of which must have been written. */
  int read(long position, byte[] target, int length) {
    if (position >= flushed) {
      System.arraycopy(buffer, (int) (position - flushed), target, 0, length);
      return length;
    }
    try {
      int count = (int) Math.min(length, flushed - position);
      int read = channel.read(ByteBuffer.wrap(target, 0, count), position);
      if (read <= 0) {
        throw new EOFException("the file ends before offset " + position);
      }
      return read;
    } catch (IOException e) {
      throw space.failure("read", e);
    }
  }

  /** Frees the file's space. Idempotent. */
  @Override
  public void close() {
    FileChannel open = channel;
    channel = null;
    buffer = null;
    if (open != null) {
      space.close(open, reserved);
    }
  }
}
