package io.polarj.sql.exec.statement;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.BoundStatement;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import java.util.List;
import java.util.Set;

/**
 * The definitions on which a plan is based: its tables, and all views, routines and accounts. DDL
 * on other tables leaves the plan valid. Thread-safe.
 */
public final class CatalogUsed {
  /** No plan depends on these. A rule's hints are in the key of the plan cache. */
  private static final Set<ObjectKey.Kind> UNUSED =
      Set.of(ObjectKey.Kind.EVENT, ObjectKey.Kind.VARIABLES, ObjectKey.Kind.RULE);

  private final Catalog catalog;
  private final List<TableDef> tables;

  /** Null if any DDL statement invalidates the plan. */
  private volatile CatalogObjects objects;

  private volatile long verifiedVersion;

  /**
   * A statement without stored tables reads nothing but the version, so that a replica can run it
   * without a lease.
   *
   * @param version the catalog's version before the statement was bound
   */
  CatalogUsed(Catalog catalog, long version, BoundStatement bound) {
    this.catalog = catalog;
    this.verifiedVersion = version;
    this.tables =
        bound.tables().stream()
            .filter(
                table -> !table.virtual() && Store.of(table.def()).has(Capability.SHARED_CATALOG))
            .map(PolarTable::def)
            .toList();
    CatalogObjects seen = tables.isEmpty() ? null : catalog.objects();
    this.objects = catalog.version() == version ? seen : null;
  }

  /** Whether none of the definitions has changed. Every execution of a cached plan calls it. */
  public boolean current() {
    long version = catalog.version();
    if (version == verifiedVersion) {
      return true;
    }
    CatalogObjects verified = objects;
    if (verified == null) {
      return false;
    }
    CatalogObjects now = catalog.objects();
    if (!now.differences(verified).stream().allMatch(key -> UNUSED.contains(key.kind()))
        || !tables.stream().allMatch(this::exists)) {
      return false;
    }
    objects = now;
    verifiedVersion = version;
    return true;
  }

  public boolean hasStoredTables() {
    return !tables.isEmpty();
  }

  private boolean exists(TableDef used) {
    TableDef stored = catalog.table(used.schema(), used.name());
    return stored != null && stored.id() == used.id() && stored.version() == used.version();
  }
}
