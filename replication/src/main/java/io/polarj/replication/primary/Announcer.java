package io.polarj.replication.primary;

import io.polarj.engine.redo.RecentRedo;
import io.polarj.platform.clock.RunningTime;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.replication.ReplicationSettings;
import io.polarj.replication.protocol.ReplicationMessage;
import io.polarj.replication.protocol.ReplicationMessage.Ack;
import io.polarj.replication.protocol.ReplicationMessage.Announce;
import io.polarj.replication.protocol.ReplicationMessage.Attach;
import io.polarj.replication.protocol.ReplicationMessage.AttachRefused;
import io.polarj.replication.protocol.ReplicationMessage.AttachReply;
import io.polarj.replication.protocol.ReplicationMessage.Continuity;
import io.polarj.replication.protocol.ReplicationMessage.Detach;
import io.polarj.replication.protocol.ReplicationMessage.NotAttached;
import io.polarj.replication.protocol.ReplicationMessage.ReadPositionReply;
import io.polarj.replication.protocol.ReplicationMessage.ReadPositionRequest;
import io.polarj.replication.protocol.ReplicationMessage.RedoCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The primary's side of the replication protocol. Tracks the lease and position of each attached
 * replica, and derives the bounds for flushing, purge and redo retention from them (R3, R5, E4).
 *
 * <p>Durable redo is announced immediately. While an announcement is unacknowledged, the next one
 * is delayed briefly, so that many commits share one under load. A replica that keeps up also gets
 * a copy of the redo, which saves it a read from storage. A replica without readers gets
 * announcements at longer intervals, unless the primary waits for it.
 *
 * <p>A replica is evicted only a safety margin after its lease has expired by its own clock (R7).
 * After startup, all bounds are held for as long as a lease granted by the previous primary may be
 * valid.
 *
 * <p>A sans-I/O state machine, confined to its loop.
 */
public final class Announcer {
  private static final Logger LOG = LoggerFactory.getLogger(Announcer.class);
  private static final long IDLE_INTERVAL_NANOS = 20_000_000L;

  /** This much redo is announced without that interval, so that its copy fits the replica. */
  private static final long MAX_IDLE_BYTES = RecentRedo.CAPACITY / 4;

  private static final long MAX_PATIENT_LAG_BYTES = 512 << 10;
  private static final int PATIENT_LEASES = 3;

  private final EventLoop loop;
  private final RunningTime time;
  private final PrimaryLog log;
  private final ReplicationSettings settings;
  private final String sqlAddress;
  private final Consumer<ReplicationBounds> publish;
  private final TreeMap<Long, Session> sessions = new TreeMap<>();
  private final WriterPace pace;
  private long lastReplicaId;
  private long graceEndNanos;
  private boolean grace;
  private Set<String> leaseHolders;
  private boolean stopped;
  private Timer tick;
  private Timer deferred;
  private long deferredUntilNanos;
  private long hurriedUntilNanos;

  /**
   * {@code publish} receives every change of the bounds, which must take effect before it returns.
   */
  public Announcer(
      EventLoop loop,
      PrimaryLog log,
      ReplicationSettings settings,
      String sqlAddress,
      Consumer<ReplicationBounds> publish) {
    this.loop = loop;
    this.time = new RunningTime(loop.clock(), settings.heartbeatNanos());
    this.log = log;
    this.settings = settings;
    this.sqlAddress = sqlAddress;
    this.publish = publish;
    this.pace = new WriterPace(settings.maxLagBytes());
  }

  /** Starts the timers. {@code replicasMayExist} is false only for a newly created volume. */
  public void start(boolean replicasMayExist) {
    grace = replicasMayExist;
    hurriedUntilNanos = now();
    // The predecessor may renew replica leases until its own lease ends.
    graceEndNanos = now() + settings.takeoverNanos() + settings.evictionNanos();
    publishBounds();
    tick = loop.schedule(settings.heartbeatNanos(), this::tick);
  }

  /**
   * Ends the grace period as soon as the named replicas follow this primary. The caller guarantees
   * that the predecessor has stopped serving and granted no other leases. On the loop.
   */
  public void inheritLeases(Set<String> holders) {
    leaseHolders = new TreeSet<>(holders);
    endGraceIfAllFollow();
    publishBounds();
  }

  /** An acknowledgement shows that the replica has replaced its old lease with this primary's. */
  private void endGraceIfAllFollow() {
    if (grace && leaseHolders != null) {
      sessions.values().stream()
          .filter(session -> session.ackSequence > 0)
          .forEach(session -> leaseHolders.remove(session.name));
      grace = !leaseHolders.isEmpty();
    }
  }

  /** Cancels the timers. The bounds stay in force. */
  public void stop() {
    stopped = true;
    tick.cancel();
    if (deferred != null) {
      deferred.cancel();
    }
  }

  /** A pause of this process only postpones evictions, which is safe. */
  private long now() {
    return time.nanos();
  }

  public void onMessage(Link from, Message message) {
    if (stopped || !(message instanceof ReplicationMessage replication)) {
      return;
    }
    switch (replication) {
      case Attach attach -> attach(from, attach);
      case Ack ack -> ack(from, ack);
      case ReadPositionRequest request -> readPosition(from, request);
      case Detach detach -> {
        if (detach.epoch() == log.epoch() && sessions.remove(detach.replicaId()) != null) {
          LOG.info("replica {} detached", detach.replicaId());
          publishBounds();
        }
      }
      case AttachReply _,
          AttachRefused _,
          RedoCopy _,
          Announce _,
          NotAttached _,
          ReadPositionReply _ ->
          LOG.warn("{} sent a message that only a primary may send: {}", from.remote(), message);
    }
  }

  private void attach(Link from, Attach attach) {
    boolean known = attach.clusterIdHigh() != 0 || attach.clusterIdLow() != 0;
    if (known
        && (attach.clusterIdHigh() != log.clusterIdHigh()
            || attach.clusterIdLow() != log.clusterIdLow())) {
      refuse(from, attach, "it is a replica of another database; mount this primary's volume");
      return;
    }
    Session existing = sessionOfNode(attach.nodeId());
    if (existing != null && attach.attempt() <= existing.attempt) {
      // Reordered or duplicated. Registering again would drop a session whose lease is still valid.
      return;
    }
    if (existing != null
        && attach.previousEpoch() == log.epoch()
        && attach.previousReplicaId() == existing.replicaId) {
      existing.attempt = attach.attempt();
      existing.link = from;
      renew(existing, attach.sentNanos());
      reply(existing, Continuity.HELD);
      return;
    }
    if (existing != null) {
      sessions.remove(existing.replicaId);
    } else if (sessions.size() >= settings.maxReplicas()) {
      refuse(from, attach, "there are " + sessions.size() + " replicas already (maxReplicas)");
      return;
    }
    register(from, attach);
  }

  private void refuse(Link from, Attach attach, String reason) {
    LOG.warn("refused replica {} at {}: {}", attach.name(), from.remote(), reason);
    from.send(new AttachRefused(attach.nodeId(), attach.attempt(), reason));
  }

  private void register(Link from, Attach attach) {
    if (pace.excludes(attach.nodeId(), now())) {
      return; // The replica repeats its request.
    }
    Session session = new Session(++lastReplicaId, attach, from, now());
    session.leaseDeadlineNanos = now() + settings.evictionNanos();
    sessions.put(session.replicaId, session);
    // Hold all bounds before reading the durable LSN. A flush, purge or redo removal that read its
    // bound earlier cannot have passed an LSN that is read afterwards.
    publishBounds();
    long durable = log.durableLsn();
    long checkpoint = log.checkpointLsn();
    boolean continuous = grace && attach.leaseHeld();
    session.floorLsn = continuous ? 0 : durable;
    // Snapshots can outlive a lease that expired because the predecessor was silent.
    session.snapshotLsn = grace ? attach.oldestSnapshotLsn() : durable;
    if (continuous || attach.appliedLsn() >= checkpoint) {
      session.appliedLsn = attach.appliedLsn();
      session.neededLsn = attach.appliedLsn();
    } else {
      session.neededLsn = checkpoint;
    }
    publishBounds();
    LOG.info(
        "replica {} ({}, {}) attached at LSN {}",
        session.replicaId,
        session.name,
        from.remote(),
        session.appliedLsn);
    reply(session, continuous ? Continuity.GRACE : Continuity.NONE);
  }

  private void reply(Session session, Continuity continuity) {
    session.link.send(
        new AttachReply(
            session.nodeId,
            session.attempt,
            log.epoch(),
            session.replicaId,
            log.clusterIdHigh(),
            log.clusterIdLow(),
            continuity,
            // The LSN from which a replica without continuity may serve reads.
            continuity == Continuity.NONE ? session.floorLsn : log.durableLsn(),
            log.commitLsn(),
            log.checkpointLsn(),
            settings.leaseNanos(),
            session.grantNanos,
            sqlAddress));
  }

  private Session sessionOfNode(long nodeId) {
    for (Session session : sessions.values()) {
      if (session.nodeId == nodeId) {
        return session;
      }
    }
    return null;
  }

  private void ack(Link from, Ack ack) {
    Session session = ack.epoch() == log.epoch() ? sessions.get(ack.replicaId()) : null;
    if (session == null) {
      from.send(new NotAttached(ack.epoch(), ack.replicaId()));
      return;
    }
    if (ack.sequence() <= session.ackSequence) {
      return;
    }
    session.ackSequence = ack.sequence();
    session.readers = ack.readers();
    session.idle = ack.idle();
    session.link = from;
    session.acknowledgedSequence = Math.max(session.acknowledgedSequence, ack.announceSequence());
    long durable = log.durableLsn();
    if (ack.appliedLsn() > session.appliedLsn || session.flushLsn() >= durable) {
      session.progressAtNanos = now();
    }
    session.appliedLsn = Math.max(session.appliedLsn, ack.appliedLsn());
    // Once the replica serves reads, one of a past time can lower its oldest snapshot.
    boolean serves = ack.oldestSnapshotLsn() != 0 && ack.appliedLsn() >= session.floorLsn;
    session.snapshotLsn = Math.max(serves ? 0 : session.snapshotLsn, ack.oldestSnapshotLsn());
    session.neededLsn = Math.max(session.neededLsn, ack.neededLsn());
    if (keepsUp(session, durable)) {
      renew(session, ack.sentNanos());
    }
    endGraceIfAllFollow();
    publishBounds();
    if (durable > session.announcedDurableLsn) {
      announceAfter(mayWait(session) ? IDLE_INTERVAL_NANOS : 0, session);
    }
  }

  /** Whether the lease may be renewed. A replica that is too slow would stall the primary. */
  private boolean keepsUp(Session session, long durable) {
    boolean slow =
        durable - session.flushLsn() > pace.allowedLagBytes(log.awaitsCheckpoint())
            || now() - session.progressAtNanos > settings.stallNanos();
    if (slow && !session.refusedRenewal) {
      LOG.warn(
          "replica {} ({}) is {} bytes behind; its lease is not renewed",
          session.replicaId,
          session.name,
          durable - session.flushLsn());
    }
    session.refusedRenewal = slow;
    return !slow;
  }

  private void renew(Session session, long sentNanos) {
    if (sentNanos - session.grantNanos > 0) {
      session.grantNanos = sentNanos;
    }
    session.leaseDeadlineNanos = now() + settings.evictionNanos();
  }

  private void tick() {
    if (stopped) {
      return;
    }
    tick = loop.schedule(settings.heartbeatNanos(), this::tick);
    if (grace && now() - graceEndNanos >= 0) {
      grace = false;
    }
    List<Session> expired = new ArrayList<>();
    for (Session session : sessions.values()) {
      if (now() - session.leaseDeadlineNanos >= patienceNanos(session)) {
        expired.add(session);
      } else if (now() - session.announcedAtNanos >= settings.heartbeatNanos()) {
        announce(session);
      }
    }
    for (Session session : expired) {
      LOG.warn(
          "evicting replica {} ({}) at LSN {}: its lease has expired",
          session.replicaId,
          session.name,
          session.appliedLsn);
      sessions.remove(session.replicaId);
      if (session.refusedRenewal && log.awaitsCheckpoint()) {
        pace.exclude(session.nodeId, now());
      }
      session.link.send(new NotAttached(log.epoch(), session.replicaId));
    }
    publishBounds();
  }

  /**
   * How long an expired lease stays without an eviction. A replica that is only overloaded keeps
   * its readers and its cache, unless it delays a statement or much flushing.
   */
  private long patienceNanos(Session session) {
    boolean delays =
        log.awaitsReplicas()
            || log.awaitsCheckpoint()
            || log.durableLsn() - session.flushLsn() > MAX_PATIENT_LAG_BYTES;
    return delays || session.refusedRenewal ? 0 : PATIENT_LEASES * settings.leaseNanos();
  }

  private void publishBounds() {
    long pacedLsn = pace.pacedLsn(sessions.values(), log.durableLsn(), now());
    publish.accept(
        grace ? ReplicationBounds.HOLD : ReplicationBounds.of(sessions.values(), pacedLsn));
  }

  /** The node delivers messages only under its primary lease, so no successor has committed yet. */
  private void readPosition(Link from, ReadPositionRequest request) {
    Session session = request.epoch() == log.epoch() ? sessions.get(request.replicaId()) : null;
    if (session == null) {
      from.send(new NotAttached(request.epoch(), request.replicaId()));
      return;
    }
    log.readPosition(commitLsn -> {
      if (Math.min(commitLsn, log.durableLsn()) > session.announcedDurableLsn) {
        announce(session);
      }
      from.send(
          new ReadPositionReply(
              request.epoch(), request.replicaId(), request.sequence(), commitLsn));
    });
  }

  /** Treats all replicas as busy for a moment, because something waits for their progress. */
  public void hurry() {
    hurriedUntilNanos = now() + IDLE_INTERVAL_NANOS;
    durableLsnAdvanced();
  }

  /** Sends the announcements that are being delayed, because a strict read needs them. */
  public void announceNow() {
    long durable = log.durableLsn();
    for (Session session : sessions.values()) {
      if (!stopped && durable > session.announcedDurableLsn) {
        announce(session);
      }
    }
  }

  /** Announces redo that has become durable. */
  public void durableLsnAdvanced() {
    if (stopped) {
      return;
    }
    long durable = log.durableLsn();
    for (Session session : sessions.values()) {
      if (durable > session.announcedDurableLsn) {
        announceSoon(session);
      }
    }
  }

  private void announceSoon(Session session) {
    boolean outstanding = session.announceSequence > session.acknowledgedSequence;
    if (mayWait(session)) {
      announceAfter(IDLE_INTERVAL_NANOS, session);
    } else {
      announceAfter(outstanding ? settings.coalesceNanos() : 0, session);
    }
  }

  private boolean mayWait(Session session) {
    return session.idle
        && now() - hurriedUntilNanos >= 0
        && log.durableLsn() - session.announcedDurableLsn < MAX_IDLE_BYTES;
  }

  /** The interval counts from the session's previous announcement. */
  private void announceAfter(long intervalNanos, Session session) {
    long due = session.announcedAtNanos + intervalNanos;
    if (now() - due >= 0) {
      announce(session);
    } else if (deferred == null || due - deferredUntilNanos < 0) {
      if (deferred != null) {
        deferred.cancel();
      }
      deferredUntilNanos = due;
      deferred =
          loop.schedule(
              due - now(),
              () -> {
                deferred = null;
                durableLsnAdvanced();
              });
    }
  }

  private void announce(Session session) {
    long durable = log.durableLsn();
    copyRedo(session, durable);
    session.announcedDurableLsn = durable;
    session.announcedAtNanos = now();
    session.link.send(
        new Announce(
            log.epoch(),
            session.replicaId,
            ++session.announceSequence,
            durable,
            log.commitLsn(),
            log.checkpointLsn(),
            session.grantNanos,
            log.acceptsIdleReplicas()));
  }

  /** Sends no more than the replica can hold, which also bounds the queue to a stalled one. */
  private void copyRedo(Session session, long durable) {
    long from = session.announcedDurableLsn;
    if (durable > from && durable - session.appliedLsn <= RecentRedo.CAPACITY) {
      byte[] redo = log.recentRedo(from, durable);
      if (redo.length > 0) {
        session.link.send(new RedoCopy(log.epoch(), session.replicaId, from, redo));
      }
    }
  }

  /** The attached replicas. */
  public List<AttachedReplica> replicas() {
    List<AttachedReplica> list = new ArrayList<>();
    long durable = log.durableLsn();
    for (Session session : sessions.values()) {
      list.add(
          new AttachedReplica(
              session.replicaId,
              session.name,
              session.sqlAddress,
              session.appliedLsn,
              session.snapshotLsn,
              Math.max(0, durable - session.appliedLsn),
              Math.max(0, (session.leaseDeadlineNanos - now()) / 1_000_000L)));
    }
    return list;
  }
}
