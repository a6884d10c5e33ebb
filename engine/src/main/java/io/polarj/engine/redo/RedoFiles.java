package io.polarj.engine.redo;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.redo.OutOfSpaceState.WriteKind;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.loop.Uninterruptible;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The writer's redo files. File n holds the LSNs from n * size on. A background thread prepares the
 * next file by allocating and writing it once, so that log writes change no metadata and need no
 * free space. If the next file cannot be created ({@link OutOfSpaceState}), the rest of the current
 * one is reserved for work in progress.
 *
 * <p>{@link #removeBelow} removes the files that are no longer needed (E4). A few become spares,
 * which are renamed to become the next file and need no zero-filling. Their old content is never
 * mistaken for redo, because every block carries its LSN and older redo has lower ones. Spares are
 * deleted when the volume fills up, since tables may need their space.
 *
 * <p>There are always two files, or one and the space for another. With only one file on a full
 * volume, no checkpoint could ever free a file.
 */
public final class RedoFiles implements AutoCloseable {

  private static final Pattern NAME = Pattern.compile("redo-(\\d{12})");
  private static final Pattern SPARE = Pattern.compile("spare-\\d{12}");
  private static final int SPARES = 4;

  /** A close waits for at most this much zero-filling. The next writer continues a longer fill. */
  private static final long CLOSING_FILL_BYTES = 16 << 20;

  private static final Set<OpenMode> CREATING =
      Set.of(OpenMode.READ, OpenMode.WRITE, OpenMode.CREATE);

  private final FileSystem fileSystem;
  private final long fileBytes;
  private final BackgroundThreads threads = new BackgroundThreads();
  private final BackgroundThread preparer = threads.retrying("redo-files", this::prepareNext);
  private final OutOfSpaceState outOfSpaceState = new OutOfSpaceState();
  private PolarFile current;
  private long currentNumber = -1;
  private volatile long writtenLsn;
  // Guarded by this.
  private long requested;
  private volatile long ready; // Also read without the lock.

  private Exception prepareFailure;
  private boolean closed;

  /** {@code first} is the number of the file in which the writer starts. */
  public RedoFiles(FileSystem fileSystem, long fileBytes, long first) {
    this.fileSystem = fileSystem;
    this.fileBytes = fileBytes;
    this.requested = first;
    this.ready = first - 1;
    reserve(first);
    reserve(first + 1);
    threads.onFailure(_ -> wakeWaiters());
    preparer.start();
  }

  public long fileBytes() {
    return fileBytes;
  }

  /** Allocates the space for a future file before other files can take it. */
  private void reserve(long number) {
    try {
      if (fileSystem.exists(RedoFormat.fileName(number)) || !spares().isEmpty()) {
        return;
      }
      try (PolarFile file = fileSystem.open(RedoFormat.spareName(number), CREATING)) {
        file.allocateKeepingSize(0, fileBytes);
      }
    } catch (IOException e) {
      if (!outOfSpaceState.recordIfRetryable(WriteKind.NEXT_REDO_FILE, e)) {
        throw new EngineException.StorageFailure("a redo file cannot be created", e);
      }
    }
  }

  /** The out-of-space state of the whole engine. */
  OutOfSpaceState outOfSpaceState() {
    return outOfSpaceState;
  }

  /** The background threads of the node that writes these files. */
  BackgroundThreads threads() {
    return threads;
  }

  private synchronized void wakeWaiters() {
    notifyAll();
  }

  /**
   * Returns the file to write to, waiting until it is prepared. Throws ENOSPC if there is no space
   * for it yet. Called by one thread at a time.
   */
  PolarFile writable(long number) throws IOException {
    if (currentNumber != number) {
      awaitReady(number);
      PolarFile next =
          fileSystem.open(RedoFormat.fileName(number), Set.of(OpenMode.READ, OpenMode.WRITE));
      if (current != null) {
        current.close();
      }
      current = next;
      currentNumber = number;
    }
    return current;
  }

  /** Like {@link #writable}, but returns null instead of opening the file. */
  PolarFile ifOpen(long number) {
    return currentNumber == number ? current : null;
  }

  /** Records how far the writer has come. */
  void writing(long lsn) {
    writtenLsn = lsn;
  }

  /**
   * Call it before writing more redo from this LSN on. Near the end of the prepared files it waits
   * until the next file is ready or is known to lack space. A full volume is therefore noticed
   * while the {@link #nearlyUsedUp margin} is still unused.
   */
  public void awaitAhead(long lsn) {
    if (isAhead(lsn)) {
      return;
    }
    synchronized (this) {
      request(lsn / fileBytes + 1);
      waitWhile(() -> !isAhead(lsn));
    }
  }

  /** Whether the prepared files hold little more than what commits, checkpoints and DROP need. */
  public boolean nearlyUsedUp(long lsn) {
    return bytesLeft(lsn) <= marginBytes();
  }

  private boolean isAhead(long lsn) {
    return bytesLeft(lsn) > Math.max(fileBytes / 4, marginBytes());
  }

  private long bytesLeft(long lsn) {
    return (ready + 1) * fileBytes - lsn;
  }

  private long marginBytes() {
    return Math.max(fileBytes / 8, Math.min(fileBytes / 2, LogWriter.MAX_WRITE_BYTES));
  }

  private void request(long number) {
    if (number > requested) {
      requested = number;
      notifyAll();
    }
  }

  /** Also returns after a failure, a close or a refusal for lack of space. Requires the lock. */
  private void waitWhile(BooleanSupplier notYet) {
    Uninterruptible.waitWhile(
        () -> notYet.getAsBoolean() && failure() == null && !closed && !nextFileRefused(),
        this::wait);
  }

  private synchronized void awaitReady(long number) throws IOException {
    request(number + 1);
    waitWhile(() -> ready < number);
    if (ready < number && failure() == null && nextFileRefused()) {
      throw new PfsException(Errno.ENOSPC, "redo file " + number + " has not been created yet");
    }
    if (ready < number) {
      throw new IOException("redo file " + number + " could not be prepared", failure());
    }
  }

  /** A failed preparation is retried, and fails the log only if the writer reaches that file. */
  private synchronized Throwable failure() {
    return prepareFailure != null ? prepareFailure : threads.failure();
  }

  private synchronized void prepareEnded(Exception error) {
    prepareFailure = error;
    notifyAll();
  }

  private boolean nextFileRefused() {
    return outOfSpaceState.isRefused(WriteKind.NEXT_REDO_FILE);
  }

  private long prepareNext() throws IOException {
    long number;
    synchronized (this) {
      while (ready >= requested && !preparer.stopping()) {
        pause(0);
      }
      number = ready + 1;
    }
    if (preparer.stopping()) {
      return BackgroundThread.FINISHED;
    }
    boolean prepared;
    try {
      prepared = prepare(number);
    } catch (IOException | RuntimeException e) {
      prepareEnded(e);
      throw e;
    }
    synchronized (this) {
      if (prepared) {
        ready = number;
      }
      prepareEnded(null);
      if (!prepared && !closed) {
        pause(OutOfSpaceState.PAUSE_MILLIS); // Removing old redo ends the pause early.
      }
    }
    return 0;
  }

  @SuppressWarnings("WaitNotInLoop") // The caller checks its condition again.
  private synchronized void pause(long millis) throws InterruptedIOException {
    try {
      wait(millis);
    } catch (InterruptedException e) {
      throw new InterruptedIOException("the preparation of redo files was interrupted");
    }
  }

  /** Returns false without space, or during a close. A file gets its name once it is complete. */
  private boolean prepare(long number) throws IOException {
    String path = RedoFormat.fileName(number);
    if (!fileSystem.exists(path) || fileSystem.stat(path).size() < fileBytes) {
      if (spares().isEmpty() && !createSpare(number)) {
        return false;
      }
      fileSystem.rename(RedoFormat.path(spares().getFirst().name()), path);
    }
    outOfSpaceState.ended(WriteKind.NEXT_REDO_FILE);
    return true;
  }

  private boolean createSpare(long number) throws IOException {
    String path = RedoFormat.spareName(number);
    try {
      return createZeroFilled(path, number);
    } catch (IOException e) {
      if (!outOfSpaceState.recordIfRetryable(WriteKind.NEXT_REDO_FILE, e)) {
        throw e;
      }
      if (fileSystem.exists(path)) {
        fileSystem.unlink(path);
      }
      return false;
    }
  }

  private boolean createZeroFilled(String path, long number) throws IOException {
    try (PolarFile file = fileSystem.open(path, CREATING)) {
      long from = file.size();
      if (from >= fileBytes) {
        return true;
      }
      file.allocateKeepingSize(0, fileBytes); // The size records how far it is zero-filled.
      try (Arena arena = Arena.ofConfined()) {
        MemorySegment zeros = arena.allocate(FillPace.FULL_SPEED.bytes(), RedoFormat.BLOCK_BYTES);
        FillPace pace = new FillPace((number - 1) * fileBytes, writtenLsn);
        for (long at = from; at < fileBytes; ) {
          if (preparer.stopping() && fileBytes - at > CLOSING_FILL_BYTES) {
            return false;
          }
          FillPace.Step next = pace.next(at, writtenLsn);
          if (next.pauseMillis() > 0) {
            pause(next.pauseMillis());
          }
          long step = Math.min(fileBytes - at, next.bytes() - at % RedoFormat.BLOCK_BYTES);
          file.write(at, zeros.asSlice(0, step));
          at += step;
        }
      }
      file.sync();
      return true;
    }
  }

  private List<FileStat> spares() throws IOException {
    return fileSystem.readdir(RedoFormat.DIRECTORY).stream()
        .filter(stat -> SPARE.matcher(stat.name()).matches() && stat.size() == fileBytes)
        .toList();
  }

  /** Removes or recycles the files that hold only LSNs below the bound. One thread at a time. */
  public void removeBelow(long lsn) throws IOException {
    List<Long> old =
        existing(fileSystem).stream().filter(number -> (number + 1) * fileBytes <= lsn).toList();
    int maxSpares = sparesToKeep();
    for (long number : old) {
      String path = RedoFormat.fileName(number);
      if (spares().size() < maxSpares && fileSystem.stat(path).size() == fileBytes) {
        fileSystem.rename(path, RedoFormat.spareName(number));
      } else {
        fileSystem.unlink(path);
      }
    }
    synchronized (this) {
      if (!old.isEmpty()) {
        notifyAll();
      }
      if (maxSpares == 0 && ready >= requested) { // The preparer is not about to use a spare.
        for (FileStat spare : spares()) {
          fileSystem.unlink(RedoFormat.path(spare.name()));
        }
      }
    }
  }

  /** When space is low, keeps a spare only if the preparer is waiting for one. */
  private int sparesToKeep() throws IOException {
    long availableBytes = fileSystem.space().freeBytes() + spares().size() * fileBytes;
    if (availableBytes >= 2 * SPARES * fileBytes) {
      return SPARES;
    }
    synchronized (this) {
      return ready < requested ? 1 : 0;
    }
  }

  /** The numbers of the existing redo files, in order. */
  public static List<Long> existing(FileSystem fileSystem) throws IOException {
    List<Long> numbers = new ArrayList<>();
    for (FileStat stat : fileSystem.readdir(RedoFormat.DIRECTORY)) {
      Matcher matcher = NAME.matcher(stat.name());
      if (matcher.matches()) {
        numbers.add(Long.parseLong(matcher.group(1)));
      }
    }
    return numbers;
  }

  @Override
  public void close() {
    preparer.stop();
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    preparer.join();
    try {
      if (current != null) {
        current.close();
      }
    } catch (IOException e) {
      throw new EngineException.StorageFailure("closing the redo file failed", e);
    }
  }
}
