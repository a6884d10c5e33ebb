package io.polarj.server.node;

import io.polarj.backup.ColdTarget;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a cluster in its cold store when a writer's term begins. A standby or a restored
 * cluster refers to objects before it has uploaded any. The term does not wait for the store.
 */
final class ColdRegistration implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ColdRegistration.class);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);

  private final CountDownLatch closed = new CountDownLatch(1);

  ColdRegistration(NodeEnvironment node) {
    Optional<ColdTarget> target =
        node.cluster().isBranch() // Its snapshot protects what it uses.
            ? Optional.empty()
            : node.settings().coldTarget(node.dataDirectory());
    target.ifPresent(
        store -> Thread.ofPlatform().daemon().name("cold-registration").start(() -> run(store)));
  }

  private void run(ColdTarget store) {
    try (store) {
      boolean done = false;
      while (!done) {
        done = attempt(store) || closed.await(RETRY_PAUSE.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean attempt(ColdTarget store) {
    try {
      boolean exists = store.exists();
      if (exists) {
        store.register();
      }
      return exists;
    } catch (IOException e) {
      LOG.warn("cannot register in the cold store, and will retry: {}", e.getMessage());
      return false;
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
