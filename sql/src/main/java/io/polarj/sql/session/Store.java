package io.polarj.sql.session;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableStore;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.metadata.account.Resource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The place that holds a table. Only this class distinguishes temporary tables from permanent ones:
 * other code works through a table's store, or asks it for a {@link Capability}. A store has no
 * state, so the plans that sessions share can refer to it.
 */
@NullMarked
public enum Store {
  /** The engine, whose tables all sessions see. */
  ENGINE("TABLE") {
    @Override
    public TableStore tables(Session session) {
      return session.services().engine().ddl();
    }

    @Override
    public Table open(Session session, TableDef table) {
      Engine engine = session.services().engine();
      return engine.openTable(session.transactions().require(), table.schema(), table.name());
    }

    @Override
    public Table openChecked(
        Session session, Transaction transaction, TableDef table, boolean writes) {
      Engine engine = session.services().engine();
      session.locks().requireTable(table.schema(), table.name(), writes);
      if (!writes) {
        return engine.openTable(transaction, table.schema(), table.name());
      }
      session.writes().requireAllowed();
      return engine.openTableToWrite(transaction, table.schema(), table.name());
    }

    @Override
    public Resource resource(String schema, String name) {
      return Resource.table(schema, name);
    }

    @Override
    public boolean has(Capability capability) {
      return true;
    }
  },

  /** The memory of one session, which needs no locks or privileges to use its own tables. */
  SESSION("TEMPORARY TABLE") {
    @Override
    public TableStore tables(Session session) {
      return session.temporaryTables();
    }

    @Override
    public Table open(Session session, TableDef table) {
      return session.temporaryTables().open(table);
    }

    @Override
    public Table openChecked(
        Session session, Transaction transaction, TableDef table, boolean writes) {
      return open(session, table);
    }

    @Override
    public Resource resource(String schema, String name) {
      return Resource.TEMPORARY_TABLE;
    }

    @Override
    public boolean has(Capability capability) {
      return false;
    }
  };

  /** What a store may offer besides rows and ordinary indexes. */
  public enum Capability {
    /** Its names are those of the node's catalog, to which views and triggers refer. */
    SHARED_CATALOG,
    /** Metadata locks and LOCK TABLES apply. */
    LOCKS,
    /** Changes need a writable node, and enter the binary log. */
    DURABILITY,
    /** Past rows can be read. */
    HISTORY,
    FOREIGN_KEYS,
    FULLTEXT_INDEXES,
    PARTITIONS,
    LSM_INDEXES,
    /** ALTER TABLE and OPTIMIZE TABLE work on the stored table, not only by copying it. */
    IN_PLACE_DDL,
    /** ANALYZE TABLE and the row counts of performance_schema. */
    STATISTICS,
    /** Other threads than the session's may read. */
    PARALLEL_READS,
    /** An UPDATE may move rows within an index before it has finished scanning that index. */
    MOVES_DURING_SCAN
  }

  private final String keywords;

  Store(String keywords) {
    this.keywords = keywords;
  }

  public static Store of(TableDef table) {
    return declared(table.temporary());
  }

  /** The store that CREATE or DROP names, with or without the keyword TEMPORARY. */
  public static Store declared(boolean temporary) {
    return temporary ? SESSION : ENGINE;
  }

  /** The store to which a name refers. A session's own table hides one of the engine. */
  public static Store resolve(Session session, String schema, String name) {
    return session.temporaryTables().table(schema, name) != null ? SESSION : ENGINE;
  }

  /** The table to which a name refers. */
  public static @Nullable TableDef find(Session session, String schema, String name) {
    return resolve(session, schema, name).tables(session).catalog().table(schema, name);
  }

  public static Resource resourceOf(TableDef table) {
    return of(table).resource(table.schema(), table.name());
  }

  /** The words between CREATE and the name of a table. */
  public String keywords() {
    return keywords;
  }

  /** The definitions of the store's tables, and the DDL on them. */
  public abstract TableStore tables(Session session);

  /** Opens a table to inspect it, regardless of LOCK TABLES. */
  public abstract Table open(Session session, TableDef table);

  /** Opens a table for a plan. Throws if the session's locks or read_only forbid that use. */
  public abstract Table openChecked(
      Session session, Transaction transaction, TableDef table, boolean writes);

  /** The object on which a statement needs privileges to use the table. */
  public abstract Resource resource(String schema, String name);

  public abstract boolean has(Capability capability);
}
