package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.CellGrid;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.text.IndexOrder;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.VectorError;
import io.polarj.sql.parse.ast.Statement.CreateTable;
import io.polarj.sql.parse.ast.Statement.IndexPart;
import io.polarj.sql.parse.ast.Statement.IndexSpec;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.geometry.CellGrids;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Validates CREATE TABLE and CREATE INDEX, and builds definitions from them. Stateless. */
public final class TableDefinition {
  static final int MAX_KEY_BYTES = 3072;
  static final int MAX_COLUMNS = 4096;

  private static final int MAX_SECONDARY_INDEXES = 64;
  private static final String PRIMARY = "PRIMARY";
  private static final String HIDDEN = "GEN_CLUST_INDEX";

  private TableDefinition() {}

  /**
   * Returns the validated definition, with all ids 0. The primary index comes first, and is hidden
   * if the statement declares none.
   */
  public static TableDef of(CreateTable create, String schema, Session session) {
    if (create.columns().isEmpty()) {
      throw SqlError.TABLE_MUST_HAVE_COLUMNS.with();
    }
    List<ColumnDef> columns = new ArrayList<>(create.columns());
    checkNames(columns);
    if (columns.stream().allMatch(ColumnDef::invisible)) {
      throw SqlError.TABLE_MUST_HAVE_A_VISIBLE_COLUMN.with();
    }
    if (create.indexes().stream().filter(IndexSpec::primary).count() > 1) {
      throw SqlError.MULTIPLE_PRI_KEY.with();
    }
    for (IndexSpec spec : create.indexes()) {
      if (spec.primary()) {
        spec.parts().forEach(part -> makeNotNull(columns, part.column()));
      }
    }
    StorageSizes.requireRowFits(columns);
    ColumnExpressions expressions =
        new ColumnExpressions(
            new TableDef(
                0,
                0,
                schema,
                create.name().name(),
                columns,
                List.of(new IndexDef(0, HIDDEN, true, true, List.of())),
                Map.of()),
            session);
    expressions.validate();
    columns.replaceAll(expressions::canonical);
    List<IndexSpec> specs =
        create.indexes().stream()
            .map(spec -> FunctionalIndexes.canonical(spec, expressions))
            .toList();
    columns.addAll(FunctionalIndexes.hiddenColumns(specs, expressions));
    List<IndexDef> indexes = new ArrayList<>();
    for (int i = 0; i < specs.size(); i++) {
      session.statement().step();
      if (!isRedundant(specs, i)) {
        indexes.add(index(specs.get(i), columns, indexes));
      }
      if (indexes.size() - 1 > MAX_SECONDARY_INDEXES) {
        break; // The table is refused below, and naming more indexes would take cubic time.
      }
    }
    indexes.sort(IndexOrder.of(columns));
    if (indexes.isEmpty() || !indexes.get(0).primary()) {
      indexes.add(0, new IndexDef(0, HIDDEN, true, true, List.of()));
    }
    if (indexes.size() - 1 > MAX_SECONDARY_INDEXES) {
      throw SqlError.TOO_MANY_KEYS.with(MAX_SECONDARY_INDEXES);
    }
    checkAutoIncrement(columns, indexes);
    firstAutoIncrement(create.options());
    return new TableDef(0, 0, schema, create.name().name(), columns, indexes, create.options());
  }

  /** The unsigned value of the AUTO_INCREMENT table option, or 1. */
  static long firstAutoIncrement(Map<String, String> options) {
    String text = options.getOrDefault("AUTO_INCREMENT", "1");
    if (!text.matches("[0-9]{1,20}") || new BigInteger(text).bitLength() > Long.SIZE) {
      throw SqlError.PARSE.with("AUTO_INCREMENT must be an unsigned 64-bit integer, not " + text);
    }
    return new BigInteger(text).max(BigInteger.ONE).longValue();
  }

  /** An implicit index yields to any explicit, longer or newer index that starts with its parts. */
  private static boolean isRedundant(List<IndexSpec> indexes, int position) {
    IndexSpec index = indexes.get(position);
    for (int i = 0; i < indexes.size() && index.options().implicit(); i++) {
      IndexSpec other = indexes.get(i);
      boolean preferred =
          !other.options().implicit()
              || other.parts().size() > index.parts().size()
              || i > position;
      if (preferred
          && other.options().kind() == IndexKind.BTREE
          && Collections.indexOfSubList(normalized(other), normalized(index)) == 0) {
        return true;
      }
    }
    return false;
  }

  private static List<IndexPart> normalized(IndexSpec index) {
    return index.parts().stream()
        .map(part -> part.withColumn(part.column().toLowerCase(Locale.ROOT)))
        .toList();
  }

  /** Converts an index definition back to its syntactic form. */
  static IndexSpec spec(IndexDef index, TableDef table) {
    return new IndexSpec(
        index.name(),
        index.primary(),
        index.unique(),
        index.columns().stream()
            .map(part -> written(part, table.columns().get(part.column())))
            .toList(),
        index.options());
  }

  private static IndexPart written(IndexColumn part, ColumnDef column) {
    return new IndexPart(
        column.hidden() ? column.generation().sql() : column.name(),
        part.prefixLength(),
        part.descending(),
        column.hidden());
  }

  private static void checkNames(List<ColumnDef> columns) {
    Set<String> names = new HashSet<>();
    for (ColumnDef column : columns) {
      if (!names.add(column.name().toLowerCase(Locale.ROOT))) {
        throw SqlError.DUP_FIELDNAME.with(column.name());
      }
    }
  }

  private static void makeNotNull(List<ColumnDef> columns, String name) {
    for (int i = 0; i < columns.size(); i++) {
      ColumnDef c = columns.get(i);
      if (c.name().equalsIgnoreCase(name)) {
        if ("NULL".equalsIgnoreCase(c.defaultSql())) {
          throw SqlError.INVALID_DEFAULT.with(c.name());
        }
        columns.set(i, c.withNullable(false));
      }
    }
  }

  /** {@code existing} lists the table's other indexes, whose names are already in use. */
  static IndexDef index(IndexSpec spec, List<ColumnDef> columns, List<IndexDef> existing) {
    String name =
        spec.primary()
            ? PRIMARY
            : spec.name() != null ? spec.name() : chosenName(spec, columns, existing);
    if (!spec.primary() && name.equalsIgnoreCase(PRIMARY)) {
      throw SqlError.WRONG_NAME_FOR_INDEX.with(name);
    }
    if (taken(name, existing)) {
      throw SqlError.DUP_KEYNAME.with(name);
    }
    IndexKind kind =
        SearchIndexes.kind(
            spec, spec.parts().stream().map(part -> columns.get(ordinal(columns, part))).toList());
    List<IndexColumn> parts = new ArrayList<>();
    long bytes = 0;
    for (IndexPart part : spec.parts()) {
      int ordinal = ordinal(columns, part);
      ColumnDef column = columns.get(ordinal);
      if (spec.primary() && column.virtual()) {
        throw column.hidden()
            ? SqlError.FUNCTIONAL_PRIMARY_KEY.with()
            : SqlError.UNSUPPORTED_FOR_GENERATED_COLUMN.with(
                "Defining a virtual generated column as primary key");
      }
      if (parts.stream().anyMatch(p -> p.column() == ordinal)) {
        throw SqlError.DUP_FIELDNAME.with(column.name());
      }
      parts.add(
          new IndexColumn(
              ordinal,
              kind.isSearch() || column.multiValued() ? 0 : prefix(column, part.length()),
              part.descending()));
      bytes += StorageSizes.keyBytes(column.type(), parts.getLast().prefixLength());
    }
    if (!kind.isSearch() && bytes > MAX_KEY_BYTES) {
      throw SqlError.TOO_LONG_KEY.with(MAX_KEY_BYTES);
    }
    if (spec.primary() && !spec.options().visible()) {
      throw SqlError.PK_INDEX_CANT_BE_INVISIBLE.with();
    }
    CellGrid grid = CellGrids.of(columns.get(parts.getFirst().column()).type());
    return new IndexDef(
        0,
        name,
        spec.primary(),
        spec.primary() || spec.unique(),
        parts,
        spec.options().withKind(kind).withGrid(grid));
  }

  private static int ordinal(List<ColumnDef> columns, IndexPart part) {
    String name = part.column();
    if (part.functional()) {
      return FunctionalIndexes.ordinal(columns, name);
    }
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).name().equalsIgnoreCase(name)) {
        return i;
      }
    }
    throw SqlError.KEY_COLUMN_DOES_NOT_EXIST.with(name);
  }

  private static String chosenName(
      IndexSpec spec, List<ColumnDef> columns, List<IndexDef> existing) {
    String base =
        spec.parts().stream().anyMatch(IndexPart::functional)
            ? FunctionalIndexes.DEFAULT_NAME
            : columns.get(ordinal(columns, spec.parts().get(0))).name();
    String name = base;
    for (int i = 2; taken(name, existing) || name.equalsIgnoreCase(PRIMARY); i++) {
      name = base + "_" + i;
    }
    return name;
  }

  private static boolean taken(String name, List<IndexDef> existing) {
    return existing.stream().anyMatch(i -> i.name().equalsIgnoreCase(name));
  }

  static boolean allowsPrefix(ColumnType type) {
    return switch (type.kind()) {
      case CHAR, VARCHAR, TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT -> true;
      case BINARY, VARBINARY, TINYBLOB, BLOB, MEDIUMBLOB, LONGBLOB -> true;
      default -> false;
    };
  }

  private static int prefix(ColumnDef column, int length) {
    ColumnType type = column.type();
    return switch (type.kind()) {
      case CHAR, VARCHAR, BINARY, VARBINARY -> {
        if (length > type.length()) {
          throw SqlError.WRONG_SUB_KEY.with();
        }
        yield length == type.length() ? 0 : length;
      }
      case TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT, TINYBLOB, BLOB, MEDIUMBLOB, LONGBLOB -> {
        if (length == 0) {
          throw SqlError.BLOB_KEY_WITHOUT_LENGTH.with(column.name());
        }
        yield length;
      }
      case VECTOR -> throw VectorError.USED_AS_KEY.with(column.name());
      case JSON -> throw SqlError.JSON_USED_AS_KEY.with(column.name());
      default -> {
        if (length > 0) {
          throw SqlError.WRONG_SUB_KEY.with();
        }
        yield 0;
      }
    };
  }

  private static void checkAutoIncrement(List<ColumnDef> columns, List<IndexDef> indexes) {
    int automatic = -1;
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).autoIncrement()) {
        if (automatic >= 0) {
          throw SqlError.WRONG_AUTO_KEY.with();
        }
        automatic = i;
      }
    }
    if (automatic >= 0 && !leads(indexes, automatic)) {
      throw SqlError.WRONG_AUTO_KEY.with();
    }
  }

  private static boolean leads(List<IndexDef> indexes, int column) {
    return indexes.stream()
        .anyMatch(i -> !i.columns().isEmpty() && i.columns().get(0).column() == column);
  }
}
