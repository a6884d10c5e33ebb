package io.polarj.sql.context;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.metadata.account.Resource;
import org.jspecify.annotations.NullMarked;

/**
 * The place that holds a table. Only this class distinguishes temporary tables from permanent ones:
 * other code works through a table's store, or asks it for a {@link Capability}. A store has no
 * state, so the plans that sessions share can refer to it.
 */
@NullMarked
public enum Store {
  /** The engine, whose tables all sessions see. */
  ENGINE("TABLE"),

  /** The memory of one session, which needs no locks or privileges to use its own tables. */
  SESSION("TEMPORARY TABLE");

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

  public static Resource resourceOf(TableDef table) {
    return of(table).resource(table.schema(), table.name());
  }

  /** The words between CREATE and the name of a table. */
  public String keywords() {
    return keywords;
  }

  /** The object on which a statement needs privileges to use the table. */
  public Resource resource(String schema, String name) {
    return this == ENGINE ? Resource.table(schema, name) : Resource.TEMPORARY_TABLE;
  }

  /** The engine has every capability, and the memory of a session has none. */
  public boolean has(Capability capability) {
    return this == ENGINE;
  }
}
