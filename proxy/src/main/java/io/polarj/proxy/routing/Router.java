package io.polarj.proxy.routing;

import io.polarj.platform.clock.Clock;
import io.polarj.proxy.routing.Backend.Role;
import io.polarj.proxy.routing.Legs.Leg;
import io.polarj.sql.protocol.link.LinkFrame.Outcome;
import io.polarj.sql.protocol.link.LinkFrame.Status;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Chooses the node for a command that nothing ties to one. Confined to the session's loop. */
@NullMarked
final class Router {
  /** Among equally loaded replicas, a session moves on after this many reads. */
  static final int READS_PER_TURN = 16;

  private final Backends backends;
  private final Legs legs;
  private final SessionStore store;
  private final Clock clock;
  private long reads;

  Router(Backends backends, Legs legs, SessionStore store, Clock clock) {
    this.backends = backends;
    this.legs = legs;
    this.store = store;
    this.clock = clock;
  }

  /** Returns null for the primary. Marks the request as movable or restricted. */
  @Nullable Backend replicaFor(Request request, Status status, long connectionId) {
    Intent intent = request.intent(store);
    if (store.pinnedToPrimary() || !intent.offloads(status)) {
      return null;
    }
    request.movableQuery = intent == Intent.READ;
    request.restricted = readsOnNearPrimary(request, status);
    return request.restricted ? null : chooseReplica(request, status, connectionId);
  }

  /**
   * On the primary's host, a replica would cost a round trip. Transactions and reports still use
   * one.
   */
  private boolean readsOnNearPrimary(Request request, Status status) {
    Leg home = legs.home();
    return request.movableQuery
        && !request.report
        && !request.triedOnPrimary
        && status.autocommit()
        && status.strict()
        && home != null
        && home.restrictsReads
        && backends.isNearAndFree(home.backend, clock.nanoTime());
  }

  private @Nullable Backend chooseReplica(Request request, Status status, long connectionId) {
    long turn = connectionId + reads++ / READS_PER_TURN;
    long now = clock.nanoTime();
    List<Backend> failed = request.failedReplicas;
    if (request.report) {
      Backend reserved = backends.replica(Role.REPORT_REPLICA, failed, turn, now);
      return reserved != null ? reserved : backends.replica(Role.REPLICA, failed, turn, now);
    }
    if (!failed.isEmpty()) {
      return null;
    }
    Backend replica = backends.replica(Role.REPLICA, failed, turn, now);
    return replica != null || primaryCanReturnReport(request, status, now)
        ? replica
        : backends.replica(Role.REPORT_REPLICA, failed, turn, now);
  }

  /** A transaction could not leave the primary for its later reports, so it never starts there. */
  private boolean primaryCanReturnReport(Request request, Status status, long now) {
    Leg home = legs.home();
    return request.movableQuery
        && status.autocommit()
        && home != null
        && home.declinesReports
        && home.backend.available(now);
  }

  boolean shouldDeclineReport(Request request, Leg leg) {
    return (backends.routesReports() || request.restricted)
        && request.movableQuery
        && !request.report
        && leg.declinesReports
        && leg.backend.role() != Role.REPORT_REPLICA;
  }

  /** Narrows the next choice for a request that a node has returned without running it. */
  void returned(Request request, Leg leg, Outcome outcome, boolean inTransaction) {
    switch (outcome) {
      case REPORT -> request.report = true;
      case REROUTE -> request.primaryOnly = false;
      case UNAVAILABLE -> {
        leg.backend.failed(clock.nanoTime());
        if (leg.home() || inTransaction) {
          request.primaryOnly = !request.restricted;
        } else {
          request.failedOn(leg.backend);
        }
      }
      default -> {
        request.primaryOnly = true;
        if (!inTransaction && request.statement() != null) {
          store.needsPrimary(request.statement());
        }
      }
    }
  }
}
