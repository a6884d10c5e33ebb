package io.polarj.engine.background;

import io.polarj.platform.loop.Uninterruptible;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A daemon thread that repeats one step until it is stopped, its work is finished or its node has
 * failed. {@link BackgroundThreads} creates it and defines what follows an error. Thread-safe.
 */
public final class BackgroundThread implements AutoCloseable {
  /** The result of a step after which no work remains. */
  public static final long FINISHED = -1;

  private static final Logger LOG = LoggerFactory.getLogger(BackgroundThread.class);
  private static final long MIN_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long MAX_RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** One round of a thread's work. */
  @FunctionalInterface
  public interface Step {
    /** Returns the nanoseconds until the next step. Only a wake-up shortens that pause. */
    long run() throws IOException;
  }

  private final BackgroundThreads node;
  private final Step step;
  private final boolean retries;
  private final Thread thread;
  private final AtomicBoolean woken = new AtomicBoolean();
  private volatile boolean stopped;
  private volatile String error;

  // Confined to the thread.
  private long firstPauseNanos;
  private long retryNanos = MIN_RETRY_NANOS;
  private long loggedNanos = System.nanoTime() - LOG_INTERVAL_NANOS;
  private boolean logged;

  BackgroundThread(BackgroundThreads node, String name, Step step, boolean retries) {
    this.node = node;
    this.step = step;
    this.retries = retries;
    this.thread = Thread.ofPlatform().daemon().name(name).unstarted(this::run);
  }

  public void start() {
    startAfter(Duration.ZERO);
  }

  /** Begins with a pause, which a wake-up ends like any other. */
  public void startAfter(Duration delay) {
    firstPauseNanos = delay.toNanos();
    thread.start();
  }

  String name() {
    return thread.getName();
  }

  /** Why the latest step failed, if it did. */
  public Optional<String> error() {
    return Optional.ofNullable(error);
  }

  /** Ends the current or the next pause between steps. */
  public void wake() {
    woken.set(true);
    LockSupport.unpark(thread);
  }

  /** Whether a long step should return early. */
  public boolean stopping() {
    return stopped || node.failure() != null;
  }

  private void run() {
    try {
      pause(firstPauseNanos);
      for (long pause; !stopping() && (pause = attempt()) != FINISHED; ) {
        pause(pause);
      }
    } catch (Throwable e) {
      failNode(e);
    }
  }

  /**
   * The thread's park permit cannot stand for a wake-up: an I/O wait inside the step may consume
   * the permit, or leave one behind.
   */
  private void pause(long nanos) {
    long begin = System.nanoTime();
    for (long left = nanos;
        !woken.getAndSet(false) && left > 0 && !stopping();
        left = nanos - (System.nanoTime() - begin)) {
      LockSupport.parkNanos(this, left);
    }
  }

  private long attempt() throws IOException {
    try {
      long pause = step.run();
      if (error != null) {
        recovered();
      }
      return pause;
    } catch (IOException | RuntimeException e) {
      if (!retries || stopping()) {
        throw e;
      }
      failed(e);
      waitBeforeRetry();
      return 0;
    }
  }

  private void recovered() {
    if (logged) {
      LOG.info("the background thread {} has recovered", name());
    }
    logged = false;
    error = null;
    retryNanos = MIN_RETRY_NANOS;
  }

  private void failed(Exception e) {
    error = describe(e);
    if (System.nanoTime() - loggedNanos >= LOG_INTERVAL_NANOS) {
      loggedNanos = System.nanoTime();
      logged = true;
      LOG.error("the background thread {} failed and will retry", name(), e);
    }
  }

  /** A wake-up signals new work, not the end of the failure, so it does not shorten this wait. */
  private void waitBeforeRetry() {
    long deadline = System.nanoTime() + retryNanos;
    for (long left = retryNanos; left > 0 && !stopping(); left = deadline - System.nanoTime()) {
      LockSupport.parkNanos(this, left);
    }
    retryNanos = Math.min(2 * retryNanos, MAX_RETRY_NANOS);
  }

  private void failNode(Throwable e) {
    if (stopping()) {
      LOG.debug("the background thread {} failed while stopping", name(), e);
      return;
    }
    node.fail(e); // First: logging can fail too if the heap is exhausted.
    error = describe(e);
    LOG.error("the background thread {} failed, which stops this node's engine", name(), e);
  }

  private static String describe(Throwable e) {
    return Objects.requireNonNullElse(e.getMessage(), e.toString());
  }

  /** Lets the thread end after its current step. */
  public void stop() {
    stopped = true;
    wake();
  }

  /** Waits for the thread to end. Not interruptible, because the thread may be using pages. */
  public void join() {
    Uninterruptible.join(thread);
  }

  @Override
  public void close() {
    stop();
    join();
  }
}
