package io.polarj.engine.binlog;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.BinlogSettings;
import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.clock.DatabaseClock;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.trx.LoggedDdl;
import io.polarj.engine.trx.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The binary log of the primary. A transaction's events are part of its undo, so its commit record
 * commits them too. A background thread then hands them to the {@link Publisher}. Commits never
 * wait for that thread, and it never waits for a reader. Thread-safe.
 */
public final class PrimaryBinlog extends StoredBinlog {
  private static final Logger LOG = LoggerFactory.getLogger(PrimaryBinlog.class);

  /** Under load, the commits of this period share one batch. */
  private static final long BATCH_NANOS = 10_000_000L;

  private static final long IDLE_NANOS = 1_000_000_000L;
  private static final long LOCK_WAIT_SECONDS = 50;

  /** Empty once the event is logged. */
  private static final ScopedValue<AtomicReference<Supplier<BinlogEvent>>> DDL_EVENT =
      ScopedValue.newInstance();

  private final Kernel kernel;
  private final Transactions transactions;
  private final Dictionary dictionary;
  private final BackgroundThread thread;
  private final ReentrantLock publisherLock = new ReentrantLock(true);
  private final Publisher publisher;
  private volatile Supplier<BinlogSettings> settings = () -> BinlogSettings.UNLIMITED;
  private volatile boolean idle;

  // Guarded by the publisher's lock.
  private boolean started;
  private boolean interrupted;

  /** Continues the stored log, if it is on. No transaction may have ended since recovery. */
  public PrimaryBinlog(
      Kernel kernel, Transactions transactions, Dictionary dictionary, DatabaseClock clock) {
    super(transactions, dictionary);
    this.kernel = kernel;
    this.transactions = transactions;
    this.dictionary = dictionary;
    thread = kernel.threads().retrying("binlog", this::step);
    publisher = new Publisher(kernel, transactions, dictionary, clock, thread::stopping);
  }

  /** {@code forked}: the database is a new copy of another. That is durable on return. */
  public void start(boolean forked) {
    if (enabled()) {
      publishing(() -> {
        if (forked) {
          publisher.fork();
        }
        startThread();
      });
    }
  }

  private void startThread() {
    if (!started) {
      started = true;
      thread.start();
    }
  }

  /** Call it before the engine serves. The database must have format level 0.3. */
  public void turnOn(Supplier<BinlogSettings> limits) {
    settings = limits;
    if (!enabled()) {
      publishing(() -> {
        SpaceReserve.use(publisher::turnOn);
        startThread();
      });
    }
  }

  /** Call it before the engine serves. Removes all files, because they would have a gap. */
  public void turnOff() {
    if (enabled()) {
      LOG.warn("binlog = off: removing the binary log; its consumers need a new snapshot");
      publishing(publisher::turnOff);
    }
  }

  @Override
  public boolean enabled() {
    return transactions.unpublished().following();
  }

  /** Signals that a transaction has ended. Cheap enough for every commit. */
  public void wake() {
    if (idle) {
      idle = false;
      thread.wake();
    }
  }

  private long step() {
    publisherLock.lock();
    try {
      if (!enabled()) {
        return IDLE_NANOS;
      }
      idle = true;
      if (publisher.behind()) {
        idle = false;
      }
      boolean[] more = new boolean[1];
      publishing(() -> {
        publisher.expire(settings.get());
        more[0] = publisher.publish(settings.get());
      });
      return more[0] ? 0 : idle ? IDLE_NANOS : BATCH_NANOS;
    } finally {
      publisherLock.unlock();
    }
  }

  private void publishing(Runnable work) {
    lockPublisher();
    try {
      if (interrupted) {
        publisher.reload();
      }
      interrupted = true;
      work.run();
      interrupted = false;
    } finally {
      publisherLock.unlock();
    }
  }

  private void lockPublisher() {
    try {
      if (!publisherLock.tryLock(LOCK_WAIT_SECONDS, TimeUnit.SECONDS)) {
        throw new EngineException.BinlogUnavailable(
            "The binary log is busy with a large transaction or waits for storage; check `polarj status` and retry");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EngineException.Interrupted();
    }
  }

  @Override
  public void rotate() {
    command(() -> publisher.rotate(settings.get()));
  }

  @Override
  public void purgeBefore(long number) {
    command(() -> publisher.purgeBefore(number));
  }

  @Override
  public void reset() {
    command(publisher::reset);
  }

  private void command(Runnable work) {
    if (enabled()) {
      publishing(work);
      kernel.redo().waitDurable(kernel.redo().newestLsn(), thread::stopping);
    }
  }

  @Override
  public void logDdl(Supplier<BinlogEvent> event, Runnable ddl) {
    if (enabled() && !DDL_EVENT.isBound()) {
      ScopedValue.where(DDL_EVENT, new AtomicReference<>(event)).run(ddl);
    } else {
      ddl.run();
    }
  }

  /** Changes the dictionary together with the event of an enclosing {@link #logDdl}, if any. */
  public <T> T withDdlEvent(Supplier<T> change) {
    Supplier<BinlogEvent> event = DDL_EVENT.isBound() ? DDL_EVENT.get().get() : null;
    if (event == null) {
      return change.get();
    }
    LoggedDdl logged = new LoggedDdl(transactions, List.of(event.get()));
    try {
      return dictionary.withCommitAction(logged::activate, change);
    } finally {
      if (logged.end()) {
        DDL_EVENT.get().set(null);
      }
    }
  }

  /** The tablespaces of the files. */
  public Set<Long> spaceIds() {
    return index().files().stream().map(stored -> stored.file().id()).collect(Collectors.toSet());
  }

  /** Verifies the trees of all files and the continuity of their events. Returns the findings. */
  public List<String> check() {
    List<String> findings = new ArrayList<>();
    if (enabled()) {
      publishing(() -> findings.addAll(new BinlogCheck(this::tree).run(index().files())));
    }
    return findings;
  }

  /** The values for SHOW STATUS. Reads no page. */
  public Map<String, Long> counters() {
    return enabled() ? Map.of("Polarj_binlog_bytes", publisher.totalBytes()) : Map.of();
  }

  @Override
  FileTree tree(long id) {
    return new FileTree(kernel, kernel.treeLatches(), id);
  }

  @Override
  StoredFile durable(StoredFile stored) {
    StoredFile newest = publisher.newest();
    // Ids increase, even across a reset.
    if (newest == null || stored.file().id() > newest.file().id()) {
      return null;
    }
    if (stored.file().id() == newest.file().id()) {
      return newest;
    }
    // The file may have been closed since its row was read.
    return stored.file().closed() ? stored : index().file(stored.file().number());
  }

  @Override
  long newestCommitLsn() {
    return transactions.table().newestEnd();
  }

  @Override
  Optional<String> urgePublisher() {
    thread.wake();
    return thread.error();
  }

  /** Asks the thread to stop, without waiting for it. */
  public void stop() {
    thread.stop();
  }

  /** The next primary publishes the commits that remain. */
  public void close() {
    thread.close();
  }
}
