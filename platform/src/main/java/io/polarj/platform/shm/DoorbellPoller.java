package io.polarj.platform.shm;

import io.polarj.platform.loop.GuestPoller;
import io.polarj.platform.loop.ThreadLoop;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * Lets a loop poll rings that other processes fill, and sleep on a {@link Doorbell} that they ring.
 * The loop's idle mode decides how long it polls first. Confined to the loop's thread, except for
 * {@link #wakeup} and {@link #sleeper}.
 */
public final class DoorbellPoller implements GuestPoller {
  /** A queue that other processes fill. */
  public interface Source {
    /** Processes a bounded amount of pending work, and returns how much. */
    int poll();

    /** Whether there is pending work. */
    boolean pending();
  }

  private final Arena arena = Arena.ofShared();
  private final MemorySegment timeout = arena.allocate(16, 8);
  private final Doorbell doorbell;
  private final List<Source> sources = new ArrayList<>();
  private final Queue<Sleeper> sleepers = new ArrayBlockingQueue<>(Doorbell.MAX_SLEEPERS);
  private volatile boolean nudged;

  private DoorbellPoller(Doorbell doorbell) {
    this.doorbell = doorbell;
    for (int number = 1; number <= Doorbell.MAX_SLEEPERS; number++) {
      sleepers.add(new Sleeper(doorbell, number, sleepers));
    }
  }

  /** Returns the loop's poller, creating it if necessary. Call on the loop. */
  public static DoorbellPoller of(ThreadLoop loop) throws IOException {
    DoorbellPoller known = loop.attached(DoorbellPoller.class);
    if (known != null) {
      return known;
    }
    DoorbellPoller made = new DoorbellPoller(Doorbell.create());
    try {
      loop.attach(made);
    } catch (IllegalStateException taken) {
      made.close();
      throw new IOException(taken.getMessage(), taken);
    }
    return made;
  }

  public SharedMemory.Name name() {
    return doorbell.name();
  }

  /** Takes a sleeper slot for a thread, or returns null if all are in use. Thread-safe. */
  public Sleeper sleeper() {
    return sleepers.poll();
  }

  public void add(Source source) {
    sources.add(source);
  }

  public void remove(Source source) {
    sources.remove(source);
  }

  /** A source may add and remove others, and itself. */
  @Override
  public int poll() {
    int found = 0;
    for (int i = sources.size() - 1; i >= 0; i--) {
      if (i < sources.size()) {
        found += sources.get(i).poll();
      }
    }
    return found;
  }

  /** The loop sets its word before its last check, and producers read it after publishing. */
  @Override
  public void await(long timeoutNanos) {
    doorbell.setState(Doorbell.LOOP, Doorbell.ASLEEP);
    if (!nudged && !pending()) {
      timeout.set(ValueLayout.JAVA_LONG, 0, timeoutNanos / 1_000_000_000L);
      timeout.set(ValueLayout.JAVA_LONG, 8, timeoutNanos % 1_000_000_000L);
      doorbell.sleep(Doorbell.LOOP, timeout);
    }
    doorbell.setState(Doorbell.LOOP, Doorbell.AWAKE);
    nudged = false;
  }

  @Override
  public int descriptor() {
    return doorbell.descriptor();
  }

  @Override
  public boolean fallAsleep() {
    doorbell.setState(Doorbell.LOOP, Doorbell.ASLEEP_AT_PIPE);
    return !pending();
  }

  @Override
  public void wakeUp() {
    doorbell.wokenUp();
  }

  private boolean pending() {
    for (int i = 0; i < sources.size(); i++) {
      if (sources.get(i).pending()) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean hasRequestsInFlight() {
    return false;
  }

  @Override
  public void wakeup() {
    nudged = true;
    doorbell.ring();
  }

  @Override
  public void close() {
    sources.clear();
    doorbell.close();
    arena.close();
  }

  @Override
  public String toString() {
    return "a doorbell";
  }
}
