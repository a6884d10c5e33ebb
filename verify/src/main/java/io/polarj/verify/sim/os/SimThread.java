package io.polarj.verify.sim.os;

import static io.polarj.verify.sim.hooks.OperatingSystem.FOREVER;

import io.polarj.platform.loop.Timer;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A started thread. Each of its turns is an event on its process's loop. */
@NullMarked
final class SimThread {
  /** A longer wait ends early, which its caller must tolerate anyway. */
  private static final long MAX_WAIT_NANOS = 3_600_000_000_000L;

  private final SimOs os;
  private final SimProcess process;
  private final Coroutine coroutine;
  private final Runnable turn;
  private boolean blocked;
  private boolean permit;
  private long deadlineNanos;

  /** Outlives a wait, because most waits end early and the next has a later deadline. */
  private @Nullable Timer alarm;

  private long alarmNanos;

  SimThread(SimOs os, SimProcess process, Thread thread) {
    this.os = os;
    this.process = process;
    coroutine = new Coroutine(thread, this::run);
    turn = () -> os.giveTurn(this);
  }

  SimProcess process() {
    return process;
  }

  Thread thread() {
    return coroutine.thread();
  }

  List<StackTraceElement> stack() {
    return coroutine.stack();
  }

  void resume(Thread carrier) {
    coroutine.resume(carrier);
  }

  @SuppressWarnings("DoNotCall") // This is what starting the thread would do.
  private void run() {
    try {
      thread().run();
    } catch (Throwable e) {
      os.fail("the thread " + thread().getName() + " died", e);
    }
    if (alarm != null) {
      alarm.cancel();
    }
    coroutine.exit();
    os.ended(this);
  }

  Timer runAfter(long nanos) {
    return process.loop().schedule(nanos, turn);
  }

  /** Lets other threads run for that long, if this one can be suspended. */
  void pause(long nanos) {
    Timer next = runAfter(nanos);
    if (!Coroutine.suspend()) {
      next.cancel();
    }
  }

  void park(long timeoutNanos) {
    if (!permit && !thread().isInterrupted() && timeoutNanos > 0) {
      block(timeoutNanos);
    }
    permit = false;
  }

  void unpark() {
    permit = true;
    wake();
  }

  /** Waits for {@link #wake} or the timeout. The caller checks its condition again. */
  void block(long timeoutNanos) {
    blocked = true;
    deadlineNanos =
        timeoutNanos == FOREVER ? FOREVER : now() + Math.min(timeoutNanos, MAX_WAIT_NANOS);
    setAlarm();
    if (!Coroutine.suspend()) {
      throw os.escaped("blocked in a class initializer or under a native method");
    }
  }

  void wake() {
    if (blocked) {
      blocked = false;
      runAfter(os.wakeUpNanos());
    }
  }

  private void setAlarm() {
    if (deadlineNanos == FOREVER || (alarm != null && alarmNanos <= deadlineNanos)) {
      return;
    }
    if (alarm != null) {
      alarm.cancel();
    }
    alarmNanos = deadlineNanos;
    alarm = process.loop().schedule(deadlineNanos - now(), this::ring);
  }

  private void ring() {
    alarm = null;
    if (blocked && now() >= deadlineNanos) {
      blocked = false;
      turn.run();
    } else if (blocked) {
      setAlarm();
    }
  }

  private long now() {
    return process.loop().clock().nanoTime();
  }
}
