package io.polarj.platform.disk;

import io.polarj.platform.linux.SystemError;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads through a pool of small io_urings, because {@code pread} has no deadline and a hung disk
 * must not hold the caller. While a read is overdue, no other starts.
 *
 * <p>Each read opens the file. That costs a few microseconds, and lets an operator replace or
 * unmount the disk of a stopped owner.
 */
@NullMarked
public final class UringDiskReader implements DiskReader {
  private static final Logger LOG = LoggerFactory.getLogger(UringDiskReader.class);
  private static final int MAX_RINGS = 32;

  /** Reads that were overdue at a close. The kernel may still fill their buffers, at any time. */
  private static final Queue<Ring> ABANDONED = new ConcurrentLinkedQueue<>();

  private record Ring(RingMemory queues, MemorySegment buffer) {
    /** The result of the completed read. */
    int reap() {
      int result = queues.result(queues.nextCompletion());
      queues.consumed();
      return result;
    }
  }

  private final String path;
  private final long limitNanos;
  private final AtomicBoolean reported = new AtomicBoolean();
  // Guarded by this.
  private final ArrayDeque<Ring> idle = new ArrayDeque<>();
  private final List<Ring> overdue = new ArrayList<>();
  private int ringsLeft = MAX_RINGS;
  private boolean closed;

  public UringDiskReader(Path path, Duration limit) {
    this.path = path.toString();
    this.limitNanos = limit.toNanos();
  }

  @Override
  public boolean read(long offset, MemorySegment target) {
    if (target.byteSize() > MAX_READ_BYTES) {
      throw new IllegalArgumentException("a read of " + target.byteSize() + " bytes");
    }
    Ring ring = take();
    if (ring == null) {
      return false;
    }
    int fd = DeviceCalls.openDirectForReading(path);
    if (fd < 0) {
      report("open: " + SystemError.message(-fd));
      release(ring);
      return false;
    }
    try {
      return read(ring, fd, offset, target);
    } finally {
      DeviceCalls.close(fd);
    }
  }

  private boolean read(Ring ring, int fd, long offset, MemorySegment target) {
    int length = (int) target.byteSize();
    RingMemory queues = ring.queues;
    queues.push(UringOperation.OP_READ, fd, offset, ring.buffer.address(), length, 0, 0);
    long deadline = System.nanoTime() + limitNanos;
    int entered = queues.enterAndWait(limitNanos);
    if (queues.unsubmitted() > 0) { // A later submission would use a closed descriptor.
      report("io_uring_enter: " + SystemError.message(-entered));
      queues.close();
      return false;
    }
    while (!queues.hasCompletion()) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        leave(ring);
        return false;
      }
      var _ = queues.enterAndWait(left); // A signal ends the wait early.
    }
    int result = ring.reap();
    if (result == length) {
      MemorySegment.copy(ring.buffer, 0, target, 0, length);
    } else {
      report(result < 0 ? SystemError.message(-result) : "the file ends before " + offset);
    }
    release(ring);
    return result == length;
  }

  private synchronized @Nullable Ring take() {
    while (!overdue.isEmpty() && overdue.getLast().queues.hasCompletion()) {
      Ring ring = overdue.removeLast();
      var _ = ring.reap();
      idle.push(ring);
    }
    if (closed || !overdue.isEmpty()) {
      return null;
    }
    return idle.isEmpty() && ringsLeft > 0 ? newRing() : idle.poll();
  }

  private @Nullable Ring newRing() {
    try {
      RingMemory queues = RingMemory.forAnyThread();
      ringsLeft--;
      return new Ring(queues, MemorySegment.ofBuffer(AlignedBuffers.allocate(MAX_READ_BYTES)));
    } catch (IOException e) {
      ringsLeft = 0;
      report(String.valueOf(e.getMessage()));
      return null;
    }
  }

  private synchronized void release(Ring ring) {
    if (closed) {
      ring.queues.close();
    } else {
      idle.push(ring);
    }
  }

  private synchronized void leave(Ring ring) {
    (closed ? ABANDONED : overdue).add(ring);
  }

  private void report(String cause) {
    if (!reported.getAndSet(true)) {
      LOG.info("{} could not be read directly, so its owner was asked: {}", path, cause);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    idle.forEach(ring -> ring.queues.close());
    idle.clear();
    ABANDONED.addAll(overdue);
    overdue.clear();
  }
}
