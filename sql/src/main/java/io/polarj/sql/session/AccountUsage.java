package io.polarj.sql.session;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.account.Account;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.ResourceLimit;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts what the accounts with limits use on this node. An account's hour begins with its first
 * use, and again when its limits change. Thread-safe.
 */
public final class AccountUsage {
  private static final long HOUR_MILLIS = 3_600_000;

  private record Hour(
      long startMillis, Map<ResourceLimit, Long> limits, Map<ResourceLimit, Long> used) {}

  private final Map<AccountName, Hour> hours = new HashMap<>();
  private final Map<Session, AccountName> logins = new HashMap<>();
  private final Map<AccountName, Long> connections = new HashMap<>();

  /**
   * Counts a login, or throws if a limit forbids it. {@code defaultLimit} applies to an account
   * without MAX_USER_CONNECTIONS; zero means none.
   */
  public synchronized void logIn(Session session, Account account, long defaultLimit) {
    logOut(session);
    AccountName name = account.name();
    Map<ResourceLimit, Long> limits = account.login().limits();
    long open = connections.getOrDefault(name, 0L);
    Long own = limits.get(ResourceLimit.MAX_USER_CONNECTIONS);
    if (own != null && open >= own) {
      throw ResourceLimit.MAX_USER_CONNECTIONS.exceededBy(name, own);
    }
    if (own == null && defaultLimit > 0 && open >= defaultLimit) {
      throw SqlError.TOO_MANY_USER_CONNECTIONS.with(name.user());
    }
    use(
        name,
        limits,
        ResourceLimit.MAX_CONNECTIONS_PER_HOUR,
        session.services().clock().wallMillis());
    resume(session, name);
  }

  /** Counts a connection that has moved here from another node. No limit refuses it. */
  public synchronized void resume(Session session, AccountName name) {
    logOut(session);
    logins.put(session, name);
    connections.merge(name, 1L, Long::sum);
  }

  synchronized void logOut(Session session) {
    AccountName name = logins.remove(session);
    if (name != null) {
      connections.compute(name, (_, open) -> open == 1 ? null : open - 1);
    }
  }

  /** Counts one use of an hourly resource, or throws error 1226. */
  synchronized void use(
      AccountName name, Map<ResourceLimit, Long> limits, ResourceLimit resource, long nowMillis) {
    Long limit = limits.get(resource);
    if (limit == null) {
      return;
    }
    Hour hour = hours.get(name);
    if (hour == null
        || nowMillis - hour.startMillis() >= HOUR_MILLIS
        || !hour.limits().equals(limits)) {
      hour = new Hour(nowMillis, limits, new EnumMap<>(ResourceLimit.class));
      hours.put(name, hour);
    }
    if (hour.used().getOrDefault(resource, 0L) >= limit) {
      throw resource.exceededBy(name, limit);
    }
    hour.used().merge(resource, 1L, Long::sum);
  }

  /** Restarts all hourly counts. */
  public synchronized void reset() {
    hours.clear();
  }
}
