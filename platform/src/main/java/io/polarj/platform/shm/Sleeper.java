package io.polarj.platform.shm;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/**
 * A slot in which a thread sleeps until another process rings for it, so that no loop has to wake
 * up to relay the event. It belongs to one thread at a time. A late ring for the previous thread
 * causes a spurious wake-up.
 */
public final class Sleeper {
  /** Sleeps are bounded, because a faulty peer may corrupt the futex word. */
  private static final MemorySegment MAX_SLEEP = Arena.ofAuto().allocate(16, 8);

  static {
    MAX_SLEEP.set(ValueLayout.JAVA_LONG, 0, 1);
  }

  private final Doorbell doorbell;
  private final int number;
  private final Queue<Sleeper> free;

  Sleeper(Doorbell doorbell, int number, Queue<Sleeper> free) {
    this.doorbell = doorbell;
    this.number = number;
    this.free = free;
  }

  /** The argument for {@link Doorbell#ring(int)}, from 1. */
  public int number() {
    return number;
  }

  /**
   * Sleeps until rung, unless {@code awaited} finds that the event has already happened. A ring
   * after that check is not missed. May return early.
   */
  public void sleepUnless(BooleanSupplier awaited) {
    doorbell.setState(number, Doorbell.ASLEEP);
    if (!awaited.getAsBoolean()) {
      doorbell.sleep(number, MAX_SLEEP);
    }
    doorbell.setState(number, Doorbell.AWAKE);
  }

  /** Wakes the sleeper from any thread of this process. */
  public void wake() {
    doorbell.wake(number);
  }

  /** Releases the slot for another thread. */
  public void leave() {
    free.add(this);
  }
}
