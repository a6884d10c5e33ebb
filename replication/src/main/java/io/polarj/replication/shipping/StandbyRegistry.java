package io.polarj.replication.shipping;

import io.polarj.platform.clock.Clock;
import io.polarj.replication.shipping.ShippingMessage.CommitMode;
import io.polarj.replication.shipping.ShippingMessage.Fetch;
import io.polarj.replication.shipping.ShippingMessage.Standby;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The standbys of a source and the limits that they impose on redo removal, purge and commits. A
 * hold is saved before the standby can rely on it, so a restarted or promoted primary continues it.
 * Progress is saved only occasionally; an outdated hold keeps more redo than needed.
 */
final class StandbyRegistry {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyRegistry.class);
  private static final int MAX_STANDBYS = 12;
  private static final int MAX_ADDRESS_BYTES = 270;
  private static final long DISCONNECTED_NANOS = 3_000_000_000L;
  private static final long PURGE_HOLD_NANOS = 10_000_000_000L;

  /** Commits begin to wait for a standby only when it is this close, to keep the stall short. */
  private static final long SYNCHRONIZE_BYTES = 4 << 20;

  private static final class Entry {
    RedoHold saved;
    long receivedLsn;
    long synchronousFromLsn;
    long purgeLsn;
    long lagMillis;
    long heardNanos;
    String state = "disconnected";
  }

  private final Clock clock;
  private final SourceLog log;
  private final SourceStore store;
  private final ShippingSettings settings;
  private final Map<Long, Entry> entries = new TreeMap<>();

  StandbyRegistry(Clock clock, SourceLog log, SourceStore store, ShippingSettings settings)
      throws IOException {
    this.clock = clock;
    this.log = log;
    this.store = store;
    this.settings = settings;
    for (RedoHold hold : store.loadHolds()) {
      install(
          new RedoHold(
              hold.standby(),
              hold.lsn(),
              hold.blocksCommits() && wantsSynchronous(hold.standby())));
    }
    publish();
  }

  /** The reason why the standby cannot be registered, if any. */
  Optional<String> refusalReason(Standby standby) {
    Entry known = entries.get(standby.id());
    if (standby.id() == settings.clusterId()) {
      return Optional.of(
          "the source has the same cluster id; a standby needs its own, new data directory");
    }
    if (standby.address().host().getBytes(StandardCharsets.UTF_8).length > MAX_ADDRESS_BYTES) {
      return Optional.of("the standby's address is longer than " + MAX_ADDRESS_BYTES + " bytes");
    }
    if (known == null && entries.size() >= MAX_STANDBYS) {
      return Optional.of(
          "the source already has "
              + MAX_STANDBYS
              + " standbys; remove one with `polarj standby remove`");
    }
    if (known != null && standby.epoch() < known.saved.standby().epoch()) {
      return Optional.of(
          "a newer instance of this standby is registered; if this one was restored, run `polarj standby remove "
              + RedoHold.name(standby.id())
              + "` on the source");
    }
    return Optional.empty();
  }

  /** Holds the redo from the current checkpoint on. A repeated request changes nothing. */
  void beginCopy(Standby standby) throws IOException {
    if (current(standby) == null) {
      Entry entry = save(new RedoHold(standby, log.checkpoint().lsn(), false));
      entry.purgeLsn = Long.MAX_VALUE;
      entry.state = "copying";
      publish();
    }
  }

  /** Records the progress that a verified request reports. */
  void confirm(Fetch fetch) throws IOException {
    Standby standby = fetch.standby();
    long lsn = fetch.position().lsn();
    Entry entry = current(standby);
    if (entry != null && lsn < entry.receivedLsn) {
      return;
    }
    Entry known = entries.get(standby.id());
    boolean blocked = known != null && known.saved.blocksCommits();
    boolean close = fetch.consistent() && log.durableLsn() - lsn <= SYNCHRONIZE_BYTES;
    boolean blocks = wantsSynchronous(standby) && (blocked || close);
    if (entry == null
        || blocks != blocked
        || lsn - entry.saved.lsn() > settings.maxHeldBytes() / 32) {
      entry = save(new RedoHold(standby, lsn, blocks));
    }
    entry.receivedLsn = lsn;
    entry.purgeLsn = fetch.purgeLsn();
    entry.lagMillis = fetch.lagMillis();
    entry.heardNanos = clock.nanoTime();
    entry.state = AttachedStandby.STREAMING;
    publish();
  }

  /** Releases all holds of the standbys that match; returns whether there were any. */
  boolean remove(Predicate<Standby> matches) throws IOException {
    List<RedoHold> kept = holdsExcept(matches);
    if (kept.size() == entries.size()) {
      return false;
    }
    store.saveHolds(kept);
    entries.values().removeIf(entry -> matches.test(entry.saved.standby()));
    publish();
    return true;
  }

  CommitMode mode(Standby standby) {
    Entry entry = current(standby);
    if (entry == null || !entry.saved.blocksCommits() || !log.writable()) {
      return CommitMode.ASYNCHRONOUS;
    }
    return entry.receivedLsn >= entry.synchronousFromLsn
        ? CommitMode.SYNCHRONOUS
        : CommitMode.SYNCHRONIZING;
  }

  /** Recomputes the limits, which also depend on time and on the checkpoint. */
  void publish() {
    long redo = Long.MAX_VALUE;

    long confirmed = Long.MAX_VALUE;
    for (Entry entry : entries.values()) {

      if (holdsRedo(entry)) {
        redo = Math.min(redo, entry.receivedLsn);
      }
      if (entry.saved.blocksCommits()) {
        confirmed = Math.min(confirmed, entry.receivedLsn);
      }
    }
    log.remote().confirm(confirmed);
    store.publish(redo, entries.values().stream().map(this::describe).toList());
  }

  private AttachedStandby describe(Entry entry) {
    Standby standby = entry.saved.standby();
    long silentNanos = clock.nanoTime() - entry.heardNanos;
    boolean silent = silentNanos > DISCONNECTED_NANOS;
    long lagBytes = Math.max(0, log.durableLsn() - entry.receivedLsn);
    String state = entry.state;
    if (!holdsRedo(entry)) {
      state = "past the redo limit";
    } else if (silent && !state.equals("copying")) {
      state =
          entry.saved.blocksCommits() && log.writable()
              ? "disconnected, blocking commits"
              : "disconnected";
    }
    long lagMillis = entry.lagMillis + (silent && lagBytes > 0 ? silentNanos / 1_000_000L : 0);
    return new AttachedStandby(
        RedoHold.name(standby.id()),
        standby.address(),
        state,
        mode(standby),
        entry.receivedLsn,
        lagBytes,
        lagMillis,
        purgeLsn(entry));
  }

  private boolean holdsRedo(Entry entry) {
    return (entry.saved.blocksCommits() && log.writable())
        || log.checkpoint().lsn() - entry.receivedLsn <= settings.maxHeldBytes();
  }

  private long purgeLsn(Entry entry) {
    return clock.nanoTime() - entry.heardNanos < PURGE_HOLD_NANOS ? entry.purgeLsn : Long.MAX_VALUE;
  }

  private boolean wantsSynchronous(Standby standby) {
    return settings.synchronous() || standby.synchronous();
  }

  /** The entry of this run of the standby, or null. */
  private Entry current(Standby standby) {
    Entry entry = entries.get(standby.id());
    return entry != null && entry.saved.standby().epoch() == standby.epoch() ? entry : null;
  }

  private List<RedoHold> holdsExcept(Predicate<Standby> excluded) {
    return entries.values().stream()
        .map(entry -> entry.saved)
        .filter(hold -> !excluded.test(hold.standby()))
        .toList();
  }

  private Entry save(RedoHold hold) throws IOException {
    List<RedoHold> holds = new ArrayList<>(holdsExcept(other -> other.id() == hold.standby().id()));
    holds.add(hold);
    store.saveHolds(holds);
    return install(hold);
  }

  private Entry install(RedoHold hold) {
    Entry entry = entries.computeIfAbsent(hold.standby().id(), _ -> new Entry());
    if (hold.blocksCommits() && (entry.saved == null || !entry.saved.blocksCommits())) {
      entry.synchronousFromLsn = log.remote().require();
      LOG.info(
          "{} is a synchronous standby from LSN {}",
          RedoHold.name(hold.standby().id()),
          entry.synchronousFromLsn);
    }
    entry.saved = hold;
    entry.receivedLsn = hold.lsn();
    entry.heardNanos = clock.nanoTime();
    return entry;
  }
}
