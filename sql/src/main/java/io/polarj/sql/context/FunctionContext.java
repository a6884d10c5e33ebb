package io.polarj.sql.context;

import io.polarj.sql.value.gtid.GtidSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The state of a session that variables and built-in functions read or change. */
@NullMarked
public interface FunctionContext {
  /** The SQL functions that use the named locks, which each node keeps for itself. */
  Set<String> LOCK_FUNCTIONS =
      Set.of("GET_LOCK", "RELEASE_LOCK", "RELEASE_ALL_LOCKS", "IS_USED_LOCK", "IS_FREE_LOCK");

  UserVariable userVariable(String name);

  void userVariable(String name, UserVariable value);

  /** The value of {@code @@name}. The name may have a scope prefix. */
  @Nullable Object systemVariable(String name);

  /** The client's user name and host. */
  String user();

  @Nullable String queryAttribute(String name);

  /** The hash of a statement's digest. Throws if the text does not parse. */
  String statementDigest(String sql);

  /** Empty if the database has neither a binary log nor a replication source. */
  Optional<GtidSet> executedGtids();

  /** Returns whether the named lock was acquired. A negative timeout waits indefinitely. */
  boolean lock(String name, double seconds);

  /** Returns true if this session held the lock, false if another does, and null if none does. */
  @Nullable Boolean unlock(String name);

  /** Returns the number of locks released. */
  int unlockAll();

  /** The id of the connection that holds the lock, or null. */
  @Nullable Long lockHolder(String name);
}
