package io.polarj.server.node;

import io.polarj.engine.error.EngineException;
import io.polarj.platform.FormatLevel;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The format level of a replica's or standby's database. It is in a page, which is read in the
 * background, so that the caller never waits for storage. Thread-safe.
 */
final class ReplayedLevel {
  private static final Logger LOG = LoggerFactory.getLogger(ReplayedLevel.class);

  private final Supplier<FormatLevel> page;
  private final AtomicBoolean reading = new AtomicBoolean();
  private volatile FormatLevel level;

  ReplayedLevel(Supplier<FormatLevel> page) {
    this.page = page;
  }

  /** Returns the level that was last read, and starts the next read if it can still rise. */
  Optional<FormatLevel> poll() {
    if (level != FormatLevel.NEWEST && reading.compareAndSet(false, true)) {
      Thread.startVirtualThread(this::read);
    }
    return Optional.ofNullable(level);
  }

  private void read() {
    try {
      level = page.get();
    } catch (EngineException e) {
      LOG.debug("the format level cannot be read yet", e);
    } finally {
      reading.set(false);
    }
  }
}
