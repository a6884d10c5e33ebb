package io.polarj.engine.space;

import io.polarj.engine.buffer.Tablespace;
import io.polarj.engine.buffer.Zeros;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.redo.OutOfSpaceState;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps space on the volume for the work that ends an out-of-space state: rollback, DROP, TRUNCATE
 * and OPTIMIZE. An empty file holds the blocks. Ordinary work may grow a tablespace only while the
 * reserve is complete; work inside {@link #use} deletes the file if nothing else is free.
 *
 * <p>The reserve has a fixed part, and grows with the {@link #claim}s of transactions whose
 * rollback needs pages. Thread-safe.
 */
public final class SpaceReserve {
  public static final String PATH = "/reserve";

  private static final Logger LOG = LoggerFactory.getLogger(SpaceReserve.class);
  private static final String PROBE_PATH = "/reserve-probe";
  private static final long PROBE_BYTES = 64 << 10;
  private static final long MIN_BYTES = 1 << 20;
  private static final long MAX_BYTES = 32 << 20;
  private static final int VOLUME_FRACTION = 32;
  private static final ScopedValue<Boolean> USABLE = ScopedValue.newInstance();

  private final FileSystem fileSystem;
  private final long fixedBytes;
  private final AtomicLong claimedBytes = new AtomicLong();

  /** Why ordinary growth was last refused; null once it is possible again. */
  private volatile String refusal;

  /** Changed under the monitor. */
  private volatile long heldBytes;

  private volatile long inheritedBytes;

  public SpaceReserve(FileSystem fileSystem) {
    this.fileSystem = fileSystem;
    try {
      fixedBytes =
          Math.clamp(fileSystem.space().totalBytes() / VOLUME_FRACTION, MIN_BYTES, MAX_BYTES);
      heldBytes = fileSystem.exists(PATH) ? fileSystem.stat(PATH).allocatedBytes() : 0;
    } catch (IOException e) {
      throw new EngineException.StorageFailure(PATH + " cannot be read", e);
    }
    inheritedBytes = heldBytes;
  }

  /** Runs work whose page allocations, on this thread, may use the reserve. */
  public static void use(Runnable work) {
    ScopedValue.where(USABLE, true).run(work);
  }

  /** Whether this thread is inside {@link #use}. */
  static boolean isUsable() {
    return USABLE.isBound();
  }

  /** Gives work for another thread the calling thread's right to use the reserve. */
  public static Runnable inherited(Runnable work) {
    return USABLE.isBound() ? () -> use(work) : work;
  }

  /** Allocates space for this many pages if necessary. Throws {@code NoSpace}. */
  void grow(Tablespace space, int pages) {
    if (space.hasPages(pages)) {
      return;
    }
    try {
      if (USABLE.isBound()) {
        growFromReserve(space, pages);
      } else {
        fill();
        space.ensurePages(pages);
      }
    } catch (EngineException.NoSpace e) {
      throw refused(e);
    }
  }

  private void growFromReserve(Tablespace space, int pages) {
    try {
      space.ensurePages(pages); // without the monitor, so that several files can grow at once
    } catch (EngineException.NoSpace _) {
      releaseAndGrow(space, pages);
    }
  }

  /** Tries again first, because another thread may have released the reserve. */
  private synchronized void releaseAndGrow(Tablespace space, int pages) {
    try {
      space.ensurePages(pages);
    } catch (EngineException.NoSpace e) {
      if (heldBytes == 0) {
        throw e;
      }
      LOG.warn("the volume is full; {} grows from the reserve", space.path());
      release();
      space.ensurePages(pages);
    }
  }

  /** Reserves space for a rollback. Throws {@code NoSpace}, and has then claimed nothing. */
  public void claim(long bytes) {
    claimedBytes.addAndGet(bytes);
    try {
      fill();
    } catch (EngineException e) {
      unclaim(bytes);
      throw e;
    }
  }

  public void unclaim(long bytes) {
    claimedBytes.addAndGet(-bytes);
  }

  /** The transactions of the previous run have ended, and with them their claims. */
  public void releaseInheritedClaims() {
    inheritedBytes = 0;
  }

  /** Claims share half of the fixed part, so that small ones change no file. */
  private long targetBytes() {
    return Math.max(fixedBytes, fixedBytes / 2 + claimedBytes.get());
  }

  private void fill() {
    if (heldBytes >= targetBytes()) {
      return;
    }
    synchronized (this) {
      long target = Math.ceilDiv(targetBytes(), MIN_BYTES) * MIN_BYTES;
      if (heldBytes < target) {
        allocate(target);
        heldBytes = target;
      }
    }
  }

  private void allocate(long target) {
    try (PolarFile file = openIfFree(PATH, target - heldBytes)) {
      file.allocateKeepingSize(heldBytes, target - heldBytes);
    } catch (IOException e) {
      throw failure("the reserve for rollbacks cannot be allocated", e);
    }
  }

  /** Throws {@code NoSpace} unless both the volume and its disks have a free block. */
  private void probe() {
    try (PolarFile file = openIfFree(PROBE_PATH, PROBE_BYTES)) {
      Zeros.write(file, 0, PROBE_BYTES);
    } catch (IOException e) {
      throw failure(PROBE_PATH + " cannot be written", e);
    }
    remove(PROBE_PATH);
  }

  /** Checks first, because a failed allocation may keep a part of the blocks. */
  private PolarFile openIfFree(String path, long bytes) throws IOException {
    if (fileSystem.space().freeBytes() < bytes) {
      throw new PfsException(Errno.ENOSPC, "the volume is full");
    }
    return fileSystem.open(path, Set.of(OpenMode.WRITE, OpenMode.CREATE));
  }

  private void release() {
    heldBytes = 0;
    remove(PATH);
  }

  private void remove(String path) {
    try {
      if (fileSystem.exists(path)) {
        fileSystem.unlink(path);
      }
    } catch (IOException e) {
      throw failure(path + " cannot be removed", e);
    }
  }

  private static EngineException failure(String what, IOException e) {
    String message = OutOfSpaceState.outOfSpaceMessage(e);
    return message == null
        ? new EngineException.StorageFailure(what, e)
        : new EngineException.NoSpace(what + ": " + message, e);
  }

  private EngineException.NoSpace refused(EngineException.NoSpace e) {
    if (refusal == null) {
      LOG.error("{}. Drop or truncate tables, or add disks", e.getMessage());
    }
    refusal = e.getMessage();
    return new EngineException.NoSpace(explained(e.getMessage()), e);
  }

  /** Adds the reserve to an out-of-space message, because the volume does not count it as free. */
  public String explained(String message) {
    long held = heldBytes;
    return held == 0
        ? message
        : "%s; the volume also holds a reserve of %d MiB, which only rollback, DROP, TRUNCATE and OPTIMIZE TABLE may use"
            .formatted(message, Math.ceilDiv(held, 1 << 20));
  }

  /** Why tables currently cannot grow. */
  public Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** Resizes the reserve, and ends a {@link #refusal} once there is free space. Call it often. */
  public synchronized void maintain() {
    try {
      if (heldBytes > Math.max(inheritedBytes, 2 * targetBytes())) {
        release();
      }
      fill();
      if (refusal != null) {
        probe();
        refusal = null;
        LOG.info("tables can grow again");
      }
    } catch (EngineException.NoSpace e) {
      refusal = Objects.requireNonNullElse(refusal, e.getMessage());
    }
  }
}
