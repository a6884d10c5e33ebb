package io.polarj.sql.session;

import java.net.InetAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Enforces {@code max_connections} on a node. Only clients that have logged in count towards it.
 * Thread-safe.
 *
 * <p>Logins in progress have a limit of their own. A new one displaces an earlier one, because
 * refusing it would let silent sockets lock every account out.
 *
 * @param <S> a session
 */
public final class ConnectionSlots<S> {
  private static final int MIN_PENDING = 128;

  /** The number of standbys' connections that may exceed the limit. */
  private static final int STANDBY_SLOTS = 64;

  /** Oldest first. */
  private final Map<S, InetAddress> pending = new LinkedHashMap<>();

  private final Set<S> clients = new HashSet<>();
  private final Set<S> extraStandbys = new HashSet<>();

  /** The client that last took the administrator's slot, until it ends; otherwise null. */
  private S extraAdministrator;

  /** The limit on logins in progress. All clients of a full node can reconnect at once. */
  public static long maxPending(long maxConnections) {
    return Math.max(MIN_PENDING, maxConnections);
  }

  /**
   * Registers a login in progress. Above their limit, returns the one that the caller must end: the
   * oldest from the address that has the most.
   */
  public synchronized Optional<S> beginLogin(S session, InetAddress address, long maxConnections) {
    pending.put(session, address);
    if (pending.size() <= maxPending(maxConnections)) {
      return Optional.empty();
    }
    Map<InetAddress, Integer> counts = new HashMap<>();
    pending.values().forEach(from -> counts.merge(from, 1, Integer::sum));
    int highest = Collections.max(counts.values());
    Optional<S> displaced =
        pending.keySet().stream()
            .filter(login -> counts.get(pending.get(login)) == highest)
            .findFirst();
    displaced.ifPresent(pending::remove);
    return displaced;
  }

  /** Ends a login. Returns false if no slot is free for the authenticated client. */
  public synchronized boolean admit(
      S session, boolean administrator, boolean standby, long maxConnections) {
    pending.remove(session);
    if (full(maxConnections)) {
      if (standby && extraStandbys.size() < STANDBY_SLOTS) {
        extraStandbys.add(session);
        return true;
      }
      // The slot is also free if moved sessions or a lowered limit have caused the excess.
      if (!administrator || (extraAdministrator != null && clients.size() > maxConnections)) {
        return false;
      }
      extraAdministrator = session;
    }
    clients.add(session);
    return true;
  }

  /** Counts a session that has logged in on another node. No limit refuses it. */
  public synchronized void resume(S session) {
    clients.add(session);
  }

  synchronized void release(S session) {
    pending.remove(session);
    clients.remove(session);
    extraStandbys.remove(session);
    if (session.equals(extraAdministrator)) {
      extraAdministrator = null;
    }
  }

  /** Whether ordinary clients are refused. */
  public synchronized boolean full(long maxConnections) {
    return clients.size() >= maxConnections;
  }
}
