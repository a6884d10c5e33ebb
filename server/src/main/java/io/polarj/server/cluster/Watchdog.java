package io.polarj.server.cluster;

import io.polarj.server.role.Role;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A watchdog that kills an unresponsive role, so that its supervisor restarts it. One missed probe
 * is not enough, because this process may itself have been paused while it waited.
 */
final class Watchdog implements Role {
  private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);
  private static final long PAUSE_MILLIS = 1_000;
  private static final int MAX_MISSED_PROBES = 2;

  private final String name;
  private final RoleProcess role;
  private final BooleanSupplier responds;
  private final Thread thread;

  private Watchdog(String name, RoleProcess role, BooleanSupplier responds) {
    this.name = name;
    this.role = role;
    this.responds = responds;
    this.thread = Thread.ofPlatform().daemon().name("watch-" + name).unstarted(this::watch);
  }

  /** {@code responds} probes the role, with a timeout. */
  static Watchdog start(String name, RoleProcess role, BooleanSupplier responds) {
    Watchdog watchdog = new Watchdog(name, role, responds);
    watchdog.thread.start();
    return watchdog;
  }

  private void watch() {
    int missed = 0;
    while (!Thread.currentThread().isInterrupted()) {
      boolean hangs = role.serving() && !responds.getAsBoolean() && role.serving();
      missed = hangs ? missed + 1 : 0;
      if (missed == MAX_MISSED_PROBES) {
        LOG.error("{} does not respond, so it is killed and started again", name);
        role.kill();
        missed = 0;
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
