package io.polarj.verify.sim.cluster;

import io.polarj.verify.sim.os.Tcp;
import java.util.ArrayDeque;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a socket has received for a thread with blocking I/O. */
@NullMarked
final class Inbox implements Tcp.Receiver {
  private final ArrayDeque<byte[]> arrived = new ArrayDeque<>();
  private @Nullable Thread reader;
  private boolean closed;

  @Override
  public void received(byte[] bytes) {
    arrived.add(bytes);
    wakeUp();
  }

  @Override
  public void closed() {
    closed = true;
    wakeUp();
  }

  boolean isClosed() {
    return closed;
  }

  void wakeUp() {
    LockSupport.unpark(reader);
  }

  /** Returns null after the timeout, at the end of the stream, or once {@code stop} holds. */
  byte @Nullable [] take(long timeoutNanos, BooleanSupplier stop) {
    reader = Thread.currentThread();
    long start = System.nanoTime();
    long left = timeoutNanos;
    while (!stop.getAsBoolean() && arrived.isEmpty() && !closed && left > 0) {
      LockSupport.parkNanos(left);
      left = timeoutNanos - (System.nanoTime() - start);
    }
    reader = null;
    return arrived.poll();
  }
}
