package io.polarj.polarctrl.server;

import io.polarj.polarctrl.jdbc.JdbcCtrlStore;
import io.polarj.polarctrl.jdbc.StoreCandidate;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of several PolarCtrl instances on a shared database. Its thread competes for the database,
 * activates the standby server with it, and competes again after losing it.
 */
public final class CtrlInstance implements StoreCandidate, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CtrlInstance.class);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final PolarCtrlServer server;
  private final String host;
  private final int storageHosts;
  private Thread thread;
  private volatile boolean closed;
  private boolean failing;

  private CtrlInstance(PolarCtrlServer server, String host, int storageHosts) {
    this.server = server;
    this.host = host;
    this.storageHosts = storageHosts;
  }

  /** Takes charge of a standby server, which clients reach at {@code host}. */
  public static CtrlInstance start(
      PolarCtrlServer server, String host, int storageHosts, String url, long clusterId) {
    CtrlInstance instance = new CtrlInstance(server, host, storageHosts);
    instance.thread =
        Thread.ofPlatform()
            .daemon()
            .name("ctrl-instance")
            .start(() -> instance.run(url, clusterId));
    return instance;
  }

  private void run(String url, long clusterId) {
    while (!closed) {
      try (JdbcCtrlStore store = JdbcCtrlStore.await(url, clusterId, this)) {
        LOG.info("PolarCtrl on {} is active", host);
        failing = false;
        server.serve(store).join();
      } catch (RuntimeException e) {
        if (!failing && !closed) {
          LOG.warn(
              "PolarCtrl on {} cannot use its database and will retry: {}", host, e.toString());
        }
        failing = true;
        server.standByFor("");
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }

  @Override
  public String name() {
    return host;
  }

  @Override
  public boolean isolated() {
    return server.storageHostsHeard() * 2 <= storageHosts;
  }

  @Override
  public void ownerSeen(String owner) {
    failing = false;
    server.standByFor(owner.equals(host) ? "" : owner);
  }

  /** Closes the server and releases the database, so that a standby takes over at once. */
  @Override
  public void close() {
    closed = true;
    server.close();
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
