package io.polarj.sql.catalog.system;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.EngineAdmin;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.CatalogTables;
import io.polarj.sql.catalog.SystemSchemas;
import io.polarj.sql.catalog.SystemTables;
import io.polarj.sql.context.QueryContext;
import io.polarj.sql.context.TableActivity;
import io.polarj.sql.operator.NameCondition;
import io.polarj.sql.operator.VirtualRows;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.rule.NodeRules;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Supplies the rows of information_schema and the other system schemas. Thread-safe. */
public final class InformationSchema {
  private final Map<String, VirtualTable> tables = new TreeMap<>();
  private final StoredViews views;
  private final Catalog catalog;

  /**
   * {@code processes} gives the rows of PROCESSLIST: ID, USER, HOST, DB, COMMAND, TIME, STATE,
   * INFO.
   */
  public InformationSchema(
      EngineAdmin engine,
      TableActivity activity,
      Supplier<Stream<Object[]>> processes,
      Supplier<Map<String, Long>> sqlStatus,
      Supplier<Map<String, Object>> replicaStatus,
      NodeRules rules) {
    catalog = engine.catalog();
    views = new StoredViews(engine.catalog(), new CatalogTables(engine.catalog()));
    add(views.table());
    for (VirtualTable table : new CatalogViews(engine, views).tables()) {
      add(table);
    }
    for (VirtualTable table : ServerViews.tables(processes)) {
      add(table);
    }
    new GrantViews(engine.catalog()).tables().forEach(this::add);
    VariableViews.tables(catalog, sqlStatus).forEach(this::add);
    new RoleViews(catalog).tables().forEach(this::add);
    new ExtensionViews(catalog).tables().forEach(this::add);
    SpatialViews.tables().forEach(this::add);
    new ViewUsage(views, new CatalogTables(catalog)).tables().forEach(this::add);
    new InnodbViews(engine).tables().forEach(this::add);
    new AdviceViews(engine).tables().forEach(this::add);
    new ActivityViews(activity).tables().forEach(this::add);
    new ReplicationViews(replicaStatus).tables().forEach(this::add);
    SessionViews.tables().forEach(this::add);
    DigestViews.tables().forEach(this::add);
    TimeZoneViews.tables().forEach(this::add);
    LockViews.tables().forEach(this::add);
    add(HistogramView.table());
    add(new LsmViews(engine).table());
    add(new FlashbackViews(engine).table());
    add(new RuleViews(rules).table());
    new TablespaceRows(engine).tables().forEach(this::add);
  }

  private void add(VirtualTable table) {
    tables.put(SystemTables.key(table.def().schema(), table.def().name()), table);
  }

  public VirtualRows source(TableDef table) {
    VirtualTable supplied = tables.get(SystemTables.key(table.schema(), table.name()));
    return new Source(
        supplied == null ? new VirtualTable(table, Map.of(), (_, _) -> Stream.empty()) : supplied,
        catalog);
  }

  /** The rows of TABLES for the selected objects that the session may see. */
  public Stream<Object[]> tableStatus(Session session, CatalogSelection selection) {
    return tables
        .get(SystemTables.key(SystemSchemas.INFORMATION_SCHEMA, "TABLES"))
        .visibleRows(session, selection);
  }

  /** All rows of a table of information_schema that the session may see. */
  public Stream<Object[]> rows(String name, Session session) {
    return source(SystemTables.queried(SystemSchemas.INFORMATION_SCHEMA, name))
        .rows(session, List.of());
  }

  private record Source(VirtualTable table, Catalog catalog) implements VirtualRows {
    private static final double ROWS_OF_CATALOG_TABLE = 5000;
    private static final double ROWS_OF_OTHER_TABLE = 20;

    @Override
    public Narrowing narrowing(int column) {
      return switch (table.names().get(column)) {
        case null -> Narrowing.NONE;
        case SCHEMA -> Narrowing.TO_SCHEMA;
        default -> Narrowing.TO_OBJECT;
      };
    }

    @Override
    public double estimatedRows() {
      return table.names().isEmpty() ? ROWS_OF_OTHER_TABLE : ROWS_OF_CATALOG_TABLE;
    }

    @Override
    public Stream<Object[]> rows(QueryContext session, List<NameCondition> conditions) {
      CatalogSelection selection = new CatalogSelection(catalog);
      conditions.forEach(each -> selection.where(table.names().get(each.column()), each));
      return table.visibleRows(Session.of(session), selection);
    }
  }

  public StoredViews views() {
    return views;
  }
}
