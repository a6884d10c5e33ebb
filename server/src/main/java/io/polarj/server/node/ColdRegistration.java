package io.polarj.server.node;

import io.polarj.backup.cold.ColdMember;
import io.polarj.engine.api.EngineInfo;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.lsm.cold.ColdSettings;
import io.polarj.server.backup.BackupTargets;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a cluster in its cold store when a writer's term begins, and creates a new store. A
 * standby or a restored cluster refers to objects before it has uploaded any. The term does not
 * wait for the store.
 */
final class ColdRegistration implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ColdRegistration.class);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);

  private final CountDownLatch closed = new CountDownLatch(1);
  private final NodeEnvironment node;
  private final Optional<ColdMember> member;

  ColdRegistration(WriterContext context) {
    node = context.node();
    member =
        node.settings()
            .coldTarget()
            .map(target ->
                new ColdMember(
                    target, node.cluster().asColdUser(node.dataDirectory()), context.stores()));
  }

  /** Lets a primary's engine write to the store. */
  EngineConfig writable(EngineConfig config) {
    return member
        .map(store -> config.withCold(new ColdSettings(() -> store, config.cold().cacheBytes())))
        .orElse(config);
  }

  void start(EngineInfo engine) {
    member.ifPresent(store -> {
      if (node.cluster().instance().isClone()) {
        store.beginAsBranch();
      } else if (engine.readOnly()) {
        store.beginAsStandby();
      } else {
        store.beginAsPrimary(engine, BackupTargets.configuredLocations(node.settings()));
      }
      Thread.ofPlatform().daemon().name("cold-registration").start(() -> run(store));
    });
  }

  private void run(ColdMember store) {
    try {
      boolean done = false;
      while (!done) {
        done = attempt(store) || closed.await(RETRY_PAUSE.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean attempt(ColdMember store) {
    try {
      store.prepare();
      return true;
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot register in the cold store, and will retry: {}", e.getMessage());
      return false;
    }
  }

  @Override
  public void close() {
    closed.countDown();
    member.ifPresent(ColdMember::close);
  }
}
