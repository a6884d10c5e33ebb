package io.polarj.pfs.volume;

import io.polarj.pfs.device.IoWait;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.platform.disk.IoCallback;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;

/**
 * Completes every transfer on a single thread, like a PolarSwitch loop, and can hold one write
 * back.
 */
final class LoopedDevice implements VolumeDevice {
  private static final long JOURNAL = 1 << 20;
  private final VolumeDevice inner;
  private final int journalBytes;
  final ExecutorService loop = Executors.newSingleThreadExecutor();

  /** The first write to a matching offset is held until {@link #held} is run. */
  volatile LongPredicate holds = offset -> false;

  volatile Runnable held;

  /** The number of journal writes started. */
  final AtomicInteger batches = new AtomicInteger();

  /** Whether the latest transfer was issued by a thread that blocks on it. */
  volatile boolean waitedFor;

  LoopedDevice(VolumeDevice inner, int journalBytes) {
    this.inner = inner;
    this.journalBytes = journalBytes;
  }

  @Override
  public long size() {
    return inner.size();
  }

  @Override
  public boolean readOnly() {
    return inner.readOnly();
  }

  @Override
  public void read(long offset, MemorySegment target, IoCallback done) {
    waitedFor = done instanceof IoWait wait && wait.mayBlockInKernel();
    loop.execute(() -> inner.read(offset, target, done));
  }

  @Override
  public void write(long offset, MemorySegment source, IoCallback done) {
    waitedFor = done instanceof IoWait wait && wait.mayBlockInKernel();
    if (inJournal(offset)) {
      batches.incrementAndGet();
    }
    loop.execute(() -> {
      if (holds.test(offset)) {
        holds = later -> false;
        held = () -> inner.write(offset, source, done);
      } else {
        inner.write(offset, source, done);
      }
    });
  }

  @Override
  public void close() {
    inner.close();
  }

  boolean inJournal(long offset) {
    return offset >= JOURNAL && offset < JOURNAL + journalBytes;
  }
}
