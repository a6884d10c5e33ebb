package io.polarj.sql.session;

import io.polarj.engine.api.LockMonitor;
import io.polarj.engine.api.MetadataLockInfo;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionStatus;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.temporary.TemporaryTables;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.account.Account;
import io.polarj.sql.account.AccountName;
import io.polarj.sql.account.Privileges;
import io.polarj.sql.binlog.GtidSet;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.monitor.Explainable;
import io.polarj.sql.monitor.StatusCounter;
import io.polarj.sql.variable.SystemVariable;
import io.polarj.sql.variable.VariableReference;
import io.polarj.sql.variable.VariableScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A base for test sessions without a server: all privileges, no locks and no stored programs. */
public abstract class DetachedSession implements SessionContext {
  @Override
  public void count(StatusCounter counter) {}

  @Override
  public void count(StatusCounter counter, long amount) {}

  @Override
  public void parameterized(String sql, String planText) {}

  @Override
  public void runs(Explainable plan) {}

  @Override
  public void requireFormat(FormatLevel needed, String feature) {}

  @Override
  public Privileges privileges() {
    return Privileges.SYSTEM;
  }

  @Override
  public Privileges privilegesOf(AccountName definer) {
    return Privileges.all(definer);
  }

  @Override
  public List<Account> configuredAccounts() {
    return List.of();
  }

  @Override
  public Object systemVariable(String name) {
    return sqlValue(VariableReference.parse(name).variable());
  }

  @Override
  public <T> T withDefaultVariables(Supplier<T> work) {
    return work.get();
  }

  @Override
  public Collation userVariableCollation(String name) {
    return null;
  }

  @Override
  public void overrideLastInsertId(long value) {
    lastInsertId(value);
  }

  @Override
  public boolean lastInsertIdOverridden() {
    return false;
  }

  @Override
  public boolean countsFoundRows() {
    return false;
  }

  @Override
  public boolean refusesWrites() {
    return false;
  }

  @Override
  public TemporaryTables temporaryTables() {
    return TemporaryTables.none();
  }

  @Override
  public boolean tablesLocked() {
    return false;
  }

  @Override
  public void requireTable(String schema, String table, boolean writes) {}

  @Override
  public void requireNoReadLock() {}

  @Override
  public long runDdl(List<ObjectName> names, boolean exclusive, LongSupplier ddl) {
    return ddl.getAsLong();
  }

  @Override
  public ReadLocking readLocking() {
    return new ReadLocking(ReadLocking.Statements.ALL_DML, ReadLocking.Caller.NONE, false);
  }

  @Override
  public LockMonitor lockMonitor() {
    return LockMonitor.NONE;
  }

  @Override
  public List<MetadataLockInfo> metadataLocks() {
    return List.of();
  }

  @Override
  public Map<Long, TransactionStatus> activeTransactions() {
    return Map.of();
  }

  @Override
  public Transaction statementTransaction() {
    Transaction transaction = transaction();
    transaction.beginStatement();
    return transaction;
  }

  @Override
  public void awaitReadable() {}

  @Override
  public void requirePrimary() {}

  @Override
  public void preferPrimary() {}

  @Override
  public void waitsForMovedLock() {}

  @Override
  public UserLocks userLocks() {
    throw SqlError.NOT_SUPPORTED_YET.with("GET_LOCK here");
  }

  @Override
  public void inSchema(String schema, Runnable work) {
    work.run();
  }

  @Override
  public void schemaDropped(String schema) {}

  @Override
  public void refreshDatabaseCollation() {}

  @Override
  public void limitTime(long hintedMillis) {}

  @Override
  public StoredPrograms programs() {
    return null;
  }

  @Override
  public Savepoint beforeWrites() {
    return transaction().savepoint();
  }

  @Override
  public Map<String, String> shownVariables(VariableScope scope) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Map<String, Object> status(boolean global) {
    throw new UnsupportedOperationException();
  }

  private <T> Object sqlValue(SystemVariable<T> variable) {
    return variable.type().toSql(variable(variable));
  }

  @Override
  public SessionRegistry sessions() {
    return new SessionRegistry();
  }

  @Override
  public Optional<GtidSet> executedGtids() {
    return Optional.empty();
  }
}
