package io.polarj.platform.disk;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/**
 * Admits the growth of the local files that clients can drive, because those may share a file
 * system with sparse disks. A writer claims a few MiB at most, just before it writes them, and
 * releases what it deletes. Like a quota of the operating system, a limit applies to the whole
 * process, so no writer can be constructed without it. Thread-safe.
 */
@NullMarked
public final class LocalSpace {
  /**
   * Bulk data is refused first, so that it cannot suppress an audit log or a store's bookkeeping.
   */
  public enum Use {
    BULK,
    RECORDS
  }

  /** Ignores the directories on file systems that it does not protect. Thread-safe. */
  public interface Limit {
    void claim(Path directory, long bytes, Use use) throws NoSpaceException;

    void release(Path directory, long bytes);
  }

  /** Closing it lifts the limit. */
  public interface Registration extends AutoCloseable {
    @Override
    void close();
  }

  private static final List<Limit> LIMITS = new CopyOnWriteArrayList<>();

  private LocalSpace() {}

  public static Registration impose(Limit limit) {
    LIMITS.add(limit);
    return () -> LIMITS.remove(limit);
  }

  /** The directory must exist. The message of a refusal names cause and remedy. */
  public static void claim(Path directory, long bytes, Use use) throws NoSpaceException {
    for (Limit limit : LIMITS) {
      limit.claim(directory, bytes, use);
    }
  }

  public static void release(Path directory, long bytes) {
    LIMITS.forEach(limit -> limit.release(directory, bytes));
  }

  /** Deletes the file if it exists, releases its space, and returns whether it existed. */
  public static boolean delete(Path file) throws IOException {
    try {
      boolean lastName =
          Files.getAttribute(file, "unix:nlink", LinkOption.NOFOLLOW_LINKS).equals(1);
      long bytes = lastName ? file.toFile().length() : 0;
      Files.delete(file);
      release(directoryOf(file), bytes);
      return true;
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  /** Wraps the file's stream so that it claims each write as bulk data. Buffer the result. */
  public static OutputStream claiming(Path file, OutputStream stream) {
    Path directory = directoryOf(file);
    return new FilterOutputStream(stream) {
      @Override
      public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        claim(directory, length, Use.BULK);
        out.write(bytes, offset, length);
      }
    };
  }

  private static Path directoryOf(Path file) {
    return Objects.requireNonNull(file.toAbsolutePath().getParent());
  }
}
