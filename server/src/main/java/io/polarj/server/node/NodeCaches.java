package io.polarj.server.node;

import io.polarj.engine.api.Engine;
import io.polarj.engine.buffer.InheritedPages;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.SharedHotPages;
import io.polarj.engine.kernel.WarmStart;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.loop.PeriodicTask;
import io.polarj.sql.metadata.variable.CacheVariables;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.metadata.variable.VariableValues;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the caches of a node's engines at the sizes of the {@link CacheVariables}, and warms each
 * engine that begins to serve. It polls, because SET PERSIST reaches a replica through its redo,
 * and a replica can replace its caches at any time. Thread-safe.
 */
@NullMarked
final class NodeCaches implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeCaches.class);
  private static final long POLL_MILLIS = 500;
  private static final long SHRINK_PAUSE_NANOS = 10_000_000;
  private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(10);

  /** An engine that serves clients, and its mount. */
  record Serving(Engine engine, FileSystem volume) {}

  private final GlobalVariables globals;
  private final Supplier<List<Serving>> engines;
  private final Path ownFile;
  private final HotPageFile ownList;
  private final ScheduledExecutorService resizer = thread("cache-resizer");

  /** Can wait for storage indefinitely, so no other thread waits for it. */
  private final ScheduledExecutorService warmer = thread("cache-warmer");

  // Confined to the warmer once it has started.
  private final SharedHotPages sharedList = new SharedHotPages();
  private WeakReference<@Nullable Engine> warmed = new WeakReference<>(null);
  private long deferredMillis;

  /** {@code engines} lists a promoted node's primary before its replica. */
  NodeCaches(GlobalVariables globals, Path ownFile, Supplier<List<Serving>> engines) {
    this.globals = globals;
    this.engines = engines;
    this.ownFile = ownFile;
    ownList = new HotPageFile(ownFile, () -> current().map(Serving::engine));
  }

  private static ScheduledExecutorService thread(String name) {
    return Executors.newSingleThreadScheduledExecutor(
        Thread.ofPlatform().daemon().name(name).factory());
  }

  private Optional<Serving> current() {
    return engines.get().stream().findFirst();
  }

  /** Call once the node serves. A restarted node prefers its own list to the primary's. */
  void start() {
    resizeStep();
    if (Files.exists(ownFile)) {
      warmed = new WeakReference<>(current().map(Serving::engine).orElse(null));
    }
    ownList.start();
    PeriodicTask.start(resizer, this::resize, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    PeriodicTask.start(
        warmer, () -> current().ifPresent(this::warm), 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    PeriodicTask.start(warmer, () -> current().ifPresent(this::share), 1, 1, TimeUnit.MINUTES);
  }

  private void resize() {
    while (!resizer.isShutdown() && !resizeStep()) {
      LockSupport.parkNanos(SHRINK_PAUSE_NANOS);
    }
  }

  /** Returns whether all caches have their sizes. */
  private synchronized boolean resizeStep() {
    current().ifPresent(serving -> globals.follow(serving.engine().catalog()));
    VariableValues values = globals.values();
    boolean complete = true;
    boolean promoted = false;
    for (Serving serving : engines.get()) {
      Engine engine = serving.engine();
      long poolBytes = values.get(CacheVariables.poolOf(engine));
      complete &=
          engine.resizeCaches(
              promoted ? InheritedPages.keptBytes(poolBytes) : poolBytes,
              values.get(CacheVariables.COLUMN_CACHE));
      promoted |= !engine.readOnly();
    }
    return complete;
  }

  private void warm(Serving serving) {
    if (warmed.refersTo(serving.engine())) {
      return;
    }
    if (!serving.engine().readOnly() && deferredMillis < WarmStart.HEAD_START.toMillis()) {
      deferredMillis += POLL_MILLIS;
      return;
    }
    deferredMillis = 0;
    warmed = new WeakReference<>(serving.engine());
    resizeStep(); // Preloading ends when the pool is full.
    try {
      SharedHotPages.preload(serving.engine(), serving.volume(), CATCH_UP_LIMIT);
    } catch (IOException | RuntimeException e) {
      LOG.info("the primary's hot pages are not preloaded: {}", e.toString());
    }
  }

  private void share(Serving serving) {
    try {
      // A successor must read its predecessor's list before it replaces it.
      if (serving.engine() instanceof PrimaryEngine primary && warmed.refersTo(primary)) {
        sharedList.saveIfDue(primary);
      }
    } catch (IOException | RuntimeException e) {
      LOG.info("the list of hot pages on the volume is not updated: {}", e.toString());
    }
  }

  /** Call while the node still serves. */
  @Override
  public void close() {
    warmer.shutdown();
    resizer.close();
    ownList.close();
  }
}
