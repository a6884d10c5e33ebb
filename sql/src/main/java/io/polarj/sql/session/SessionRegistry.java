package io.polarj.sql.session;

import io.polarj.engine.api.LockMonitor;
import io.polarj.engine.api.TransactionStatus;
import io.polarj.sql.audit.AuditClass;
import io.polarj.sql.audit.AuditLog;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.session.monitor.NodeStatistics;
import io.polarj.sql.session.monitor.PreparedSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The sessions of a node. Thread-safe. */
public final class SessionRegistry {
  private static final int MAX_COUNTED_CLIENTS = 10_000;

  private final Map<AccountName, Long> ended = new ConcurrentHashMap<>();
  private final UserLocks userLocks = new UserLocks();

  private final AtomicLong temporaryBytes = new AtomicLong();
  private final AccountUsage accountUsage = new AccountUsage();
  private final ConnectionSlots<Session> slots = new ConnectionSlots<>();
  private volatile Set<String> migratingSchemas = Set.of();

  private record Entry(Session session, Runnable disconnect, Runnable onCancel) {}

  private final NodeStatistics statistics = new NodeStatistics();
  private final AtomicLong nextId = new AtomicLong(1);
  private final ConcurrentSkipListMap<Long, Entry> sessions = new ConcurrentSkipListMap<>();
  private final AuditLog audit;
  private final MemoryPool memory;
  private final DetachedBranches detachedBranches;

  public SessionRegistry() {
    this(AuditLog.off());
  }

  public SessionRegistry(AuditLog audit) {
    this(audit, MemoryPool.HEAP);
  }

  public SessionRegistry(AuditLog audit, MemoryPool memory) {
    this.audit = audit;
    this.memory = memory;
    this.detachedBranches = new DetachedBranches(memory);
  }

  public MemoryPool memory() {
    return memory;
  }

  public DetachedBranches detachedBranches() {
    return detachedBranches;
  }

  public AuditLog audit() {
    return audit;
  }

  /** The databases that only replicating sessions may change. */
  Set<String> migratingSchemas() {
    return migratingSchemas;
  }

  public void migratingSchemas(Set<String> schemas) {
    migratingSchemas = schemas;
  }

  public long newConnectionId() {
    return nextId.getAndIncrement();
  }

  /** {@code disconnect} closes the session's connection from any thread. */
  public void add(Session session, Runnable disconnect) {
    var _ = tryAdd(session, disconnect, () -> {});
  }

  /** Returns false if the ID is in use. {@code onCancel} runs after each KILL QUERY. */
  public boolean tryAdd(Session session, Runnable disconnect, Runnable onCancel) {
    if (sessions.putIfAbsent(key(session), new Entry(session, disconnect, onCancel)) != null) {
      return false;
    }
    statistics.connect(session.statistics());
    return true;
  }

  /** A promoted node can have both instances of a proxied session, under one connection ID. */
  private static long key(Session session) {
    return session.placement().offloaded() ? -session.connectionId() : session.connectionId();
  }

  public void remove(Session session) {
    session.memory().close();
    slots.release(session);
    accountUsage.logOut(session);
    statistics.disconnect(session.statistics());
    sessions.remove(key(session));
    ProcessInfo process = session.process();
    AccountName client = new AccountName(process.user(), process.host());
    if (!process.host().isEmpty()
        && (ended.size() < MAX_COUNTED_CLIENTS || ended.containsKey(client))) {
      ended.merge(client, 1L, Long::sum);
    }
  }

  /** The number of connections that have ended after a login, by user and client address. */
  public Map<AccountName, Long> endedConnections() {
    return Map.copyOf(ended);
  }

  public NodeStatistics statistics() {
    return statistics;
  }

  public AccountUsage accountUsage() {
    return accountUsage;
  }

  public ConnectionSlots<Session> slots() {
    return slots;
  }

  public int size() {
    return sessions.size();
  }

  public List<ProcessInfo> processes() {
    return sessions.values().stream().map(entry -> entry.session().process()).toList();
  }

  /** A session with what its client negotiated at login. */
  public record Login(ProcessInfo process, ClientTls tls, ConnectionAttributes attributes) {}

  public List<Login> logins() {
    return sessions.values().stream()
        .map(Entry::session)
        .map(each -> new Login(each.process(), each.security().tls(), each.security().attributes()))
        .toList();
  }

  /** A prepared statement and the session that has it. */
  public record Prepared(ProcessInfo owner, PreparedSource.Statement statement) {}

  /** The prepared statements of the sessions that {@code shown} selects. */
  public Stream<Prepared> preparedStatements(Predicate<ProcessInfo> shown) {
    return sessions.values().stream()
        .map(Entry::session)
        .flatMap(each -> {
          ProcessInfo owner = each.process();
          return shown.test(owner)
              ? each.statistics().listPreparedStatements().map(s -> new Prepared(owner, s))
              : Stream.empty();
        });
  }

  /** The consumers of the binary log that have registered. */
  public List<SessionBinlog.Replica> replicas() {
    return sessions.values().stream()
        .map(entry -> entry.session().binlog().replica())
        .filter(Objects::nonNull)
        .toList();
  }

  public List<ClientInfo> clients() {
    return sessions.values().stream()
        .flatMap(entry -> ClientInfo.of(entry.session()).stream())
        .toList();
  }

  /** KILL [QUERY] by an operator of the cluster. Returns false if there is no such client. */
  public boolean killAsOperator(long id, boolean connection) {
    Entry entry = id < 0 ? null : sessions.get(id);
    if (entry != null && audit.records(AuditClass.LOGIN)) {
      audit.append(audit.line(connection ? "kill" : "kill_query").put("connection", id), false);
    }
    kill(entry, connection);
    return entry != null;
  }

  /** The transactions of all sessions and the engine's writers without one, by reported id. */
  Map<Long, TransactionStatus> activeTransactions(LockMonitor engine) {
    Map<Long, TransactionStatus> active = new TreeMap<>();
    Stream.concat(
            engine.writers().stream(),
            sessions.values().stream().map(entry -> entry.session().transactions().status()))
        .filter(Objects::nonNull)
        .forEach(status -> active.put(status.owner().transactionId(), status));
    return active;
  }

  /** A condition that holds until the statements that other sessions are writing now have ended. */
  public BooleanSupplier writersBesides(Session own) {
    List<BooleanSupplier> writers =
        sessions.values().stream()
            .map(Entry::session)
            .filter(session -> !session.equals(own))
            .map(session -> session.writes().writing())
            .toList();
    return () -> writers.stream().anyMatch(BooleanSupplier::getAsBoolean);
  }

  /** KILL [QUERY] id. */
  public void kill(long id, boolean connection, Privileges killer) {
    Entry entry = id < 0 ? null : sessions.getOrDefault(id, sessions.get(-id));
    if (entry == null) {
      throw SqlError.NO_SUCH_THREAD.with(id);
    }
    if (!mayKill(killer, entry.session())) {
      throw SqlError.KILL_DENIED.with(id);
    }
    kill(entry, connection);
  }

  private static boolean mayKill(Privileges killer, Session target) {
    return (killer.allowsGlobal(Privilege.CONNECTION_ADMIN, Privilege.SUPER)
            || target.process().user().equals(killer.account().user()))
        && (killer.allowsGlobal(Privilege.SYSTEM_USER) || !target.security().isSystemSession());
  }

  /** Ends the registered session that has the ID and the placement of the given one, if any. */
  public void disconnect(Session session) {
    kill(sessions.get(key(session)), true);
  }

  /** Ends this instance of a session, but no other with its ID. */
  public void disconnectIfRegistered(Session session) {
    Entry entry = sessions.get(key(session));
    if (entry != null && entry.session() == session) {
      kill(entry, true);
    }
  }

  /** Interrupts the statement that the proxy has offloaded to this node, if it still runs. */
  public void cancelOffloaded(long id) {
    kill(sessions.get(-id), false);
  }

  private static void kill(Entry entry, boolean connection) {
    if (entry != null) {
      entry.session().kill(connection);
      (connection ? entry.disconnect() : entry.onCancel()).run();
    }
  }

  /** The locks of GET_LOCK. */
  public UserLocks userLocks() {
    return userLocks;
  }

  /** The heap that the temporary tables of all sessions use. */
  AtomicLong temporaryBytes() {
    return temporaryBytes;
  }
}
