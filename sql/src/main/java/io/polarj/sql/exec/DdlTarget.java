package io.polarj.sql.exec;

import io.polarj.engine.api.ObjectName;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.AlterMethod.Lock;
import io.polarj.sql.parse.ast.PartitionAction;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The tables that a DDL statement affects. */
final class DdlTarget {
  private DdlTarget() {}

  /** Under LOCK TABLES, DDL may change only the tables that are locked WRITE. */
  private static void requireLocks(Statement.Ddl ddl, Session session) {
    switch (ddl) {
      case Statement.CreateIndex create -> requireLock(create.table(), session);
      case Statement.DropIndex drop -> requireLock(drop.table(), session);
      case Statement.AlterTable alter -> {
        requireLock(alter.table(), session);
        if (PartitionAction.of(alter.actions()) instanceof PartitionAction.Exchange exchange) {
          requireLock(exchange.other(), session);
        }
      }
      case Statement.Truncate truncate -> requireLock(truncate.table(), session);
      case Statement.DropTable drop ->
          permanentTables(drop, session).forEach(name -> requireLock(name, session));
      case Statement.CreateTable create -> requireLock(create.name(), session);
      case Statement.CreateTableLike create -> requireLock(create.name(), session);
      case Statement.RenameTable rename -> requireLocks(rename.renames(), session);
      case Statement.CreateDatabase _, Statement.AlterDatabase _, Statement.DropDatabase _ ->
          throw SqlError.LOCK_OR_ACTIVE_TRANSACTION.with();
    }
  }

  /** A name that an earlier step of the statement created needs no lock. */
  private static void requireLocks(List<Statement.Rename> steps, Session session) {
    Set<ObjectName> created = new HashSet<>();
    for (Statement.Rename step : steps) {
      if (!created.contains(qualified(step.from(), session))) {
        requireLock(step.from(), session);
      }
      created.add(qualified(step.to(), session));
    }
  }

  private static void requireLock(TableName name, Session session) {
    session.locks().requireTable(qualified(name, session).schema(), name.name(), true);
  }

  private static ObjectName qualified(TableName name, Session session) {
    String schema = name.schema() != null ? name.schema() : session.currentSchema();
    if (schema == null) {
      throw SqlError.NO_DB.with();
    }
    return new ObjectName(schema, name.name());
  }

  /** Runs the statement under metadata locks, so that the definitions it reads stay current. */
  static long runLocked(Statement.Ddl ddl, Session session, LongSupplier work) {
    if (onlyTemporary(ddl, session)) {
      return work.getAsLong();
    }
    if (session.locks().tablesLocked()) {
      requireLocks(ddl, session);
    }
    boolean exclusive =
        switch (ddl) {
          case Statement.DropTable _, Statement.RenameTable _, Statement.Truncate _ -> true;
          case Statement.AlterTable alter -> alter.method().lock() == Lock.EXCLUSIVE;
          case Statement.CreateIndex create -> create.method().lock() == Lock.EXCLUSIVE;
          case Statement.DropIndex drop -> drop.method().lock() == Lock.EXCLUSIVE;
          case Statement.CreateTable _,
              Statement.CreateTableLike _,
              Statement.CreateDatabase _,
              Statement.AlterDatabase _,
              Statement.DropDatabase _ ->
              false;
        };
    List<ObjectName> names =
        switch (ddl) {
          case Statement.CreateDatabase create -> List.of(ObjectName.ofSchema(create.name()));
          case Statement.DropDatabase drop -> List.of(ObjectName.ofSchema(drop.name()));
          default -> permanentTables(ddl, session).map(table -> qualified(table, session)).toList();
        };
    return session.ddl().run(names, exclusive, work);
  }

  /** Whether the statement needs neither locks nor a writable node. */
  static boolean onlyTemporary(Statement.Ddl ddl, Session session) {
    return tables(ddl).findAny().isPresent() && permanentTables(ddl, session).findAny().isEmpty();
  }

  /** As in MySQL, CREATE TABLE and RENAME TABLE do not see temporary tables. */
  private static Stream<TableName> permanentTables(Statement.Ddl ddl, Session session) {
    if (ddl.temporary()) {
      return Stream.empty();
    }
    return switch (ddl) {
      case Statement.CreateTable _,
          Statement.CreateTableLike _,
          Statement.RenameTable _,
          Statement.CreateDatabase _,
          Statement.AlterDatabase _,
          Statement.DropDatabase _ ->
          tables(ddl);
      case Statement.AlterTable alter ->
          needsLock(alter.table(), session) ? tables(ddl) : Stream.empty();
      case Statement.CreateIndex _,
          Statement.DropIndex _,
          Statement.Truncate _,
          Statement.DropTable _ ->
          tables(ddl).filter(name -> needsLock(name, session));
    };
  }

  private static boolean needsLock(TableName name, Session session) {
    return session
        .tables()
        .resolve(qualified(name, session).schema(), name.name())
        .has(Capability.LOCKS);
  }

  private static Stream<TableName> tables(Statement.Ddl ddl) {
    return switch (ddl) {
      case Statement.CreateIndex create -> Stream.of(create.table());
      case Statement.DropIndex drop -> Stream.of(drop.table());
      case Statement.Truncate truncate -> Stream.of(truncate.table());
      case Statement.DropTable drop -> drop.names().stream();
      case Statement.CreateTable create -> Stream.of(create.name());
      case Statement.CreateTableLike create -> Stream.of(create.name());
      case Statement.RenameTable rename ->
          rename.renames().stream().flatMap(step -> Stream.of(step.from(), step.to()));
      case Statement.AlterTable alter ->
          Stream.concat(
              Stream.of(alter.table()), alter.actions().stream().flatMap(DdlTarget::otherName));
      case Statement.CreateDatabase _, Statement.AlterDatabase _, Statement.DropDatabase _ ->
          Stream.empty();
    };
  }

  private static Stream<TableName> otherName(Statement.AlterAction action) {
    return switch (action) {
      case Statement.AlterAction.RenameTo rename -> Stream.of(rename.name());
      case Statement.AlterAction.Partitions(PartitionAction.Exchange exchange) ->
          Stream.of(exchange.other());
      default -> Stream.empty();
    };
  }

  /** The table name to use in error messages. */
  static String name(Statement.Ddl ddl) {
    return switch (ddl) {
      case Statement.CreateIndex create -> create.table().name();
      case Statement.AlterTable alter -> alter.table().name();
      default -> "";
    };
  }
}
