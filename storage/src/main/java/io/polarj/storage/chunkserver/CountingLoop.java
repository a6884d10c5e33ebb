package io.polarj.storage.chunkserver;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Probe;
import io.polarj.platform.loop.Timer;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One ChunkServer's view of an event loop that it may share with others. Counts probe events for
 * {@link ChunkServer#metrics}, and reports tasks that throw.
 */
final class CountingLoop implements EventLoop {
  private final EventLoop loop;
  private final Consumer<RuntimeException> onFailure;
  private final TreeMap<String, Long> events = new TreeMap<>();

  CountingLoop(EventLoop loop, Consumer<RuntimeException> onFailure) {
    this.onFailure = onFailure;
    this.loop = loop;
  }

  /** The count of each probe, by its lower-case name. Call on the loop. */
  Map<String, Long> events() {
    return events;
  }

  @Override
  public void reached(Probe probe) {
    events.merge(probe.name().toLowerCase(Locale.ROOT), 1L, Long::sum);
    loop.reached(probe);
  }

  @Override
  public Clock clock() {
    return loop.clock();
  }

  @Override
  public void execute(Runnable task) {
    loop.execute(() -> run(task));
  }

  @Override
  public Timer schedule(long delayNanos, Runnable task) {
    return loop.schedule(delayNanos, () -> run(task));
  }

  private void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      onFailure.accept(e);
      throw e;
    }
  }

  @Override
  public boolean ended() {
    return loop.ended();
  }

  @Override
  public boolean inLoop() {
    return loop.inLoop();
  }
}
