package io.polarj.polarctrl.client;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.polarctrl.protocol.AcquireWriter;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.WriterReply;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A writer's lease on a volume, renewed three times per lease period. The lease is lost only when
 * PolarCtrl reports a newer epoch. An unreachable PolarCtrl does not end it, because the chunks
 * fence a deposed writer. Thread-safe; {@code onLost} runs once, on the loop.
 */
public final class WriterLease {
  private static final Logger LOG = LoggerFactory.getLogger(WriterLease.class);
  private final EventLoop loop;
  private final PolarCtrlClient client;
  private final long volume;
  private final String owner;
  private final Runnable onLost;
  private final long epoch;
  private final long leaseMillis;
  private Timer next;
  private boolean ended;

  private WriterLease(
      EventLoop loop, PolarCtrlClient client, String owner, WriterReply grant, Runnable onLost) {
    this.loop = loop;
    this.client = client;
    this.volume = grant.volume();
    this.owner = owner;
    this.epoch = grant.epoch();
    this.leaseMillis = grant.leaseMillis();
    this.onLost = onLost;
  }

  /** Becomes the volume's writer. The future completes when every chunk has the new epoch. */
  public static CompletableFuture<WriterLease> acquire(
      EventLoop loop,
      PolarCtrlClient client,
      long volume,
      String owner,
      boolean force,
      Runnable onLost) {
    return acquire(loop, client, volume, owner, force, AcquireWriter.ANY_EPOCH, onLost);
  }

  /** Becomes the volume's writer only if the volume's epoch is {@code onlyAfter}. */
  public static CompletableFuture<WriterLease> acquire(
      EventLoop loop,
      PolarCtrlClient client,
      long volume,
      String owner,
      boolean force,
      long onlyAfter,
      Runnable onLost) {
    return client
        .acquireWriter(volume, owner, force, onlyAfter)
        .thenApply(grant -> {
          WriterLease lease = new WriterLease(loop, client, owner, grant, onLost);
          loop.execute(lease::renewLater);
          return lease;
        });
  }

  /** The epoch that every write to the volume must carry. */
  public long epoch() {
    return epoch;
  }

  /** The client through which the lease was granted. */
  public PolarCtrlClient client() {
    return client;
  }

  /** Stops renewing and releases the volume, unless another writer has taken it. */
  @SuppressWarnings("FutureReturnValueIgnored") // The callback forwards the outcome.
  public CompletableFuture<Void> release() {
    CompletableFuture<Void> released = new CompletableFuture<>();
    loop.execute(() -> {
      if (ended) {
        released.complete(null);
        return;
      }
      end();
      client
          .releaseWriter(volume, owner, epoch)
          .whenComplete((reply, error) -> {
            if (error == null || deposed(error)) {
              released.complete(null);
            } else {
              released.completeExceptionally(error);
            }
          });
    });
    return released;
  }

  private void renewLater() {
    if (!ended) {
      next = loop.schedule(leaseMillis * 1_000_000 / 3, this::renew);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback forwards the outcome.
  private void renew() {
    client
        .renewWriter(volume, owner, epoch)
        .whenComplete((reply, error) -> loop.execute(() -> renewed(error)));
  }

  private void renewed(Throwable error) {
    if (ended) {
      return;
    }
    if (deposed(error)) {
      LOG.warn("volume number {}: '{}' is deposed: {}", volume, owner, error.getMessage());
      end();
      onLost.run();
    } else {
      if (error != null) {
        LOG.warn("volume number {}: lease not renewed: {}", volume, error.getMessage());
      }
      renewLater();
    }
  }

  private static boolean deposed(Throwable error) {
    return error instanceof CtrlException refusal && refusal.status() == CtrlStatus.STALE_EPOCH;
  }

  private void end() {
    ended = true;
    if (next != null) {
      next.cancel();
    }
  }
}
