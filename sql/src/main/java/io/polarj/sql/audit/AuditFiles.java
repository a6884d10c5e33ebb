package io.polarj.sql.audit;

import io.polarj.platform.disk.LocalSpace;
import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Stores an audit log in about ten files, NAME-000001.jsonl and onward, and deletes the oldest.
 * Files are never renamed, and none stays open, so an operator can move or delete any of them to
 * free space. Not thread-safe.
 */
@NullMarked
public final class AuditFiles implements AuditSink {
  private static final int FILES = 10;
  private static final Set<StandardOpenOption> OPEN =
      Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);

  private final Path directory;
  private final String name;
  private final long maxBytes;

  /** The current file's number, or 0 before the first write. */
  private long number;

  /** The end of the last complete write. The retry of a partial write starts here again. */
  private long position = Long.MAX_VALUE;

  public AuditFiles(Path directory, String name, long maxBytes) {
    this.directory = directory;
    this.name = name;
    this.maxBytes = maxBytes;
  }

  @Override
  public void write(byte[] lines) throws IOException {
    PrivateFiles.createDirectories(directory);
    if (number == 0) {
      number = newestFirst().stream().findFirst().orElse(1L);
    }
    while (!append(lines)) {
      sync();
      deleteOldest();
      number++;
      position = Long.MAX_VALUE;
    }
  }

  /** Returns false if the current file is full. */
  private boolean append(byte[] lines) throws IOException {
    try (FileChannel file = FileChannel.open(path(number), OPEN, PrivateFiles.FILE_MODE)) {
      if (file.size() < position) { // The file is new to this process, or was emptied.
        long end = endOfLastLine(file);
        file.truncate(end);
        PrivateFiles.sync(directory);
        position = end;
      }
      if (position >= maxBytes / FILES) {
        return false;
      }
      LocalSpace.claim(directory, lines.length, LocalSpace.Use.RECORDS);
      ByteBuffer rest = ByteBuffer.wrap(lines);
      while (rest.hasRemaining()) {
        file.write(rest, position + rest.position());
      }
    }
    position += lines.length;
    return true;
  }

  /** A crash can leave a part of a line, or zeros, after this offset. */
  private static long endOfLastLine(FileChannel file) throws IOException {
    ByteBuffer block = ByteBuffer.allocate(8192);
    for (long end = file.size(); end > 0; end -= block.capacity()) {
      long start = Math.max(0, end - block.capacity());
      for (int length = file.read(block.clear(), start); length > 0; length--) {
        if (block.get(length - 1) == '\n') {
          return start + length;
        }
      }
    }
    return 0;
  }

  /** Leaves space for one more file. */
  private void deleteOldest() throws IOException {
    long bytes = maxBytes / FILES;
    for (long each : newestFirst()) {
      bytes += Files.size(path(each));
      if (bytes > maxBytes && each < number) {
        LocalSpace.delete(path(each));
      }
    }
  }

  private List<Long> newestFirst() throws IOException {
    Pattern own = Pattern.compile(Pattern.quote(name) + "-(\\d{6,18})\\.jsonl");
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> own.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .map(found -> Long.valueOf(found.group(1)))
          .sorted()
          .toList()
          .reversed();
    } catch (UncheckedIOException e) {
      throw new IOException("cannot list " + directory, e);
    }
  }

  private Path path(long fileNumber) {
    return directory.resolve(String.format(Locale.ROOT, "%s-%06d.jsonl", name, fileNumber));
  }

  @Override
  public void sync() throws SyncFailedException {
    try {
      if (!Files.notExists(path(number))) {
        PrivateFiles.sync(path(number));
      }
    } catch (IOException e) {
      SyncFailedException failed =
          new SyncFailedException("cannot sync " + path(number) + ": " + e);
      failed.initCause(e);
      throw failed;
    }
  }

  @Override
  public String toString() {
    return directory.toString();
  }
}
