package io.polarj.sql.bind.validate;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.program.Routine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.config.CalciteConnectionConfig;
import org.apache.calcite.jdbc.CalciteSchema;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.schema.Schema;
import org.apache.calcite.schema.Table;
import org.apache.calcite.schema.Wrapper;
import org.apache.calcite.schema.impl.AbstractSchema;
import org.apache.calcite.schema.impl.AbstractTable;
import org.apache.calcite.schema.lookup.LikePattern;
import org.apache.calcite.schema.lookup.Lookup;
import org.apache.calcite.schema.lookup.Named;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.validate.SqlMoniker;
import org.apache.calcite.sql.validate.SqlNameMatcher;
import org.apache.calcite.sql.validate.SqlValidatorCatalogReader;

/** Exposes databases and tables to Calcite's validator. Serves one statement. */
final class CatalogReader implements SqlValidatorCatalogReader {
  private final TableLookup lookup;
  private final List<Routine> storedFunctions = new ArrayList<>(0);
  private final BindInputs session;
  private final RelDataTypeFactory types;
  private final Map<List<String>, PolarTable> tables = new LinkedHashMap<>();
  private final CalciteSchema root;
  final ViewExpansion views;

  CatalogReader(TableLookup lookup, BindInputs session, RelDataTypeFactory types) {
    this.lookup = lookup;
    this.views = new ViewExpansion(lookup, session);
    this.session = session;
    this.types = types;
    this.root = CalciteSchema.createRootSchema(false, false, "", new Databases());
  }

  /** Matches names exactly, because database and table names are case-sensitive. */
  private interface Exact<T> extends Lookup<T> {
    @Override
    default Named<T> getIgnoreCase(String name) {
      return null;
    }

    @Override
    default Set<String> getNames(LikePattern pattern) {
      return Set.of();
    }
  }

  private final class Databases extends AbstractSchema {
    @Override
    public Lookup<Schema> subSchemas() {
      return (Exact<Schema>) name -> lookup.schemaExists(name) ? new Database(name) : null;
    }

    @Override
    public Lookup<Table> tables() {
      return (Exact<Table>) name -> null;
    }
  }

  private final class Database extends AbstractSchema {
    private final String name;

    Database(String name) {
      this.name = name;
    }

    @Override
    public Lookup<Schema> subSchemas() {
      return (Exact<Schema>) schema -> null;
    }

    @Override
    public Lookup<Table> tables() {
      return (Exact<Table>)
          table -> {
            PolarTable found = find(name, table);
            return found == null ? null : new CatalogTable(found);
          };
    }
  }

  /** A Calcite table that only wraps a {@link PolarTable}. */
  private static final class CatalogTable extends AbstractTable implements Wrapper {
    private final PolarTable table;

    CatalogTable(PolarTable table) {
      this.table = table;
    }

    @Override
    public RelDataType getRowType(RelDataTypeFactory types) {
      return table.getRowType();
    }

    @Override
    public <C> C unwrap(Class<C> type) {
      return type.isInstance(table) ? type.cast(table) : super.unwrap(type);
    }
  }

  /** The tables that were found, in the order of their first use. */
  List<PolarTable> tables() {
    return List.copyOf(tables.values());
  }

  Privileges privileges() {
    return views.privileges();
  }

  /** The table, or null. */
  private PolarTable find(String schema, String name) {
    List<String> key = List.of(schema, name, views.current() == null ? "statement" : "view");
    PolarTable known = tables.get(key);
    if (known != null) {
      return known;
    }
    TableDef def = views.table(schema, name);
    if (def == null) {
      return null;
    }
    PolarTable table =
        new PolarTable(
            def,
            lookup.virtual(schema) && Store.of(def).has(Capability.SHARED_CATALOG),
            types,
            List.of(schema, name));
    tables.put(key, table);
    return table;
  }

  @Override
  public PolarTable getTable(List<String> names) {
    String schema = names.size() > 1 ? names.get(names.size() - 2) : session.currentSchema();
    String name = names.get(names.size() - 1);
    if (schema == null) {
      throw SqlError.NO_DB.with();
    }
    PolarTable table = find(schema, name);
    // First, so that the error does not reveal whether the table exists.
    privileges()
        .requireVisible(
            table == null ? Resource.table(schema, name) : Store.resourceOf(table.def()));
    if (table == null) {
      throw lookup.schemaExists(schema)
          ? SqlError.NO_SUCH_TABLE.with(schema, name)
          : SqlError.BAD_DB.with(schema);
    }
    return table;
  }

  @Override
  public RelDataType getNamedType(SqlIdentifier typeName) {
    return null;
  }

  @Override
  public List<SqlMoniker> getAllSchemaObjectNames(List<String> names) {
    return List.of();
  }

  @Override
  public List<List<String>> getSchemaPaths() {
    String current = session.currentSchema();
    return current == null ? List.of(List.of()) : List.of(List.of(current), List.of());
  }

  @Override
  @Deprecated
  public RelDataTypeField field(RelDataType rowType, String alias) {
    return nameMatcher().field(rowType, alias);
  }

  @Override
  public SqlNameMatcher nameMatcher() {
    return NameRules.INSTANCE;
  }

  @Override
  @Deprecated
  public boolean matches(String string, String name) {
    return nameMatcher().matches(string, name);
  }

  @Override
  public RelDataType createTypeFromProjection(RelDataType type, List<String> columnNames) {
    throw new UnsupportedOperationException();
  }

  @Override
  @Deprecated
  public boolean isCaseSensitive() {
    return nameMatcher().isCaseSensitive();
  }

  @Override
  public CalciteSchema getRootSchema() {
    return root;
  }

  @Override
  public CalciteConnectionConfig getConfig() {
    return CalciteConnectionConfig.DEFAULT;
  }

  @Override
  public <C> C unwrap(Class<C> type) {
    return type.isInstance(this) ? type.cast(this) : null;
  }

  boolean callsStoredFunction(SqlCall call) {
    return StoredFunctions.isCalledBy(call)
        || StoredFunctions.overridesBuiltIn(call, lookup, session.currentSchema());
  }

  SqlCall storedFunction(SqlCall call) {
    session.preferPrimary(); // The function may write.
    SqlCall resolved = StoredFunctions.resolve(call, lookup, session.currentSchema(), views);
    storedFunctions.add(((ProgramOperator.FunctionCall) resolved.getOperator()).function());
    return resolved;
  }

  /** The functions of the calls that have been resolved. */
  List<Routine> storedFunctions() {
    return storedFunctions;
  }
}
