package io.polarj.engine.instance;

import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.Flashback;
import io.polarj.engine.storage.TestStorage;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** A primary whose clock the test sets, and a replica that applies redo on request. */
@NullMarked
final class TimedDatabase implements Clock, AutoCloseable {
  static final EngineConfig CONFIG = new EngineConfig(32L << 20, 2 << 20, 4 << 20, 64 << 20, 75, 5);

  private final AtomicLong micros = new AtomicLong(TimeUnit.DAYS.toMicros(10_000));
  private final AtomicLong steppedMicros = new AtomicLong();
  private final TestStorage storage;
  PrimaryComponents components;
  PrimaryEngine primary;
  ReplicaEngine replica;

  TimedDatabase(TestStorage.Mode mode) {
    this(mode, FormatLevel.NEWEST);
  }

  TimedDatabase(TestStorage.Mode mode, FormatLevel level) {
    storage = mode.create();
    StoredDatabase.create(storage.writer(), CONFIG, level).close();
    components = openComponents();
    primary = new PrimaryEngine(components);
    replica = ReplicaEngine.open(storage.reader(), CONFIG);
    attach();
  }

  /** Each reading is one microsecond after the previous one. */
  Instant now() {
    return Instant.EPOCH.plus(micros.incrementAndGet(), ChronoUnit.MICROS);
  }

  @Override
  public Instant wallTime() {
    return now();
  }

  @Override
  public long wallMillis() {
    return now().toEpochMilli();
  }

  @Override
  public long nanoTime() {
    return (micros.get() - steppedMicros.get()) * 1000;
  }

  /** Lets time pass. */
  void moveClock(Duration step) {
    micros.addAndGet(TimeUnit.MICROSECONDS.convert(step));
  }

  /** Sets the wall clock, while no time passes. */
  void stepClock(Duration step) {
    steppedMicros.addAndGet(TimeUnit.MICROSECONDS.convert(step));
    moveClock(step);
  }

  void keep(Duration window, long maxBytes) {
    primary.flashback().configure(new Flashback.Limits(window, maxBytes));
  }

  /** Without the window's thread, the test decides which points are stored at a crash. */
  private PrimaryComponents openComponents() {
    PrimaryComponents opened =
        PrimaryComponents.open(
            storage.writer(), CONFIG, /* held= */ true, ReplicaMemory.none(), this);
    opened.flashback.close();
    return opened;
  }

  private void attach() {
    await()
        .pollInterval(Duration.ofMillis(2))
        .atMost(Duration.ofMinutes(1))
        .until(primary.transactions().backgroundRollbacks()::idle);
    primary.kernel().checkpointer().take();
    apply();
    replica.serve();
    primary.bounds().flushBound(replica::appliedLsn);
    primary.bounds().purgeHorizon(replica::appliedLsn);
  }

  private void apply() {
    primary.kernel().redo().flush();
    replica.applyTo(primary.redo().durableLsn());
  }

  /** Records the history, purges all that it allows, and brings the replica up to date. */
  void settle() {
    apply();
    primary.diagnostics().purgeNow();
    apply();
  }

  void failOver(Duration clockStep) {
    primary.abandon();
    stepClock(clockStep);
    components = openComponents();
    primary = new PrimaryEngine(components);
    attach();
  }

  void losePower(Random random) {
    primary.abandon();
    replica.close();
    storage.restart(random);
    components = openComponents();
    primary = new PrimaryEngine(components);
    replica = ReplicaEngine.open(storage.reader(), CONFIG);
    attach();
  }

  @Override
  public void close() {
    primary.abandon();
    replica.close();
    storage.close();
  }
}
