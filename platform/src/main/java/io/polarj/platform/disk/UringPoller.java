package io.polarj.platform.disk;

import io.polarj.platform.linux.SystemError;
import io.polarj.platform.loop.GuestPoller;
import io.polarj.platform.loop.ThreadLoop;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The io_uring of one loop, shared by all of its devices. Requests accumulate while the loop runs
 * its tasks, and are submitted together. The loop sleeps in the ring, where a pending read of an
 * eventfd wakes it for its inbox. Confined to the loop's thread, except for {@link #wakeup}.
 */
final class UringPoller implements GuestPoller {
  private static final Logger LOG = LoggerFactory.getLogger(UringPoller.class);
  private static final int SUBMISSIONS = 256;
  private static final int SLOTS = 2048;
  private static final int COMPLETIONS = 2 * SLOTS;
  private static final long WAKEUP = -1;
  private static final int CLOSE_ROUNDS = 500;
  private static final long CLOSE_ROUND_NANOS = 10_000_000;

  /** Requests that outlived their ring. The kernel may still use their buffers, at any time. */
  private static final Queue<UringRequest> ABANDONED = new ConcurrentLinkedQueue<>();

  private final Arena arena = Arena.ofShared();
  private final RingMemory ring;
  private final int eventFd;
  private final MemorySegment eventTarget = arena.allocate(8, 8);
  private final MemorySegment one = arena.allocate(8, 8);
  private final AtomicBoolean wakeupPending = new AtomicBoolean();
  private final UringRequest[] slots = new UringRequest[SLOTS];
  private final int[] freeSlots = new int[SLOTS];
  private final ArrayDeque<UringRequest> backlog = new ArrayDeque<>();
  private int free = SLOTS;
  private IOException broken;
  private int signalFd = -1;

  private UringPoller() throws IOException {
    ring = new RingMemory(SUBMISSIONS, COMPLETIONS);
    eventFd = DeviceCalls.eventfd();
    if (eventFd < 0) {
      ring.close();
      throw new IOException("eventfd: " + SystemError.message(-eventFd));
    }
    one.set(ValueLayout.JAVA_LONG, 0, 1);
    for (int i = 0; i < SLOTS; i++) {
      freeSlots[i] = SLOTS - 1 - i;
    }
    armWakeup();
  }

  /** Returns the loop's ring, creating it if necessary. Call on the loop. */
  static UringPoller of(ThreadLoop loop) throws IOException {
    UringPoller present = loop.attached(UringPoller.class);
    if (present != null) {
      return present;
    }
    UringPoller made = new UringPoller();
    try {
      loop.attach(made);
    } catch (IllegalStateException taken) {
      made.close();
      throw new IOException(taken.getMessage(), taken);
    }
    return made;
  }

  /** Queues a request, which completes in a later {@link #poll}. */
  void submit(UringRequest request) {
    backlog.add(request);
    fillRing();
  }

  @Override
  public int poll() {
    if (broken != null) {
      return failBacklog();
    }
    fillRing();
    if (ring.unsubmitted() > 0 || ring.kernelHasWork()) {
      checked(ring.enter());
    }
    return reap();
  }

  @Override
  public void await(long timeoutNanos) {
    fillRing();
    if (broken == null && !ring.hasCompletion()) {
      checked(ring.enterAndWait(timeoutNanos));
    }
  }

  @Override
  public boolean hasRequestsInFlight() {
    return free < SLOTS;
  }

  @Override
  public void wakeup() {
    if (wakeupPending.compareAndSet(false, true)) {
      int written = DeviceCalls.write(eventFd, one);
      if (written < 0) {
        wakeupPending.set(false);
        throw new IllegalStateException("waking a loop: " + SystemError.message(-written));
      }
    }
  }

  @Override
  public int descriptor() {
    if (signalFd < 0) {
      int made = DeviceCalls.eventfd();
      int signals = made < 0 ? made : ring.signal(made);
      if (signals < 0) {
        LOG.warn(
            "io_uring cannot wake a loop that sleeps elsewhere: {}", SystemError.message(-signals));
      } else {
        signalFd = made;
      }
    }
    return signalFd;
  }

  @Override
  public boolean fallAsleep() {
    ring.signals(true);
    return !ring.hasCompletion() && !ring.kernelHasWork();
  }

  @Override
  public void wakeUp() {
    ring.signals(false);
  }

  /** Waits a bounded time for requests in flight, because the kernel writes into their buffers. */
  @Override
  public void close() {
    for (int i = 0; i < CLOSE_ROUNDS && free < SLOTS && broken == null; i++) {
      checked(ring.enterAndWait(CLOSE_ROUND_NANOS));
      reap();
    }
    ring.close();
    if (signalFd >= 0) {
      DeviceCalls.close(signalFd);
    }
    IOException ended = new IOException("the device's loop has ended");
    for (UringRequest request : slots) {
      if (request != null) {
        ABANDONED.add(request);
        request.fail(ended);
      }
    }
    while (!backlog.isEmpty()) {
      backlog.poll().fail(ended);
    }
  }

  private void fillRing() {
    while (broken == null && free > 0 && !backlog.isEmpty() && !ring.full()) {
      UringRequest request = backlog.poll();
      int slot = freeSlots[--free];
      slots[slot] = request;
      request.push(ring, slot);
    }
  }

  private void armWakeup() {
    ring.push(UringOperation.OP_READ, eventFd, 0, eventTarget.address(), 8, 0, WAKEUP);
  }

  private int reap() {
    int reaped = 0;
    while (reaped < COMPLETIONS && ring.hasCompletion()) {
      long at = ring.nextCompletion();
      long userData = ring.userData(at);
      int result = ring.result(at);
      ring.consumed();
      if (userData == WAKEUP) {
        wokenUp();
      } else {
        completed((int) userData, result);
      }
      reaped++;
    }
    return reaped;
  }

  private void wokenUp() {
    wakeupPending.set(false);
    if (ring.full()) {
      checked(ring.enter());
    }
    armWakeup();
  }

  private void completed(int slot, int result) {
    UringRequest request = slots[slot];
    slots[slot] = null;
    freeSlots[free++] = slot;
    if (request.ended(result)) {
      request.complete();
    } else {
      backlog.addFirst(request);
    }
  }

  /** Ignores transient errors. Any other fails all requests, which would otherwise wait forever. */
  private void checked(int result) {
    if (result >= 0) {
      return;
    }
    switch (-result) {
      case SystemError.EINTR, SystemError.EAGAIN, SystemError.EBUSY, SystemError.ETIME -> {}
      default -> {
        broken = new IOException("io_uring_enter: " + SystemError.message(-result));
        LOG.error("a loop's io_uring has failed; its disk I/O has stopped", broken);
      }
    }
  }

  /** Submitted requests keep their slots, which keeps their buffers alive. */
  private int failBacklog() {
    int failed = 0;
    for (int i = 0; i < SLOTS; i++) {
      if (slots[i] != null && slots[i].fail(broken)) {
        failed++;
      }
    }
    while (!backlog.isEmpty()) {
      backlog.poll().fail(broken);
      failed++;
    }
    return failed;
  }

  @Override
  public String toString() {
    return "its io_uring";
  }
}
