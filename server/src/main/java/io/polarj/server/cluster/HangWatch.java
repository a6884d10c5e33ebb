package io.polarj.server.cluster;

import io.polarj.server.role.Role;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills a role that lives but does not answer, so that its keeper starts it again. One answer that
 * fails to come is not enough: this process may have stood still itself while it waited.
 */
final class HangWatch implements Role {
  private static final Logger LOG = LoggerFactory.getLogger(HangWatch.class);
  private static final long PAUSE_MILLIS = 1_000;
  private static final int MOST_SILENT = 2;

  private final String name;
  private final RoleProcess role;
  private final BooleanSupplier answers;
  private final Thread thread;

  private HangWatch(String name, RoleProcess role, BooleanSupplier answers) {
    this.name = name;
    this.role = role;
    this.answers = answers;
    this.thread = Thread.ofPlatform().daemon().name("watch-" + name).unstarted(this::watch);
  }

  /** {@code answers}: asks the role, and waits for its answer within reason. */
  static HangWatch start(String name, RoleProcess role, BooleanSupplier answers) {
    HangWatch made = new HangWatch(name, role, answers);
    made.thread.start();
    return made;
  }

  private void watch() {
    int silent = 0;
    while (!Thread.currentThread().isInterrupted()) {
      boolean hangs = role.serving() && !answers.getAsBoolean() && role.serving();
      silent = hangs ? silent + 1 : 0;
      if (silent == MOST_SILENT) {
        LOG.error("{} does not answer: it is killed and started again", name);
        role.kill();
        silent = 0;
      }
      try {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public String describe() {
    return role.describe();
  }

  /** Ends the watch first, so that a role that is stopping is not killed. */
  @Override
  public void close() {
    thread.interrupt();
    try (role) {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
