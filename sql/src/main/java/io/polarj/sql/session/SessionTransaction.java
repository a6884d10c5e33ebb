package io.polarj.sql.session;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.QueuePlace;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Suspensions;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionEngine;
import io.polarj.engine.api.TransactionStatus;
import io.polarj.engine.temporary.TemporaryTables;
import io.polarj.sql.context.ReadLocking;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.metadata.variable.Isolation;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.CommandEffects.CommitPoint;
import io.polarj.sql.session.TransactionActivity.Commit;
import io.polarj.sql.session.monitor.StatementTimer;
import io.polarj.sql.session.move.Mobility;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A session's transaction and its boundaries: autocommit, START TRANSACTION, implicit commits and
 * named savepoints. Only {@link #interrupt} is thread-safe.
 */
public final class SessionTransaction {
  private record Named(
      String name, Savepoint savepoint, int temporarySavepoint, Allocation memory) {}

  private static final long SAVEPOINT_BYTES = 256;

  private final TransactionEngine engine;
  private final Client client;
  private final TableLocks tableLocks;
  private final SessionConsistency consistency;
  private final SessionVariables variables;
  private final TemporaryTables temporaryTables;
  private final SessionPlacement placement;
  private final WriteAdmission writes;
  private final ConnectionMemory memory;
  private final StatementTimer timer;
  private final Allocation locks;
  private final List<Named> savepoints = new ArrayList<>();
  private final TransactionActivity activity = new TransactionActivity();
  private volatile Transaction current;
  private volatile boolean used;
  private boolean locksAllReads;
  private ReadLocking.Caller caller = ReadLocking.Caller.SNAPSHOT;
  private boolean explicit;
  private boolean withSnapshot;
  private boolean lost;

  /** Whether {@link #forLocking} began the transaction, and nothing else has used it. */
  private boolean onlyLocksDefinitions;

  /** The {@link #characteristics} before such a transaction began, or null. */
  private VariableValues characteristicsBeforeLocks;

  private int substatements;
  private boolean statementOpenedTables;

  /** The point before the first write of the running statement or its functions, or null. */
  private Savepoint statementStart;

  private XaState xaState = XaState.NONE;

  /**
   * The source of the isolation level and access mode of the open transaction, or of the next one
   * after SET TRANSACTION. Null when the session's values apply.
   */
  private VariableValues characteristics;

  SessionTransaction(
      TransactionEngine engine,
      Client client,
      TableLocks tableLocks,
      SessionConsistency consistency,
      SessionVariables variables,
      TemporaryTables temporaryTables,
      SessionPlacement placement,
      WriteAdmission writes,
      ConnectionMemory memory,
      StatementTimer timer) {
    this.timer = timer;
    this.memory = memory;
    this.locks = memory.allocate();
    this.writes = writes;
    this.placement = placement;
    this.temporaryTables = temporaryTables;
    this.engine = engine;
    this.client = client;
    this.tableLocks = tableLocks;
    this.consistency = consistency;
    this.variables = variables;
  }

  /** Returns the open transaction, beginning one if necessary. */
  public Transaction require() {
    xaState.requireEither(XaState.NONE, XaState.ACTIVE);
    Transaction transaction = currentOrNew();
    onlyLocksDefinitions = false;
    if (!used) {
      used = true;
    }
    return transaction;
  }

  /** Keeps DDL from changing a view or routine until the transaction ends. */
  public void lockDefinition(ObjectKey object) {
    engine.lockDefinition(forLocking(), object);
  }

  /** See {@link Transaction#await}. */
  public void await(QueuePlace place) {
    Transaction transaction = forLocking();
    timer.measure(StatementTimer.Wait.QUEUE, () -> transaction.await(place));
  }

  private Transaction forLocking() {
    boolean begins = current == null;
    if (begins) {
      consistency.awaitReadable();
      characteristicsBeforeLocks = characteristics;
    }
    Transaction transaction = currentOrNew();
    onlyLocksDefinitions |= begins;
    return transaction;
  }

  /**
   * Ends a transaction that only locks definitions. MySQL starts none without a table, so a client
   * can still choose the characteristics, and an earlier choice remains in effect.
   */
  public void endIfUnstarted() {
    if (onlyLocksDefinitions && !inSubstatement()) {
      rollback();
      nextCharacteristics(characteristicsBeforeLocks);
    }
  }

  private Transaction currentOrNew() {
    if (current == null && !autocommit()) {
      placement.beginsTransaction();
    }
    Transaction transaction = current == null ? begin() : current;
    transaction.lockWaitTimeout(Math.toIntExact(variables.get(Variables.INNODB_LOCK_WAIT_TIMEOUT)));
    transaction.metadataLockWaitTimeout(
        Math.toIntExact(variables.get(Variables.LOCK_WAIT_TIMEOUT)));
    return transaction;
  }

  /** Like {@link #require}, for a statement that is about to open tables. */
  public Transaction beginStatement() {
    requireNotLost();
    return beginPlanning();
  }

  /** Like {@link #beginStatement}, for a statement that may only be prepared. */
  public Transaction beginPlanning() {
    if (current != null && !(inSubstatement() && statementOpenedTables)) {
      countLocks();
      current.beginStatement();
    }
    statementOpenedTables = true;
    if (current == null || !current.hasSnapshot()) {
      consistency.awaitReadable();
    }
    return require();
  }

  /**
   * Counts the locks taken so far, and throws if they exceed a limit. Called at the start of each
   * statement and every few hundred rows. The transaction can still commit or roll back.
   */
  public void countLocks() {
    locks.resize(lockBytes());
  }

  long lockBytes() {
    return current == null ? 0 : current.lockBytes();
  }

  private Transaction begin() {
    VariableValues chosen = characteristics();
    IsolationLevel isolation = chosen.get(Variables.TRANSACTION_ISOLATION).level();
    boolean readOnly = chosen.get(Variables.TRANSACTION_READ_ONLY);
    Transaction holder = tableLocks.holder();
    current =
        holder == null
            ? engine.begin(isolation, readOnly)
            : engine.begin(isolation, readOnly, holder);
    current.client(client);
    activity.began();
    characteristics = chosen;
    return current;
  }

  private VariableValues characteristics() {
    return characteristics == null ? variables.values() : characteristics;
  }

  /** SET TRANSACTION without a scope. */
  public <T> void setForNext(SystemVariable<T> variable, T value) {
    characteristics = characteristics().with(variable, value);
    if (value instanceof Isolation level) {
      activity.isolation(level);
    } else {
      activity.readOnly((Boolean) value);
    }
  }

  /** What SET TRANSACTION has chosen for the next transaction, or null. */
  public VariableValues nextCharacteristics() {
    return current == null ? characteristics : null;
  }

  public void nextCharacteristics(VariableValues chosen) {
    if (current == null) {
      characteristics = chosen;
      activity.isolation(chosenFor(Variables.TRANSACTION_ISOLATION));
      activity.readOnly(chosenFor(Variables.TRANSACTION_READ_ONLY));
    }
  }

  /** The transaction's value if it differs from the session's, or else null. */
  private <T> T chosenFor(SystemVariable<T> variable) {
    T value = characteristics().get(variable);
    return value.equals(variables.get(variable)) ? null : value;
  }

  public TransactionActivity activity() {
    return activity;
  }

  /** Whether START TRANSACTION or XA START has begun the open transaction. */
  boolean explicit() {
    return explicit;
  }

  boolean serializable() {
    return characteristics().get(Variables.TRANSACTION_ISOLATION).level()
        == IsolationLevel.SERIALIZABLE;
  }

  /** Between transactions, SET SESSION overrides an earlier SET TRANSACTION. */
  public <T> void sessionValueChanged(SystemVariable<T> variable, T value) {
    if (variable == Variables.TRANSACTION_ISOLATION
        || variable == Variables.TRANSACTION_READ_ONLY) {
      endIfUnstarted();
    }
    if (current == null && characteristics != null) {
      characteristics = characteristics.with(variable, value);
      if (variable == Variables.TRANSACTION_ISOLATION) {
        activity.isolation(null);
      } else if (variable == Variables.TRANSACTION_READ_ONLY) {
        activity.readOnly(null);
      }
    }
  }

  /** START TRANSACTION. {@code readOnly} is null if the statement gives no access mode. */
  public void start(Boolean readOnly, boolean withSnapshot) {
    requireNoSubstatement();
    xaState.require(XaState.NONE);
    endIfUnstarted();
    if (current != null) {
      commit();
    }
    tableLocks.release();
    // A transaction cannot leave its replica later, so it must not begin on one that lags.
    if (withSnapshot || placement.offloaded()) {
      consistency.awaitReadable();
    }
    if (readOnly != null) {
      setForNext(Variables.TRANSACTION_READ_ONLY, readOnly);
    }
    placement.beginsTransaction();
    Transaction transaction = begin();
    explicit = true;
    activity.startedExplicitly(withSnapshot);
    if (withSnapshot) {
      transaction.openSnapshot();
      used = true;
      this.withSnapshot = !transaction.isolation().snapshotPerStatement();
    }
  }

  /**
   * Opens an empty transaction in place of one that was lost with its node. Like a deadlock's
   * victim, it fails only in a statement that needs it. Drivers hide the errors of pings,
   * preparations and their own queries, and the application would then commit the rest of its
   * transaction.
   */
  public void replaceLost() {
    start(false, false);
    lost = true;
  }

  /** Whether the open transaction only stands in for a lost one. */
  public boolean lost() {
    return lost;
  }

  /** A stand-in for a lost transaction carries only its pending error. */
  Mobility mobility(Optional<Suspensions> suspensions) {
    if (xaState != XaState.NONE) {
      return Mobility.PINNED;
    }
    if (!open()) {
      return Mobility.FREE;
    }
    boolean carried =
        suspensions.isPresent()
            && !changedTemporaryRows()
            && (lost || suspensions.get().canSuspend(current, savepoints.size()));
    return carried ? Mobility.CARRY : Mobility.LOSSY;
  }

  public boolean changedTemporaryRows() {
    return open() && temporaryTables.undo().savepoint() != 0;
  }

  /** Gives up a transaction that can be carried, and returns the token that claims it. */
  public long suspend(Suspensions suspensions, long sessionKey) {
    StateWriter out = new StateWriter().flag(explicit).flag(used).flag(withSnapshot);
    out.variables(
        characteristics, List.of(Variables.TRANSACTION_ISOLATION, Variables.TRANSACTION_READ_ONLY));
    activity.write(out);
    savepoints.forEach(named -> out.text(named.name()));
    List<Savepoint> points = savepoints.stream().map(Named::savepoint).toList();
    long token =
        suspensions.suspend(sessionKey, new Suspensions.Carried(current, points, out.toBytes()));
    forget();
    return token;
  }

  /** Continues a claimed transaction in a new session. Rolls it back before it throws. */
  public void resume(Suspensions.Carried carried) {
    current = carried.transaction();
    current.client(client);
    try {
      StateReader in = new StateReader(carried.sessionState());
      explicit = in.flag();
      used = in.flag();
      withSnapshot = in.flag();
      characteristics = in.variables();
      activity.restore(in);
      carried.savepoints().forEach(point -> addSavepoint(in.text(), point));
    } catch (RuntimeException e) {
      rollback();
      throw e;
    }
  }

  private void requireNotLost() {
    if (lost) {
      if (current.active()) {
        current.rollback();
      }
      throw lostError();
    }
  }

  public static SqlException lostError() {
    return new SqlException(
        SqlError.DEADLOCK,
        "The transaction was rolled back by a failover or a lost link to its node; try restarting"
            + " transaction");
  }

  /** The transaction, if it began WITH CONSISTENT SNAPSHOT and keeps that snapshot; else null. */
  Transaction consistentSnapshot() {
    return withSnapshot ? current : null;
  }

  /** COMMIT or ROLLBACK. A chained transaction keeps the isolation level and the access mode. */
  public void complete(boolean commit, boolean chain) {
    VariableValues kept = characteristics;
    Isolation chosenIsolation = activity.isolation();
    Boolean chosenReadOnly = activity.readOnly();
    if (commit && chain && chosenIsolation != null) {
      commit(CommitPoint.MIDDLE); // A repetition would not know the level to keep.
    } else if (commit) {
      commit();
    } else {
      rollback();
    }
    if (chain) {
      characteristics = kept;
      activity.isolation(chosenIsolation);
      start(chosenReadOnly, false);
    }
  }

  /** Whether a multi-statement transaction is open (SERVER_STATUS_IN_TRANS). */
  public boolean open() {
    return explicit || (current != null && !autocommit());
  }

  /** Whether the open transaction was begun explicitly, or has done more than set savepoints. */
  boolean hasWork() {
    return explicit || (open() && used);
  }

  /** Whether the open transaction, or else the next one, is READ ONLY. */
  public boolean readOnly() {
    return characteristics().get(Variables.TRANSACTION_READ_ONLY);
  }

  /** A replica has no row locks: its SERIALIZABLE transactions read from one snapshot. */
  public ReadLocking readLocking() {
    boolean refusesWrites = writes.readOnlyEndpoint();
    if (engine.readOnly() || (refusesWrites && !temporaryTables.isEmpty())) {
      return ReadLocking.NEVER;
    }
    IsolationLevel level = characteristics().get(Variables.TRANSACTION_ISOLATION).level();
    boolean all =
        locksAllReads
            || (level == IsolationLevel.SERIALIZABLE
                && (explicit || !autocommit() || inSubstatement()));
    ReadLocking.Statements dml =
        level.locksGaps() ? ReadLocking.Statements.ALL_DML : ReadLocking.Statements.SOME_DML;
    ReadLocking.Statements statements = all ? ReadLocking.Statements.ALL : dml;
    return inSubstatement()
        ? new ReadLocking(statements, caller, !refusesWrites && !readOnly())
        : new ReadLocking(statements, ReadLocking.Caller.NONE, false);
  }

  /** Records how a plan reads. The outermost one decides for its functions and triggers. */
  public void planStarted(boolean locksReads) {
    if (!inSubstatement()) {
      caller = locksReads ? ReadLocking.Caller.LOCKING : ReadLocking.Caller.SNAPSHOT;
    }
  }

  /** Runs an expression of SET, DO or a stored program, whose subqueries lock at every level. */
  public void withLockingReads(Runnable work) {
    boolean before = locksAllReads;
    locksAllReads = true;
    try {
      work.run();
    } finally {
      locksAllReads = before;
    }
  }

  /**
   * Runs the body of a function or trigger. Its statements are part of the enclosing statement:
   * they share its snapshot and NOW(), have their own savepoints, and they cannot end the
   * transaction.
   */
  public void asSubstatement(Runnable body) {
    List<Named> outerSavepoints = List.copyOf(savepoints);
    boolean outerLocksAllReads = locksAllReads;
    savepoints.clear();
    locksAllReads = false;
    substatements++;
    try {
      body.run();
    } finally {
      substatements--;
      locksAllReads = outerLocksAllReads;
      dropSavepointsFrom(0);
      savepoints.addAll(outerSavepoints);
    }
  }

  /** The point to which a plan that is about to write rolls back if it fails. */
  public Savepoint beforeWrites() {
    Savepoint point = current.savepoint();
    if (statementStart == null) {
      statementStart = point;
    }
    return point;
  }

  /**
   * Whether the engine has rolled back the transaction during a statement that is still running.
   */
  public boolean aborted() {
    return current != null && (current.rolledBack() || !current.active());
  }

  public boolean inSubstatement() {
    return substatements > 0;
  }

  private void requireNoSubstatement() {
    if (inSubstatement()) {
      throw SqlError.COMMIT_NOT_ALLOWED_IN_SF_OR_TRG.with();
    }
  }

  /** Null until the transaction has used a table or opened a snapshot. Thread-safe. */
  TransactionStatus status() {
    Transaction transaction = current;
    return transaction != null && used && transaction.active() ? transaction.status() : null;
  }

  private boolean autocommit() {
    return variables.get(Variables.AUTOCOMMIT);
  }

  /** Commits the open transaction, if any. Also serves as the implicit commit before DDL. */
  public void commit() {
    commit(statementOpenedTables ? CommitPoint.MIDDLE : CommitPoint.START);
  }

  private void commit(CommitPoint point) {
    requireNoSubstatement();
    requireNotLost();
    xaState.require(XaState.NONE);
    admitCommit();
    Transaction transaction = forget();
    if (transaction != null && transaction.active()) {
      announceCommit(transaction, point);
      if (transaction.id() == 0) {
        transaction.commit();
      } else {
        timer.measure(StatementTimer.Wait.COMMIT, transaction::commit);
      }
      long lsn = transaction.commitLsn();
      if (lsn != 0) {
        consistency.committed();
      }
      activity.committed(lsn == 0 ? Commit.READ_ONLY : new Commit(lsn - 1, lsn));
    }
  }

  private void announceCommit(Transaction transaction, CommitPoint point) {
    try {
      if (transaction.id() != 0) {
        placement.beforeCommit(transaction, point);
      }
    } catch (RuntimeException | Error e) {
      transaction.rollback();
      throw e;
    }
  }

  /** Rolls back a transaction that has written, if read_only has been turned on since. */
  void admitCommit() {
    try {
      if (current != null && current.id() != 0) {
        writes.admit();
      }
    } catch (SqlException e) {
      rollback();
      throw e;
    }
  }

  void rollback() {
    requireNoSubstatement();
    xaState.require(XaState.NONE);
    temporaryTables.undo().rollbackTo(0);
    Transaction transaction = forget();
    if (transaction != null && transaction.active()) {
      transaction.rollback();
    }
  }

  /**
   * Runs after each statement. Ends an autocommit transaction, and discards a transaction that the
   * engine has rolled back.
   */
  void statementEnded(boolean failed) {
    Savepoint start = statementStart;
    statementStart = null;
    statementOpenedTables = false;
    if (onlyLocksDefinitions && autocommit()) {
      endIfUnstarted();
    }
    Transaction transaction = current;
    if (transaction == null) {
      return;
    }
    if (transaction.rolledBack() || !transaction.active()) {
      temporaryTables.undo().rollbackTo(0);
      forget();
      xaState = xaState == XaState.NONE ? XaState.NONE : XaState.ROLLBACK_ONLY;
    } else if (!explicit && autocommit()) {
      if (failed) {
        rollback();
      } else {
        commit(CommitPoint.END);
      }
    } else if (failed && start != null) {
      transaction.rollbackTo(start);
    }
  }

  public void savepoint(String name) {
    if (current == null && autocommit() && !inSubstatement()) {
      return; // autocommit: MySQL accepts it without effect
    }
    boolean usedBefore = used;
    Savepoint point = require().savepoint();
    used = usedBefore;
    addSavepoint(name, point);
  }

  private void addSavepoint(String name, Savepoint point) {
    Allocation size = memory.allocate(SAVEPOINT_BYTES + HeapSize.of(name) + point.retainedBytes());
    int replaced = find(name);
    if (replaced >= 0) {
      savepoints.remove(replaced).memory().close();
    }
    savepoints.add(new Named(name, point, temporaryTables.undo().savepoint(), size));
  }

  private void dropSavepointsFrom(int position) {
    while (savepoints.size() > position) {
      savepoints.removeLast().memory().close();
    }
  }

  public void rollbackTo(String name) {
    xaState.requireEither(XaState.NONE, XaState.ACTIVE);
    int at = indexOf(name);
    current.rollbackTo(savepoints.get(at).savepoint());
    temporaryTables.undo().rollbackTo(savepoints.get(at).temporarySavepoint());
    dropSavepointsFrom(at + 1);
  }

  /** A lost transaction keeps its error pending, because frameworks hide this statement's. */
  public void release(String name) {
    if (!lost) {
      dropSavepointsFrom(indexOf(name));
    }
  }

  void interrupt() {
    Transaction transaction = current;
    if (transaction != null) {
      transaction.interrupt();
    }
  }

  private int indexOf(String name) {
    requireNotLost();
    int at = find(name);
    if (at < 0) {
      throw SqlError.SP_DOES_NOT_EXIST.with("SAVEPOINT", name);
    }
    return at;
  }

  private int find(String name) {
    for (int i = savepoints.size() - 1; i >= 0; i--) {
      if (savepoints.get(i).name().equalsIgnoreCase(name)) {
        return i;
      }
    }
    return -1;
  }

  XaState xaState() {
    return xaState;
  }

  void xaState(XaState state) {
    xaState = state;
  }

  /**
   * Detaches the transaction from the session without ending it. Its changes to temporary tables
   * become final.
   */
  Transaction forget() {
    Transaction transaction = current;
    current = null;
    statementStart = null;
    explicit = false;
    lost = false;
    onlyLocksDefinitions = false;
    used = false;
    withSnapshot = false;
    characteristics = null;
    activity.ended();
    dropSavepointsFrom(0);
    locks.close();
    temporaryTables.undo().commit();
    return transaction;
  }
}
