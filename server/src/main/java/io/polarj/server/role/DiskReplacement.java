package io.polarj.server.role;

import io.polarj.platform.loop.Uninterruptible;
import io.polarj.server.config.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a disk file that was moved away, once {@link OtherCopies} form a majority or an operator
 * requests it. It runs on a thread of its own, because the other copies may start much later.
 */
final class DiskReplacement implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskReplacement.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration DECISION_LIMIT = Duration.ofSeconds(30);

  private final CountDownLatch decided = new CountDownLatch(1);
  private final Thread thread;

  /**
   * @param requested whether an operator has asked for an empty disk
   * @param blocked runs once if too many other disks have failed
   * @param replace formats the disk and starts serving it
   */
  DiskReplacement(
      Path file,
      OtherCopies others,
      BooleanSupplier requested,
      Runnable blocked,
      Runnable replace) {
    thread =
        Thread.ofPlatform()
            .daemon()
            .name("disk-replacement")
            .start(() -> {
              try {
                // A file that returns may still be incomplete, so only a restart opens it.
                while (!Files.exists(file)) {
                  if ((requested.getAsBoolean() || majority(others, blocked))
                      && !Files.exists(file)) {
                    LOG.warn("replacing the missing disk {} with an empty one", file);
                    replace.run();
                    return;
                  }
                  Thread.sleep(POLL_INTERVAL);
                }
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              } finally {
                decided.countDown();
              }
            });
  }

  private boolean majority(OtherCopies others, Runnable blocked) {
    try {
      OtherCopies.Verdict verdict = others.check();
      if (verdict == OtherCopies.Verdict.NO_MAJORITY && decided.getCount() > 0) {
        blocked.run();
        decided.countDown();
      }
      return verdict == OtherCopies.Verdict.MAJORITY;
    } catch (StartException e) {
      LOG.debug("cannot check the other copies yet", e);
      return false;
    }
  }

  /**
   * Waits a limited time until the disk is replaced, or is known to be irreplaceable for now.
   * Returns whether either has happened.
   */
  boolean awaitDecision() {
    try {
      return decided.await(DECISION_LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Nothing is formatted or started after this returns. */
  @Override
  public void close() {
    thread.interrupt();
    Uninterruptible.join(thread);
  }
}
