package io.polarj.pfs.volume;

import io.polarj.pfs.volume.meta.InodeState;
import java.util.concurrent.locks.StampedLock;

/**
 * The locks that an operation holds on a file, from before it reads the extent map until it ends.
 * The growth lock is taken first and released last, by the same thread. The I/O lock may be
 * released by any thread, since transfers complete anywhere.
 */
record FileLocks(InodeState state, long stamp, boolean growing, Runnable afterRelease)
    implements AutoCloseable {
  private FileLocks(InodeState state, long stamp, boolean growing) {
    this(state, stamp, growing, () -> {});
  }

  /** For transfers within allocated blocks. */
  static FileLocks shared(InodeState state) {
    return new FileLocks(state, state.io().readLock(), false);
  }

  /** Like {@link #shared}, but returns null instead of waiting. */
  static FileLocks tryShared(InodeState state) {
    long stamp = state.io().tryReadLock();
    return stamp == 0 ? null : new FileLocks(state, stamp, false);
  }

  /** For allocating blocks while other transfers continue. */
  static FileLocks growing(InodeState state) {
    state.growth().lock();
    return new FileLocks(state, state.io().readLock(), true);
  }

  /** Like {@link #growing}, but exclusive if no transfer is in flight. */
  static FileLocks growingExclusive(InodeState state) {
    state.growth().lock();
    long stamp = state.io().tryWriteLock();
    return new FileLocks(state, stamp == 0 ? state.io().readLock() : stamp, true);
  }

  /** Exclusive access, for freeing blocks and for partial writes to the last sector or a hole. */
  static FileLocks exclusive(InodeState state) {
    state.growth().lock();
    return new FileLocks(state, state.io().writeLock(), true);
  }

  FileLocks withAfterRelease(Runnable action) {
    return new FileLocks(state, stamp, growing, action);
  }

  boolean isExclusive() {
    return StampedLock.isWriteLockStamp(stamp);
  }

  @Override
  public void close() {
    state.io().unlock(stamp);
    if (growing) {
      state.growth().unlock();
    }
    afterRelease.run();
  }
}
