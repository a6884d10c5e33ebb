package io.polarj.verify.sim.os;

import static io.polarj.verify.sim.hooks.OperatingSystem.FOREVER;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Java's monitors, for simulated threads. Identity hashes are useless here, and few monitors are in
 * use at one time, so they are kept in lists.
 */
@NullMarked
final class Monitors {
  private record Use(Object monitor, SimThread thread) {}

  /** A monitor appears once for each time that its owner has entered it. */
  private final List<Use> held = new ArrayList<>();

  private final List<Use> entering = new ArrayList<>();
  private final List<Use> waiting = new ArrayList<>();

  Monitors() {
    var _ = Use.class.getName(); // Loading it later would enter a monitor, which needs it.
  }

  @Nullable SimThread owner(Object monitor) {
    int at = find(held, monitor);
    return at < 0 ? null : held.get(at).thread();
  }

  boolean holdsAny(SimThread thread) {
    for (Use use : held) {
      if (use.thread() == thread) {
        return true;
      }
    }
    return false;
  }

  void enter(Object monitor, SimThread thread) {
    Use use = new Use(monitor, thread);
    for (SimThread owner; (owner = owner(monitor)) != null && owner != thread; ) {
      entering.add(use);
      thread.block(FOREVER);
      entering.removeIf(other -> other == use);
    }
    held.add(use);
  }

  void exit(Object monitor) {
    held.remove(find(held, monitor));
    for (int i = 0; i < entering.size(); i++) {
      if (entering.get(i).monitor() == monitor) {
        entering.get(i).thread().wake();
      }
    }
  }

  void await(Object monitor, SimThread thread, long timeoutNanos) throws InterruptedException {
    if (owner(monitor) != thread) {
      throw new IllegalMonitorStateException();
    }
    int depth = 0;
    for (; owner(monitor) == thread; depth++) {
      exit(monitor);
    }
    Use use = new Use(monitor, thread);
    waiting.add(use);
    long start = System.nanoTime();
    long left = Math.max(1, timeoutNanos);
    while (left > 0 && !thread.thread().isInterrupted() && isWaiting(use)) {
      thread.block(left);
      left = timeoutNanos == FOREVER ? FOREVER : timeoutNanos - (System.nanoTime() - start);
    }
    boolean signalled = !waiting.removeIf(other -> other == use);
    for (; depth > 0; depth--) {
      enter(monitor, thread);
    }
    if (!signalled && Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  private boolean isWaiting(Use use) {
    return waiting.stream().anyMatch(other -> other == use);
  }

  void signal(Object monitor, boolean all) {
    for (int at; (at = find(waiting, monitor)) >= 0; ) {
      waiting.remove(at).thread().wake();
      if (!all) {
        return;
      }
    }
  }

  /** Releases the monitors of a killed process, since some belong to shared static fields. */
  void forget(SimProcess process) {
    List.of(held, entering, waiting)
        .forEach(uses -> uses.removeIf(use -> use.thread().process() == process));
    entering.forEach(use -> use.thread().wake());
  }

  private static int find(List<Use> uses, Object monitor) {
    int at = uses.size() - 1;
    while (at >= 0 && uses.get(at).monitor() != monitor) {
      at--;
    }
    return at;
  }
}
