package io.polarj.sql.session;

import io.polarj.engine.api.ObjectName;
import java.util.List;
import java.util.function.LongSupplier;

/** The part of a session that only DDL uses. Only the session's thread uses it. */
public interface DdlSession {
  /** Commits an open transaction, as MySQL does before DDL. */
  void implicitCommit();

  /** Runs a DDL statement under metadata locks on the names and returns its affected rows. */
  long runDdl(List<ObjectName> names, boolean exclusive, LongSupplier ddl);

  /** Unsets the current database if it is the dropped one. */
  void schemaDropped(String schema);

  /** Sets collation_database from the current database. */
  void refreshDatabaseCollation();
}
