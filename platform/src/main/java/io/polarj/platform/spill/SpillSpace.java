package io.polarj.platform.spill;

import io.polarj.platform.disk.LocalSpace;
import io.polarj.platform.disk.NoSpaceException;
import io.polarj.platform.disk.PrivateFiles;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * A local directory for temporary files, with a limit on their total size. Thread-safe.
 *
 * <p>A file has mode 0600 and is unlinked as soon as it is open, before it holds any data. The
 * operating system therefore frees its blocks when it is closed or the process dies.
 */
public final class SpillSpace {
  private static final String PREFIX = "polarj-spill-";
  private static final long FREE_SPACE_CHECK_BYTES = 4 << 20;

  /** A disk writes this much in a fraction of a second. The open files get equal shares of it. */
  private static final long UNSYNCED_BYTES = 64 << 20;

  private static final long MIN_SYNC_BYTES = 256 << 10;

  private final Path directory;
  private final long limitBytes;
  private final long keepFreeBytes;
  private final AtomicLong usedBytes = new AtomicLong();
  private final AtomicLong writtenBytes = new AtomicLong();
  private final AtomicLong createdFiles = new AtomicLong();
  private final AtomicLong openFiles = new AtomicLong();

  /** The directory is created with the first file. */
  public SpillSpace(Path directory, long limitBytes) {
    this(directory, limitBytes, 0);
  }

  /**
   * A positive {@code keepFreeBytes} means that the disk has other users. Writes then fail once it
   * has less than that left, and large files are {@linkplain #needsSync synced} as they grow.
   */
  public SpillSpace(Path directory, long limitBytes, long keepFreeBytes) {
    this.keepFreeBytes = keepFreeBytes;
    this.directory = directory;
    this.limitBytes = limitBytes;
  }

  /** The JVM's temporary directory, without a limit. */
  public static SpillSpace inSystemDirectory() {
    return new SpillSpace(Path.of(System.getProperty("java.io.tmpdir")), Long.MAX_VALUE);
  }

  /** Returns an empty file, which the caller must close. */
  public SpillFile newFile() {
    return new SpillFile(this);
  }

  /** Returns an array of length 0, which the caller must close. */
  public MappedLongs newLongs() {
    return new MappedLongs(this);
  }

  public Path directory() {
    return directory;
  }

  /** The total size of the open files. */
  public long usedBytes() {
    return usedBytes.get();
  }

  public long writtenBytes() {
    return writtenBytes.get();
  }

  public long createdFiles() {
    return createdFiles.get();
  }

  public long openFiles() {
    return openFiles.get();
  }

  FileChannel open() {
    try {
      PrivateFiles.createDirectories(directory);
      if (createdFiles.get() == 0) {
        removeOrphanedFiles();
      }
      // On Unix, DELETE_ON_CLOSE unlinks the file right after open(2).
      FileChannel channel =
          FileChannel.open(
              directory.resolve(PREFIX + UUID.randomUUID()),
              Set.of(
                  StandardOpenOption.CREATE_NEW,
                  StandardOpenOption.READ,
                  StandardOpenOption.WRITE,
                  StandardOpenOption.DELETE_ON_CLOSE),
              PrivateFiles.FILE_MODE);
      createdFiles.incrementAndGet();
      openFiles.incrementAndGet();
      return channel;
    } catch (IOException e) {
      throw failure("create", e);
    }
  }

  /**
   * A crash between open(2) and unlink(2) leaves an empty file. Removing a name that another
   * process has just opened is harmless, and the names of other users cannot be removed.
   */
  private void removeOrphanedFiles() {
    File[] leftovers = directory.toFile().listFiles((_, name) -> name.startsWith(PREFIX));
    Stream.ofNullable(leftovers)
        .flatMap(Arrays::stream)
        .filter(file -> file.isFile() && file.length() == 0)
        .forEach(File::delete);
  }

  void reserve(long bytes) {
    boolean checkDue = writtenBytes.addAndGet(bytes) % FREE_SPACE_CHECK_BYTES < bytes;
    if (checkDue
        && keepFreeBytes > 0
        && directory.toFile().getUsableSpace() - bytes < keepFreeBytes) {
      throw new SpillException(
          "the disk of %s has less than %d MiB free; free some space or change spill.directory"
              .formatted(directory, keepFreeBytes >> 20),
          true,
          null);
    }
    if (usedBytes.addAndGet(bytes) > limitBytes) {
      usedBytes.addAndGet(-bytes);
      throw new SpillException(
          "temporary files in %s have reached their limit of %d bytes; raise spill.limit"
              .formatted(directory, limitBytes),
          true,
          null);
    }
    try {
      LocalSpace.claim(directory, bytes, LocalSpace.Use.BULK);
    } catch (NoSpaceException e) {
      usedBytes.addAndGet(-bytes);
      throw new SpillException(e.getMessage() + " (spill.directory)", true, e);
    }
  }

  /**
   * Whether a file must sync the bytes that it has written since its last sync. The kernel would
   * otherwise collect gigabytes and write them at once, which stalls commits for seconds.
   */
  boolean needsSync(long unsyncedBytes) {
    return keepFreeBytes > 0
        && unsyncedBytes >= Math.max(MIN_SYNC_BYTES, UNSYNCED_BYTES / openFiles.get());
  }

  void closed(long reservedBytes) {
    usedBytes.addAndGet(-reservedBytes);
    openFiles.decrementAndGet();
    LocalSpace.release(directory, reservedBytes);
  }

  void close(FileChannel channel, long reservedBytes) {
    closed(reservedBytes);
    try {
      channel.close();
    } catch (IOException e) {
      throw failure("close", e);
    }
  }

  SpillException failure(String action, IOException cause) {
    // Java reports ENOSPC and EDQUOT only as text.
    String reason = String.valueOf(cause.getMessage());
    boolean full = reason.contains("No space left") || reason.contains("quota exceeded");
    return new SpillException(
        "cannot %s a temporary file in %s: %s; %s or change spill.directory"
            .formatted(
                action,
                directory,
                full ? "the disk is full" : cause.toString(),
                full ? "free some space" : "check the directory"),
        full,
        cause);
  }
}
