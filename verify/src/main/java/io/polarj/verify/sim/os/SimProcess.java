package io.polarj.verify.sim.os;

import io.polarj.platform.sim.SimLoop;
import io.polarj.verify.sim.hooks.Hooks;
import io.polarj.verify.sim.rewrite.Rewriter;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** A set of threads and events that are frozen and killed together. A thread's children join it. */
@NullMarked
public final class SimProcess {
  private final SimOs os;
  private final Machine machine;
  private final SimLoop loop;
  private final long pid;
  private final Map<String, Object> staticFields = new HashMap<>();
  private final Map<Long, Runnable> cleanups = new TreeMap<>();
  private long nextCleanup;

  SimProcess(SimOs os, Machine machine, SimLoop loop) {
    this.os = os;
    this.machine = machine;
    this.loop = loop;
    pid = os.nextPid();
  }

  public Machine machine() {
    return machine;
  }

  /** Runs sans-I/O code in this process, without a thread. */
  public SimLoop loop() {
    return loop;
  }

  public long pid() {
    return pid;
  }

  public boolean alive() {
    return !loop.dead();
  }

  public void spawn(String name, Runnable task) {
    os.start(new Thread(task, name), this);
  }

  /** Releases a resource when the process is killed. The result cancels that. */
  public Runnable onKill(Runnable cleanup) {
    long key = nextCleanup++;
    cleanups.put(key, cleanup);
    return () -> cleanups.remove(key);
  }

  /** As SIGSTOP, and SIGCONT after that time. */
  public void freeze(Duration duration) {
    loop.pause(duration.toNanos());
  }

  /** As SIGKILL. The caller must belong to another process. */
  public void kill() {
    loop.kill();
    os.killed(this);
    List<Runnable> pending = List.copyOf(cleanups.values());
    cleanups.clear();
    staticFields.clear();
    pending.forEach(Runnable::run);
  }

  Object staticField(Class<?> owner, String name) {
    String key = owner.getName() + "." + name;
    if (!staticFields.containsKey(key)) {
      Hooks.withoutPreemption(() -> initialize(owner));
    }
    return Objects.requireNonNull(staticFields.get(key));
  }

  void setStaticField(Object value, Class<?> owner, String name) {
    staticFields.put(owner.getName() + "." + name, value);
  }

  private static void initialize(Class<?> owner) {
    try {
      Method initializer = owner.getMethod(Rewriter.PROCESS_INITIALIZER);
      initializer.setAccessible(true);
      initializer.invoke(null);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot initialize " + owner + " for a process", e);
    }
  }

  @Override
  public String toString() {
    return loop.name();
  }
}
