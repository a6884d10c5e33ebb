package io.polarj.verify.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Random;

/**
 * Applies random operations to one file and compares each result with a model: read, write, append,
 * truncate, allocate, punch, map, rename, link, reopen, and I/O after unlink. The same seed
 * produces the same operations. Not thread-safe.
 */
final class FileExerciser implements AutoCloseable {
  /** The file differs from the model. */
  static final class ContentMismatch extends IOException {
    private static final long serialVersionUID = 1L;

    ContentMismatch(String message) {
      super(message);
    }
  }

  private static final int PAGE = 4096;
  private static final int MAX_IO_BYTES = 192 << 10;

  private final Path directory;
  private final String name;
  private final boolean mapped;
  private final Random random;
  private final FileModel model;
  private Path path;
  private FileChannel channel;
  private int renames;

  /** With {@code mapped}, also reads and writes through shared mappings. */
  FileExerciser(Path directory, String name, long seed, int maxBytes, boolean mapped)
      throws IOException {
    this.directory = directory;
    this.name = name;
    this.mapped = mapped;
    this.random = new Random(seed);
    this.model = new FileModel(maxBytes);
    this.path = directory.resolve(name);
    Files.deleteIfExists(path);
    open();
  }

  FileModel model() {
    return model;
  }

  private void open() throws IOException {
    channel =
        FileChannel.open(
            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  /** Performs one random operation. */
  void step() throws IOException {
    int draw = random.nextInt(1000);
    if (draw < 350) {
      write();
    } else if (draw < 700) {
      read();
    } else if (draw < 780) {
      append();
    } else if (draw < 860) {
      truncate();
    } else if (draw < 900) {
      map();
    } else if (draw < 930) {
      reopen();
    } else if (draw < 950) {
      rename();
    } else if (draw < 980) {
      fallocate();
    } else if (draw < 990) {
      verify();
    } else {
      useAfterUnlink();
    }
  }

  // --- ranges

  /** Half of all ranges are page-aligned, like the I/O of a database. */
  private int[] range(int within) {
    int offset = random.nextInt(Math.clamp(within, 1, model.maxBytes()));
    int length = 1 + random.nextInt(random.nextInt(4) == 0 ? MAX_IO_BYTES : 3 * PAGE);
    if (random.nextBoolean()) {
      offset = offset / PAGE * PAGE;
      length = (length + PAGE - 1) / PAGE * PAGE;
    }
    return new int[] {offset, Math.min(length, model.maxBytes() - offset)};
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  // --- operations

  private void write() throws IOException {
    int[] at = range(model.maxBytes());
    model.begin("write " + at[1] + " at " + at[0]);
    byte[] bytes = randomBytes(at[1]);
    writeAll(channel, bytes, at[0]);
    model.write(at[0], bytes);
  }

  private static void writeAll(FileChannel to, byte[] bytes, long offset) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    while (buffer.hasRemaining()) {
      to.write(buffer, offset + buffer.position());
    }
  }

  private void read() throws IOException {
    int[] at = range(model.size() + PAGE);
    model.begin("read " + at[1] + " at " + at[0]);
    compare(at[0], at[1], "read");
  }

  private void compare(int offset, int length, String how) throws IOException {
    byte[] bytes = new byte[length];
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    while (buffer.hasRemaining() && channel.read(buffer, offset + buffer.position()) > 0) {
      // Reads until the buffer is full or the file ends.
    }
    expect(model.compare(offset, bytes, buffer.position()), how);
  }

  private void expect(String mismatch, String how) throws ContentMismatch {
    if (mismatch != null) {
      throw new ContentMismatch(how + " of " + path + ": " + mismatch);
    }
  }

  private void append() throws IOException {
    int available = Math.min(model.maxBytes() - model.size(), 3 * PAGE);
    if (available == 0) {
      return;
    }
    byte[] bytes = randomBytes(1 + random.nextInt(available));
    model.begin("append " + bytes.length);
    try (FileChannel end = FileChannel.open(path, StandardOpenOption.APPEND)) {
      ByteBuffer buffer = ByteBuffer.wrap(bytes);
      while (buffer.hasRemaining()) {
        end.write(buffer);
      }
    }
    model.write(model.size(), bytes);
  }

  private void truncate() throws IOException {
    int size = random.nextInt(model.maxBytes());
    if (random.nextBoolean()) {
      size = size / PAGE * PAGE;
    }
    model.begin("truncate to " + size);
    if (size > model.size()) {
      writeAll(channel, new byte[1], size); // FileChannel cannot extend by truncating
      model.grow(size + 1);
    } else {
      channel.truncate(size);
      model.truncate(size);
    }
    if (channel.size() != model.size()) {
      throw new ContentMismatch(path + " has " + channel.size() + " bytes, not " + model.size());
    }
  }

  private void map() throws IOException {
    if (!mapped || model.size() == 0) {
      return;
    }
    int offset = random.nextInt(model.size()) / PAGE * PAGE;
    int length = Math.min(model.size() - offset, 1 + random.nextInt(16 * PAGE));
    model.begin("map " + length + " at " + offset);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment memory = channel.map(FileChannel.MapMode.READ_WRITE, offset, length, arena);
      expect(model.compare(offset, memory.toArray(ValueLayout.JAVA_BYTE), length), "mapping");
      byte[] bytes = randomBytes(1 + random.nextInt(length));
      MemorySegment.copy(bytes, 0, memory, ValueLayout.JAVA_BYTE, 0, bytes.length);
      memory.force();
      model.write(offset, bytes);
    }
  }

  private void reopen() throws IOException {
    model.begin("close and open");
    channel.close();
    open();
    if (channel.size() != model.size()) {
      throw new ContentMismatch(path + " has " + channel.size() + " bytes, not " + model.size());
    }
  }

  private void rename() throws IOException {
    Path target = directory.resolve(name + "-" + renames++ % 3);
    boolean linked = random.nextBoolean();
    model.begin((linked ? "link and unlink to " : "rename to ") + target.getFileName());
    if (target.equals(path)) {
      return;
    }
    if (linked) {
      Files.deleteIfExists(target);
      Files.createLink(target, path);
      Files.delete(path);
    } else {
      Files.write(target, new byte[100]); // the move replaces it
      Files.move(path, target, StandardCopyOption.ATOMIC_MOVE);
    }
    path = target;
  }

  /** Runs the fallocate program, because the JDK does not expose fallocate(2). */
  private void fallocate() throws IOException {
    int[] at = range(model.maxBytes());
    String how =
        switch (random.nextInt(3)) {
          case 0 -> "--punch-hole";
          case 1 -> "--keep-size";
          default -> "--posix";
        };
    model.begin("fallocate " + how + " " + at[1] + " at " + at[0]);
    run(
        "fallocate",
        how,
        "--offset",
        String.valueOf(at[0]),
        "--length",
        String.valueOf(at[1]),
        path.toString());
    if (how.equals("--punch-hole")) {
      model.zero(at[0], at[1]);
    } else if (how.equals("--posix")) {
      model.grow(at[0] + at[1]);
    }
  }

  private static void run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (InputStream output = process.getInputStream()) {
      String printed = new String(output.readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new IOException(String.join(" ", command) + ": " + printed.strip());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /** Compares the whole file with the model. */
  void verify() throws IOException {
    model.begin("read all");
    compare(0, model.maxBytes(), "reading all");
  }

  private void useAfterUnlink() throws IOException {
    model.begin("unlink, write, read all, recreate");
    Files.delete(path);
    int[] at = range(model.maxBytes());
    byte[] bytes = randomBytes(at[1]);
    writeAll(channel, bytes, at[0]);
    model.write(at[0], bytes);
    compare(0, model.maxBytes(), "reading all after unlink");
    channel.close();
    open();
    model.truncate(0);
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(path);
  }
}
