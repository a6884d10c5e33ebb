package io.polarj.platform.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * A shared arena for buffers that are handed to a device, and whose owner may be closed while
 * another thread waits for that device. The waiting thread holds a {@link Pin}. Closing never
 * waits, since storage may be unreachable: the last pin frees the memory instead. Thread-safe.
 */
@NullMarked
public final class IoArena implements Arena {
  private static final int CLOSED = 1;
  private static final int PIN = 2;

  /** Keeps the memory allocated. Close it exactly once, after the transfer has completed. */
  public interface Pin extends AutoCloseable {
    @Override
    void close();
  }

  private final Arena arena = Arena.ofShared();
  private final AtomicInteger state = new AtomicInteger();
  private final Pin pin = this::unpin;

  /** Throws IllegalStateException once the arena is closed, as an access to its memory would. */
  public Pin pin() {
    if ((state.getAndUpdate(now -> (now & CLOSED) == 0 ? now + PIN : now) & CLOSED) != 0) {
      throw new IllegalStateException("the owner of these I/O buffers is closed");
    }
    return pin;
  }

  private void unpin() {
    if (state.addAndGet(-PIN) == CLOSED) {
      arena.close();
    }
  }

  @Override
  public MemorySegment allocate(long byteSize, long byteAlignment) {
    return arena.allocate(byteSize, byteAlignment);
  }

  @Override
  public MemorySegment.Scope scope() {
    return arena.scope();
  }

  @Override
  public void close() {
    if (state.getAndUpdate(now -> now | CLOSED) == 0) {
      arena.close();
    }
  }
}
