package io.polarj.backup.repository;

import io.polarj.platform.loop.PeriodicTask;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a prune from deleting the blocks that a running backup relies on. Each contender writes its
 * own object and then lists the others, so at least one of two contenders sees the conflict. A lock
 * expires when its process has ended on this host, or after ten minutes without renewal. Clocks may
 * differ or step, so a contender watches such a lock for a renewal before it removes it.
 */
public final class RepositoryLock implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RepositoryLock.class);
  private static final String PREFIX = "locks/";
  private static final long EXPIRY_MILLIS = 600_000;
  private static final long RENEWAL_MILLIS = 30_000;

  /** A holder may skip one round of its renewals. */
  private static final Duration WATCH = Duration.ofMillis(2 * RENEWAL_MILLIS + 10_000);

  private static final int READS_PER_WATCH = 20;

  /** The locks of this process. Any other with its pid was left by a failed release. */
  private static final Set<String> HELD = ConcurrentHashMap.newKeySet();

  private final Repository repository;
  private final String operation;
  private final String key = PREFIX + UUID.randomUUID();
  private final ScheduledExecutorService renewer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("backup-lock").factory());
  private long renewedMillis;
  private long renewedNanos;

  record Holder(String operation, String host, long pid, long millis) {}

  private RepositoryLock(Repository repository, String operation) {
    this.repository = repository;
    this.operation = operation;
  }

  public static RepositoryLock acquire(Repository repository, String operation) throws IOException {
    return acquire(repository, operation, WATCH);
  }

  /** {@code watch} is how long a lock that seems expired must remain unchanged. */
  public static RepositoryLock acquire(Repository repository, String operation, Duration watch)
      throws IOException {
    RepositoryLock lock = new RepositoryLock(repository, operation);
    HELD.add(lock.key);
    try {
      lock.write();
      for (String other : keys(repository)) {
        if (!other.equals(lock.key)) {
          lock.removeIfExpired(other, watch);
        }
      }
      PeriodicTask.start(
          lock.renewer,
          lock::renewInBackground,
          RENEWAL_MILLIS,
          RENEWAL_MILLIS,
          TimeUnit.MILLISECONDS);
      return lock;
    } catch (IOException e) {
      try (lock) {
        throw e;
      }
    }
  }

  /** Whether a backup or prune may be running. Writes nothing, so it cannot make one fail. */
  public static boolean isHeld(Repository repository) throws IOException {
    for (String key : keys(repository)) {
      if (holder(repository, key).filter(holder -> !seemsExpired(holder)).isPresent()) {
        return true;
      }
    }
    return false;
  }

  private static List<String> keys(Repository repository) throws IOException {
    return repository.store().list(PREFIX).stream()
        .filter(key -> key.matches(PREFIX + "[0-9a-f-]{36}"))
        .toList();
  }

  private void removeIfExpired(String other, Duration watch) throws IOException {
    Optional<Holder> holder = holder(repository, other);
    if (holder.isPresent() && seemsExpired(holder.get())) {
      LOG.info("waiting {} s for a renewal of the lock {}", watch.toSeconds(), other);
      holder = awaitRenewal(other, holder.get(), watch);
    }
    if (holder.isPresent()) {
      throw new IOException(
          "%s is in use by a %s (pid %d, object %s); retry when it has finished"
              .formatted(
                  repository.location(), holder.get().operation(), holder.get().pid(), other));
    }
    repository.store().delete(other);
  }

  private static boolean seemsExpired(Holder holder) {
    return Math.abs(System.currentTimeMillis() - holder.millis()) >= EXPIRY_MILLIS;
  }

  /** Empty if the lock is released, or is not renewed in time. */
  private Optional<Holder> awaitRenewal(String other, Holder seen, Duration watch)
      throws IOException {
    for (int i = 0; i < READS_PER_WATCH; i++) {
      try {
        Thread.sleep(watch.dividedBy(READS_PER_WATCH));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the " + operation + " was interrupted");
      }
      renew();
      Optional<Holder> holder = holder(repository, other);
      if (!holder.equals(Optional.of(seen))) {
        return holder;
      }
    }
    return Optional.empty();
  }

  /** Empty if the lock was released, or its process has ended. */
  private static Optional<Holder> holder(Repository repository, String other) throws IOException {
    Holder holder;
    try {
      holder = repository.readJson(other, Holder.class);
    } catch (DamagedObjectException e) {
      if (!repository.store().list(PREFIX).contains(other)) {
        return Optional.empty(); // It was released after the listing.
      }
      throw new IOException(e.getMessage() + "; delete it if no backup or prune is running", e);
    }
    boolean ended =
        holder.host().equals(host())
            && (holder.pid() == ProcessHandle.current().pid()
                ? !HELD.contains(other)
                : ProcessHandle.of(holder.pid()).isEmpty());
    return ended ? Optional.empty() : Optional.of(holder);
  }

  /** Identifies the scope in which process ids are comparable. */
  private static String host() throws IOException {
    return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip()
        + " "
        + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
  }

  /** Call before every step. Fails if the lock may have expired, or another process removed it. */
  public synchronized void renew() throws IOException {
    long age = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - renewedNanos);
    // Only the wall clock shows that the machine was suspended.
    if (age > RENEWAL_MILLIS
        || Math.abs(System.currentTimeMillis() - renewedMillis) > RENEWAL_MILLIS) {
      if (age > EXPIRY_MILLIS / 2 || repository.store().get(key).isEmpty()) {
        throw new IOException("the " + operation + " stalled and lost its lock; run it again");
      }
      write();
    }
  }

  /** Listing the blocks of a large repository is one step that outlasts the lock. */
  private synchronized void renewInBackground() {
    try {
      if (!renewer.isShutdown()) {
        renew();
      }
    } catch (IOException e) {
      LOG.debug("the lock was not renewed; the next step retries or fails", e);
    }
  }

  private synchronized void write() throws IOException {
    long now = System.currentTimeMillis();
    repository.writeJson(key, new Holder(operation, host(), ProcessHandle.current().pid(), now));
    renewedMillis = now;
    renewedNanos = System.nanoTime();
  }

  @Override
  public synchronized void close() throws IOException {
    renewer.shutdown();
    HELD.remove(key);
    repository.store().delete(key);
  }
}
