package io.polarj.replication.shipping;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.replication.shipping.ShippingMessage.BeginCopy;
import io.polarj.replication.shipping.ShippingMessage.Cause;
import io.polarj.replication.shipping.ShippingMessage.CommitMode;
import io.polarj.replication.shipping.ShippingMessage.CopyPlan;
import io.polarj.replication.shipping.ShippingMessage.Fetch;
import io.polarj.replication.shipping.ShippingMessage.Pages;
import io.polarj.replication.shipping.ShippingMessage.ReadPages;
import io.polarj.replication.shipping.ShippingMessage.Redo;
import io.polarj.replication.shipping.ShippingMessage.Refused;
import io.polarj.replication.shipping.ShippingMessage.Standby;
import java.io.IOException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The standby's side of shipping: takes a base copy if the volume needs one, then fetches redo. One
 * request is outstanding at a time. No refusal is final, because it may come from a deposed primary
 * or be corrected on the source. Runs on its loop until that ends.
 */
public final class RedoReceiver {
  private static final Logger LOG = LoggerFactory.getLogger(RedoReceiver.class);
  private static final long RETRY_NANOS = 100_000_000L;
  private static final long REFUSED_RETRY_NANOS = 1_000_000_000L;

  /**
   * While no commit waits for this standby, a pause between fetches saves both sides small I/Os.
   */
  private static final long BATCH_NANOS = 20_000_000L;

  private final EventLoop loop;
  private final StandbyStore store;
  private final Standby self;
  private final long timeoutNanos;
  private final Consumer<ReceiverStatus> listener;
  private Link link;
  private Timer timer;
  private long requestId;
  private CopyCursor copy;
  private boolean hasLog;
  private long copyEndLsn = Long.MAX_VALUE;
  private Redo last = new Redo(0, new byte[0], false, 0, false, 0, 0, CommitMode.ASYNCHRONOUS);
  private long receiveLagMillis;
  private long caughtUp;
  private String lastError = "";

  /** A request without a reply is repeated after {@code timeoutNanos}. */
  public RedoReceiver(
      EventLoop loop,
      StandbyStore store,
      ShippingSettings settings,
      long timeoutNanos,
      Consumer<ReceiverStatus> listener) {
    this.loop = loop;
    this.store = store;
    this.timeoutNanos = timeoutNanos;
    this.listener = listener;
    self =
        new Standby(
            settings.clusterId(), store.epoch(), settings.address(), settings.synchronous());
    requestId = store.epoch() << 40;
    hasLog = store.consistent();
  }

  /** Replies on the link must be passed to {@link #onMessage}. */
  public void start(Link source) {
    link = source;
    request();
  }

  private void request() {
    if (hasLog && store.backlogged()) {
      receiveLagMillis += BATCH_NANOS / 1_000_000L;
      publishProgress();
      timer = loop.schedule(BATCH_NANOS, this::request);
      return;
    }
    long id = requestId;
    timer =
        loop.schedule(
            timeoutNanos,
            () ->
                onMessage(link, new Refused(id, Cause.UNAVAILABLE, "the source does not respond")));
    if (hasLog) {
      link.send(
          new Fetch(id, self, store.position(), store.consistent(), store.purgeLsn(), lagMillis()));
    } else if (copy == null || copy.finished()) {
      link.send(new BeginCopy(id, self));
    } else {
      link.send(new ReadPages(id, copy.newest(), copy.pageId(), copy.count()));
    }
  }

  public void onMessage(Link from, Message message) {
    if (!(message instanceof ShippingMessage reply) || reply.requestId() != requestId) {
      return;
    }
    requestId++;
    timer.cancel();
    long pauseNanos;
    try {
      pauseNanos =
          switch (reply) {
            case CopyPlan plan -> begin(plan);
            case Pages pages -> copy(pages);
            case Redo redo -> append(redo);
            case Refused refused -> refused(refused.cause(), refused.reason());
            default -> refused(Cause.REJECTED, "the source sent an unexpected message");
          };
    } catch (IOException | RuntimeException e) {
      LOG.debug("storing a reply failed", e);
      pauseNanos =
          refused(Cause.REJECTED, "the standby cannot store the source's data: " + e.getMessage());
    }
    if (pauseNanos == 0) {
      request();
    } else {
      timer = loop.schedule(pauseNanos, this::request);
    }
  }

  // Each handler returns the pause before the next request.

  private long begin(CopyPlan plan) throws IOException {
    store.beginCopy();
    copy = new CopyCursor(plan);
    publishProgress();
    return 0;
  }

  private long copy(Pages pages) throws IOException {
    store.writePages(copy.pageId(), pages.bytes());
    copy.advance(pages);
    if (copy.finished()) {
      store.beginLog(copy.checkpoint());
      hasLog = true;
    }
    publishProgress();
    return 0;
  }

  private long append(Redo redo) throws IOException {
    long start = loop.clock().nanoTime();
    long commitMillis = redo.groups().length == 0 ? 0 : store.append(redo.groups());
    if (commitMillis != 0) {
      receiveLagMillis =
          Math.max(0, redo.sourceMillis() - commitMillis)
              + (loop.clock().nanoTime() - start) / 1_000_000L;
    } else if (redo.complete()) {
      receiveLagMillis = 0;
    }
    last = redo;
    if (!store.consistent() && coversCopy(redo)) {
      if (!store.timelines().contains(copy.newest().log())) {
        return refused(Cause.NEEDS_RESEED, "the source was restored during the base copy");
      }
      store.markConsistent();
    }
    if (redo.complete()) {
      caughtUp++;
    }
    publishProgress();
    return redo.complete() && redo.mode() == CommitMode.ASYNCHRONOUS ? BATCH_NANOS : 0;
  }

  /** Whether the log has reached every copied page and every file removal during the copy. */
  private boolean coversCopy(Redo redo) {
    long end = store.position().lsn();
    copyEndLsn = Math.min(copyEndLsn, redo.complete() ? end : redo.sourceLsn());
    return end >= copyEndLsn && end >= copy.newest().lsn() && end > copy.checkpoint().lsn();
  }

  private long refused(Cause cause, String reason) {
    publish(
        switch (cause) {
          case UNAVAILABLE -> ReceiverStatus.State.CONNECTING;
          case REJECTED -> ReceiverStatus.State.FAILED;
          case NEEDS_RESEED -> ReceiverStatus.State.NEEDS_RESEED;
        },
        reason);
    return cause == Cause.UNAVAILABLE ? RETRY_NANOS : REFUSED_RETRY_NANOS;
  }

  private long lagMillis() {
    return receiveLagMillis + store.readerLagMillis();
  }

  private void publishProgress() {
    publish(store.consistent() ? ReceiverStatus.State.STREAMING : ReceiverStatus.State.COPYING, "");
  }

  private void publish(ReceiverStatus.State state, String error) {
    if (!error.equals(lastError)) {
      lastError = error;
      if (error.isEmpty()) {
        LOG.info("following {} again", link.remote());
      } else {
        LOG.warn("cannot follow {}: {}", link.remote(), error);
      }
    }
    listener.accept(
        new ReceiverStatus(
            state,
            error,
            copy == null ? 0 : copy.copiedBytes(),
            copy == null ? 0 : copy.totalBytes(),
            last.sourceId(),
            last.writable(),
            last.sourceLsn(),
            lagMillis(),
            last.mode(),
            caughtUp));
  }
}
