package io.polarj.platform.spill;

/** Reads a range of a {@link SpillFile}, with the calls that match those that wrote it. */
public final class SpillReader {
  /** The first read after a seek is short, because the next seek may follow soon. */
  private static final int FIRST_READ_BYTES = 1 << 10;

  private final SpillFile file;
  private final long end;
  private byte[] buffer = new byte[0];
  private long bufferStart;
  private int at;
  private int filled;
  private int readBytes = FIRST_READ_BYTES;

  SpillReader(SpillFile file, long from, long to) {
    this.file = file;
    this.bufferStart = from;
    this.end = to;
  }

  public long position() {
    return bufferStart + at;
  }

  /** Whether the position is in the read buffer or directly follows it. */
  public boolean isNear(long position) {
    return position >= bufferStart && position <= bufferStart + filled;
  }

  public void seek(long position) {
    if (isNear(position)) {
      at = (int) (position - bufferStart);
    } else {
      bufferStart = position;
      at = 0;
      filled = 0;
      readBytes = FIRST_READ_BYTES;
    }
  }

  public boolean hasRemaining() {
    return at < filled || position() < Math.min(end, file.size());
  }

  /** Returns a value from 0 to 255. */
  public int readByte() {
    if (at == filled) {
      fill();
    }
    return buffer[at++] & 0xff;
  }

  public long readLong() {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      int next = readByte();
      value |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return (value >>> 1) ^ -(value & 1);
      }
    }
  }

  public byte[] readBytes() {
    byte[] bytes = new byte[Math.toIntExact(readLong())];
    for (int done = 0; done < bytes.length; ) {
      if (at == filled) {
        fill();
      }
      int count = Math.min(bytes.length - done, filled - at);
      System.arraycopy(buffer, at, bytes, done, count);
      at += count;
      done += count;
    }
    return bytes;
  }

  private void fill() {
    long position = position();
    int length = (int) Math.min(readBytes, Math.min(end, file.size()) - position);
    if (length <= 0) {
      throw new IllegalStateException("read past the end of a temporary file at " + position);
    }
    if (buffer.length < length) {
      buffer = new byte[readBytes];
    }
    filled = file.read(position, buffer, length);
    bufferStart = position;
    at = 0;
    readBytes = Math.min(SpillFile.BUFFER_BYTES, readBytes * 4);
  }
}
