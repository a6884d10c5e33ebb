package io.polarj.engine.logservice;

import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.Hashes;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * A file of one record: u32 CRC32C of the rest, u32 version, u32 length, content. Little-endian.
 */
record SealedFile(FileSystem files, String path) {
  private static final int VERSION = 1;
  private static final int HEADER = 12;

  /** The content, or nothing if the file is missing, empty or torn. */
  Optional<MessageReader> read() throws IOException {
    if (!files.exists(path)) {
      return Optional.empty();
    }
    byte[] bytes;
    try (PolarFile file = files.open(path, Set.of(OpenMode.READ))) {
      bytes = new byte[Math.toIntExact(file.size())];
      file.read(0, MemorySegment.ofArray(bytes));
    }
    ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    int length = bytes.length < HEADER ? -1 : in.getInt(8);
    if (length < 0 || length > bytes.length - HEADER || in.getInt(0) != crc(bytes, length)) {
      return Optional.empty();
    }
    if (in.getInt(4) != VERSION) {
      throw new IOException(
          path + " has format " + in.getInt(4) + "; run the release that wrote it");
    }
    return Optional.of(new MessageReader(Arrays.copyOfRange(bytes, HEADER, HEADER + length)));
  }

  /** Durable on return. A crash may tear the record. */
  void overwrite(MessageWriter content) throws IOException {
    ByteBuffer out = ByteBuffer.allocate(HEADER + content.length()).order(ByteOrder.LITTLE_ENDIAN);
    out.putInt(0)
        .putInt(VERSION)
        .putInt(content.length())
        .put(content.array(), 0, content.length());
    out.putInt(0, crc(out.array(), content.length()));
    try (PolarFile file = files.open(path, Set.of(OpenMode.WRITE, OpenMode.CREATE))) {
      file.write(0, MemorySegment.ofArray(out.array()));
      file.sync();
    }
  }

  /** Durable on return. A crash leaves the old record or the new one. */
  void replace(MessageWriter content) throws IOException {
    new SealedFile(files, path + ".new").overwrite(content);
    files.rename(path + ".new", path);
  }

  private static int crc(byte[] bytes, int length) {
    return Hashes.crc32c(bytes, Integer.BYTES, HEADER - Integer.BYTES + length);
  }
}
