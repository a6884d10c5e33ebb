package io.polarj.replication.shipping;

import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.replication.shipping.ShippingMessage.BeginCopy;
import io.polarj.replication.shipping.ShippingMessage.Cause;
import io.polarj.replication.shipping.ShippingMessage.CopyPlan;
import io.polarj.replication.shipping.ShippingMessage.Fetch;
import io.polarj.replication.shipping.ShippingMessage.Inquire;
import io.polarj.replication.shipping.ShippingMessage.Pages;
import io.polarj.replication.shipping.ShippingMessage.ReadPages;
import io.polarj.replication.shipping.ShippingMessage.Redo;
import io.polarj.replication.shipping.ShippingMessage.Refused;
import io.polarj.replication.shipping.ShippingMessage.SourceInfo;
import io.polarj.replication.shipping.ShippingMessage.Standby;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The source's side of shipping. It sends only complete, durable groups, which every later primary
 * of the volume also has, and only to a standby whose position lies in the source's history.
 * Confined to its loop.
 */
public final class RedoShipper {
  private static final Logger LOG = LoggerFactory.getLogger(RedoShipper.class);
  private static final long HEARTBEAT_NANOS = 200_000_000L;

  private record Waiting(Link link, Fetch fetch) {}

  private final EventLoop loop;
  private final SourceLog log;
  private final SourceStore store;
  private final ShippingSettings settings;
  private final StandbyRegistry registry;
  private final List<Waiting> waiting = new ArrayList<>();

  /** The saved holds are in force on return. The shipper runs until its loop ends. */
  public RedoShipper(EventLoop loop, SourceLog log, SourceStore store, ShippingSettings settings)
      throws IOException {
    this.loop = loop;
    this.log = log;
    this.store = store;
    this.settings = settings;
    registry = new StandbyRegistry(loop.clock(), log, store, settings);
    loop.schedule(HEARTBEAT_NANOS, this::heartbeat);
  }

  public void onMessage(Link from, Message message) {
    ShippingMessage request = (ShippingMessage) message;
    try {
      Optional<Refused> refusal = check(request);
      if (refusal.isPresent()) {
        from.send(refusal.get());
      } else {
        serve(from, request);
      }
    } catch (IOException | RuntimeException e) {
      fail(from, request, e);
    }
  }

  /** Answers the requests that wait for redo. */
  public void durableLsnAdvanced() {
    for (Waiting next : waiting) {
      ship(next.link, next.fetch);
    }
    waiting.clear();
  }

  /** Unregisters a standby by name or address; returns false if there is no such standby. */
  public boolean remove(String nameOrAddress) throws IOException {
    return registry.remove(standby ->
        nameOrAddress.equals(RedoHold.name(standby.id()))
            || nameOrAddress.equals(standby.address().toString()));
  }

  private void heartbeat() {
    loop.schedule(HEARTBEAT_NANOS, this::heartbeat);
    registry.publish();
    durableLsnAdvanced();
  }

  private Optional<Refused> check(ShippingMessage request) {
    long id = request.requestId();
    return switch (request) {
      case Inquire inquire when inquire.position().equals(DatabasePosition.NONE) ->
          Optional.empty();
      case Inquire inquire -> checkHistory(id, inquire.position());
      case BeginCopy begin -> checkStandby(id, begin.standby());
      case ReadPages read when read.count() >= 1 && read.count() <= ShippingMessage.MAX_PAGES ->
          checkHistory(id, read.newest());
      case Fetch fetch ->
          checkStandby(id, fetch.standby()).or(() -> checkHistory(id, fetch.position()));
      default -> Optional.of(new Refused(id, Cause.REJECTED, "the message is not a valid request"));
    };
  }

  private Optional<Refused> checkStandby(long id, Standby standby) {
    return registry.refusalReason(standby).map(reason -> new Refused(id, Cause.REJECTED, reason));
  }

  private Optional<Refused> checkHistory(long id, DatabasePosition position) {
    if (position.databaseId() != log.checkpoint().clusterIdLow()) {
      return Optional.of(new Refused(id, Cause.REJECTED, "the source has a different database"));
    }
    boolean ahead = position.lsn() > log.durableLsn();
    if (ahead && !log.writable()) {
      return Optional.of(
          new Refused(
              id,
              Cause.UNAVAILABLE,
              "the source is a standby that has not reached LSN " + position.lsn()));
    }
    if (ahead || !log.timelines().contains(position.log())) {
      return Optional.of(
          new Refused(
              id,
              Cause.NEEDS_RESEED,
              "the histories have diverged: LSN %d of timeline %x is not part of the source's log"
                  .formatted(position.lsn(), position.log().timeline())));
    }
    return Optional.empty();
  }

  private void serve(Link from, ShippingMessage request) throws IOException {
    long id = request.requestId();
    switch (request) {
      case BeginCopy begin -> {
        // In this order: the hold covers the checkpoint, and later files are created by its redo.
        registry.beginCopy(begin.standby());
        Checkpoint checkpoint = log.checkpoint();
        from.send(new CopyPlan(id, checkpoint, store.files()));
      }
      case ReadPages read -> {
        byte[] pages = store.readPages(read.firstPageId(), read.count());
        long newest = Math.max(read.newest().lsn(), BaseCopy.newestLsn(pages));
        from.send(
            new Pages(id, DatabasePosition.of(log.checkpoint(), log.timelines(), newest), pages));
      }
      case Fetch fetch -> {
        long lsn = fetch.position().lsn();
        // A standby that cannot catch up must not hold back purge or commits.
        if (store.hasRedo(lsn)) {
          registry.confirm(fetch);
        }
        if (lsn < log.durableLsn()) {
          ship(from, fetch);
        } else {
          waiting.add(new Waiting(from, fetch));
        }
      }
      default ->
          from.send(new SourceInfo(id, settings.clusterId(), log.commitLsn(), log.writable()));
    }
  }

  private void ship(Link to, Fetch fetch) {
    long from = fetch.position().lsn();
    long durable = log.durableLsn();
    try {
      if (!store.hasRedo(from)) {
        to.send(
            new Refused(
                fetch.requestId(),
                Cause.NEEDS_RESEED,
                "the source no longer has the redo at LSN %d; it keeps at most %d MiB for a standby (standby.redo.max)"
                    .formatted(from, settings.maxHeldBytes() >> 20)));
        return;
      }
      SourceStore.Groups groups = store.readRedo(from, durable);
      to.send(
          new Redo(
              fetch.requestId(),
              groups.bytes(),
              groups.complete(),
              settings.clusterId(),
              log.writable(),
              durable,
              loop.clock().wallMillis(),
              registry.mode(fetch.standby())));
    } catch (IOException | RuntimeException e) {
      fail(to, fetch, e);
    }
  }

  private static void fail(Link to, ShippingMessage request, Exception error) {
    LOG.warn("a standby's request failed: {}", error.toString());
    to.send(
        new Refused(
            request.requestId(),
            Cause.UNAVAILABLE,
            "the source cannot serve the request: " + error.getMessage()));
  }
}
