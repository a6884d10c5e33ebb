package io.polarj.pfs.device;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Lets a thread wait for one transfer. The wait is uninterruptible and preserves the flag. */
public final class IoWait implements IoCallback {
  private static final Object OK = new Object();
  private static final int SPINS = 50;
  private final Thread thread = Thread.currentThread();
  private Parker parker;
  private ReplyPolling polling;
  private volatile Object outcome;

  /** A way to sleep that a device supplies if it can wake the thread faster than unparking does. */
  public interface Parker {
    /**
     * Sleeps until the condition holds. Runs on the waiting thread, which may itself complete the
     * transfer.
     */
    void sleepUntil(BooleanSupplier over);

    /** Signals completion. The thread may have stopped waiting already. Thread-safe. */
    void wake();
  }

  /**
   * Whether the caller is the waiting thread and may block in a system call. A virtual thread may
   * not, because it would pin its carrier.
   */
  public boolean mayBlockInKernel() {
    return thread == Thread.currentThread() && !thread.isVirtual();
  }

  /** Sets where the thread will sleep. The device calls it before it starts the transfer. */
  public void parkIn(Parker place) {
    parker = place;
  }

  /** Lets the thread poll before it parks. The device calls it before it starts the transfer. */
  public void pollWith(ReplyPolling shared) {
    polling = shared;
  }

  /** Thread-safe and non-blocking. */
  @Override
  public void completed(IOException error) {
    outcome = error == null ? OK : DeviceIo.asDeviceError(error);
    if (parker == null) {
      LockSupport.unpark(thread);
    } else {
      parker.wake();
    }
  }

  /** Whether the transfer has completed successfully. Thread-safe. */
  public boolean succeeded() {
    return outcome == OK;
  }

  public void await(String what, long offset) throws IOException {
    for (int i = 0; i < SPINS && outcome == null; i++) {
      Thread.onSpinWait();
    }
    if (parker != null) {
      parker.sleepUntil(() -> outcome != null);
    } else if (polling != null) {
      polling.pollUntil(() -> outcome != null);
    }
    boolean interrupted = false;
    while (outcome == null) {
      LockSupport.park(this);
      interrupted |= Thread.interrupted();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (outcome instanceof PfsException known) {
      throw new PfsException(known.errno(), known.reason(), known);
    }
    if (outcome instanceof IOException error) {
      throw new PfsException(
          Errno.EIO, what + " at volume offset " + offset + ": " + error.getMessage(), error);
    }
  }
}
