package io.polarj.sql.bind.validate;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.parse.ast.TableModifiers;
import io.polarj.sql.parse.ast.TableReference;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.apache.calcite.plan.RelOptAbstractTable;
import org.apache.calcite.prepare.Prepare;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlAccessType;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.validate.SqlModality;
import org.apache.calcite.sql.validate.SqlMonotonicity;
import org.apache.calcite.sql2rel.InitializerContext;

/** A table in a validated and a bound tree: {@code scan.getTable().unwrap(PolarTable.class)}. */
public final class PolarTable extends RelOptAbstractTable implements Prepare.PreparingTable {
  /**
   * The option of a virtual table whose columns are labeled as declared, however they are typed.
   */
  public static final String DECLARED_LABELS = "DECLARED_LABELS";

  /** Keyed by identity, so an entry lives as long as its definition. */
  private static final Cache<TableDef, RelDataType> ROW_TYPES =
      Caffeine.newBuilder().weakKeys().build();

  private final TableDef def;
  private final boolean virtual;
  private final List<String> names;
  private final TableModifiers modifiers;
  private final ViewAccess viewAccess;
  private final String alias;
  private final AsOf asOf;

  /** {@code names} holds the database and table names that were looked up. */
  PolarTable(TableDef def, boolean virtual, RelDataTypeFactory types, List<String> names) {
    super(null, def.name(), ROW_TYPES.get(def, _ -> rowType(def, types)));
    this.names = names;
    this.def = def;
    this.virtual = virtual;
    this.modifiers = TableModifiers.NONE;
    this.viewAccess = null;
    this.alias = def.name();
    this.asOf = null;
  }

  private PolarTable(
      PolarTable table, TableModifiers modifiers, ViewAccess viewAccess, String alias, AsOf asOf) {
    super(null, table.def.name(), table.getRowType());
    this.names = table.names;
    this.def = table.def;
    this.virtual = table.virtual;
    this.modifiers = modifiers;
    this.viewAccess = viewAccess;
    this.alias = alias;
    this.asOf = asOf;
  }

  /** This table as the target of a statement that names a view. */
  public PolarTable through(ViewAccess access) {
    return new PolarTable(this, modifiers, access, alias, asOf);
  }

  public PolarTable as(String newAlias) {
    return new PolarTable(this, modifiers, viewAccess, newAlias, asOf);
  }

  public String alias() {
    return alias;
  }

  /** Null unless the table is written through a view. */
  public ViewAccess viewAccess() {
    return viewAccess;
  }

  /** This table with the modifiers of a name in FROM. */
  public PolarTable referencedBy(SqlIdentifier name) {
    return name instanceof TableReference written
        ? new PolarTable(this, written.modifiers(), viewAccess, alias, asOf)
        : this;
  }

  public TableModifiers modifiers() {
    return modifiers;
  }

  /** Null if the current rows are read. */
  public AsOf asOf() {
    return asOf;
  }

  public PolarTable at(AsOf time) {
    return time == asOf ? this : new PolarTable(this, modifiers, viewAccess, alias, time);
  }

  /** The first name in USE, FORCE or IGNORE INDEX that no visible index has. */
  public Optional<String> unknownHintedIndex() {
    return modifiers.indexHints().stream()
        .flatMap(hint -> hint.indexes().stream())
        .filter(name ->
            def.indexes().stream()
                .noneMatch(
                    index -> index.options().visible() && index.name().equalsIgnoreCase(name)))
        .findFirst();
  }

  /** The leaves of the PARTITION clause, or null if there is none. */
  public BitSet namedLeaves() {
    return PartitionNames.leaves(def, modifiers.partitions());
  }

  private static RelDataType rowType(TableDef def, RelDataTypeFactory types) {
    RelDataTypeFactory.Builder builder = types.builder();
    for (ColumnDef column : def.columns()) {
      builder.add(column.name(), MySqlTypes.of(column.type(), column.nullable()));
    }
    return builder.build();
  }

  /** The table with its row id as an additional last column, unless it has a primary key. */
  public PolarTable withRowId(RelDataTypeFactory types) {
    if (virtual || def.hasPrimaryKey()) {
      return this;
    }
    List<ColumnDef> columns = new ArrayList<>(def.columns());
    columns.add(ColumnDef.of("DB_ROW_ID", MySqlTypes.BIGINT, false));
    return new PolarTable(def.withColumns(columns), false, types, names);
  }

  public TableDef def() {
    return def;
  }

  /** Computed by the SQL layer (information_schema), not stored. */
  public boolean virtual() {
    return virtual;
  }

  /** Calcite takes scans with equal names for equal, so this includes all that selects rows. */
  @Override
  public List<String> getQualifiedName() {
    if (asOf == null && modifiers.partitions().isEmpty()) {
      return names;
    }
    List<String> parts = new ArrayList<>(names);
    parts.add(asOf == null ? "current" : "past " + asOf.ordinal());
    parts.addAll(modifiers.partitions());
    return parts;
  }

  @Override
  public RelNode toRel(ToRelContext context) {
    return LogicalTableScan.create(context.getCluster(), this, context.getTableHints());
  }

  @Override
  public SqlMonotonicity getMonotonicity(String columnName) {
    return SqlMonotonicity.NOT_MONOTONIC;
  }

  @Override
  public SqlAccessType getAllowedAccess() {
    return SqlAccessType.ALL;
  }

  @Override
  public boolean supportsModality(SqlModality modality) {
    return modality == SqlModality.RELATION;
  }

  @Override
  public boolean isTemporal() {
    return false;
  }

  @Override
  public boolean columnHasDefaultValue(
      RelDataType rowType, int ordinal, InitializerContext initializerContext) {
    return def.columns().get(ordinal).defaultSql() != null;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PolarTable that
        && def.schema().equals(that.def.schema())
        && def.name().equals(that.def.name())
        && def.id() == that.def.id()
        && def.version() == that.def.version();
  }

  @Override
  public int hashCode() {
    return def.name().hashCode() * 31 + def.schema().hashCode();
  }
}
