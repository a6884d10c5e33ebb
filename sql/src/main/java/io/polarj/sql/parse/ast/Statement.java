package io.polarj.sql.parse.ast;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.engine.schema.VectorMetric;
import io.polarj.engine.schema.VectorOptions;
import io.polarj.engine.schema.WordRules;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.VectorError;
import io.polarj.sql.metadata.program.VariableTarget;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlNode;

/** The syntax tree of a statement. */
public sealed interface Statement {
  /** Whether the statement reports the warnings of the previous one instead of clearing them. */
  default boolean readsDiagnostics() {
    return this instanceof SessionCommand.Diagnostics
        || this instanceof ProgramCommand.GetDiagnostics;
  }

  /** A statement other than a query, DML, EXPLAIN or table DDL. It runs without a plan. */
  sealed interface Command extends Statement
      permits SessionCommand,
          ProgramCommand,
          ProgramDdl,
          LoadData,
          ViewCommand,
          AccountCommand,
          BinlogCommand,
          ReplicaCommand,
          NamedCommand,
          Show {}

  /** A DDL statement. */
  sealed interface Ddl extends Statement {
    /** Whether it has the TEMPORARY keyword, and therefore causes no implicit commit. */
    default boolean temporary() {
      return false;
    }
  }

  /**
   * SELECT, UNION, WITH, VALUES: Calcite's tree with the operators of {@link MySqlOperators}.
   * {@code targets}: the variables of INTO.
   */
  record Query(SqlNode node, List<VariableTarget> targets, StatementHints hints)
      implements Statement {
    public Query(SqlNode node, List<VariableTarget> targets) {
      this(node, targets, StatementHints.NONE);
    }
  }

  /** {@link MySqlInsert}, {@link MySqlUpdate} or {@link MySqlDelete}. */
  record Dml(SqlNode node, StatementHints hints) implements Statement {
    public Dml(SqlNode node) {
      this(node, StatementHints.NONE);
    }
  }

  /** How a duplicate key is handled. */
  enum InsertMode {
    INSERT,
    IGNORE,
    REPLACE
  }

  /**
   * EXPLAIN, or with {@code analyze} EXPLAIN ANALYZE. An omitted clause is null.
   *
   * @param format TRADITIONAL, TREE or JSON
   * @param variable the user variable of INTO
   * @param schema the database of FOR SCHEMA
   */
  record Explain(
      Statement statement, String format, boolean analyze, String variable, String schema)
      implements Statement {
    public Explain(Statement statement, String format, boolean analyze) {
      this(statement, format, analyze, null, null);
    }

    /** INTO takes only JSON. */
    public void requireAssignableFormat() {
      if (variable != null && !"JSON".equals(format)) {
        throw switch (format) {
          case null -> SqlError.EXPLAIN_INTO_IMPLICIT_FORMAT.with();
          case "TRADITIONAL", "TREE" -> SqlError.EXPLAIN_INTO_FORMAT.with(format);
          default -> SqlError.UNKNOWN_EXPLAIN_FORMAT.with(format);
        };
      }
    }
  }

  record CreateDatabase(String name, boolean ifNotExists, Map<String, String> options)
      implements Ddl {}

  /** {@code name} null: the current database. */
  record AlterDatabase(String name, Map<String, String> options) implements Ddl {}

  record DropDatabase(String name, boolean ifExists) implements Ddl {}

  /** An index as written. The primary key is named PRIMARY. A null {@code name} is generated. */
  record IndexSpec(
      String name, boolean primary, boolean unique, List<IndexPart> parts, IndexOptions options) {
    public IndexSpec(String name, boolean primary, boolean unique, List<IndexPart> parts) {
      this(name, primary, unique, parts, IndexOptions.DEFAULT);
    }

    public static IndexOptions withParser(IndexOptions options, String parser) {
      if (!parser.equalsIgnoreCase("ngram")) {
        throw SqlError.FUNCTION_NOT_DEFINED.with(parser);
      }
      return options.withWords(new WordRules(true, options.words().stopwords()));
    }

    public static IndexOptions withMetric(IndexOptions options, String metric) {
      return options.withVector(
          VectorOptions.of(
              VectorMetric.find(metric)
                  .orElseThrow(() -> VectorError.UNKNOWN_METRIC.with("VECTOR INDEX"))));
    }
  }

  /**
   * A column of an index; {@code length} 0 when no prefix was given. In a functional part, {@code
   * column} is the expression in parentheses.
   */
  record IndexPart(String column, int length, boolean descending, boolean functional) {
    public IndexPart(String column, int length) {
      this(column, length, false, false);
    }

    public IndexPart withColumn(String name) {
      return new IndexPart(name, length, descending, false);
    }
  }

  /** The row source of CREATE TABLE ... SELECT. */
  record Rows(SqlNode query, InsertMode mode, StatementHints hints) {
    public Rows(SqlNode query, InsertMode mode) {
      this(query, mode, StatementHints.NONE);
    }
  }

  /**
   * CREATE TABLE. Primary-key columns in {@code columns} are as written, so they may still be
   * nullable. {@code rows} is null without SELECT. {@code collated} lists the columns with an
   * explicit collation; the others inherit the table's. {@code definitions} are the columns that
   * the statement itself defines.
   */
  record CreateTable(
      TableName name,
      boolean ifNotExists,
      boolean temporary,
      List<ColumnDef> columns,
      List<IndexSpec> indexes,
      List<Constraint> constraints,
      Map<String, String> options,
      Set<String> collated,
      List<AlterAction.PutColumn> definitions,
      Rows rows,
      PartitionClause partitioning)
      implements Ddl {

    public CreateTable withRows(Rows newRows) {
      return new CreateTable(
          name,
          ifNotExists,
          temporary,
          columns,
          indexes,
          constraints,
          options,
          collated,
          definitions,
          newRows,
          partitioning);
    }

    public CreateTable withPartitioning(PartitionClause clause) {
      return new CreateTable(
          name,
          ifNotExists,
          temporary,
          columns,
          indexes,
          constraints,
          options,
          collated,
          definitions,
          rows,
          clause);
    }

    /** {@code elements} are the parenthesized definitions, expressed as ALTER TABLE actions. */
    public static CreateTable of(
        TableName name,
        boolean ifNotExists,
        boolean temporary,
        List<AlterAction> elements,
        Map<String, String> options,
        Rows rows) {
      CreateTable table =
          new CreateTable(
              name,
              ifNotExists,
              temporary,
              new ArrayList<>(),
              new ArrayList<>(),
              new ArrayList<>(),
              options,
              new HashSet<>(),
              new ArrayList<>(),
              rows,
              null);
      elements.forEach(table::add);
      return table;
    }

    private void add(AlterAction element) {
      switch (element) {
        case AlterAction.PutColumn put -> {
          columns.add(put.column());
          definitions.add(put);
          indexes.addAll(put.indexes());
          if (put.collationGiven()) {
            collated.add(put.column().name());
          }
        }
        case AlterAction.AddIndex add -> indexes.add(add.index());
        case AlterAction.AddConstraint add -> constraints.add(add.constraint());
        default -> throw new IllegalArgumentException("not valid in CREATE TABLE: " + element);
      }
    }
  }

  record CreateTableLike(TableName name, TableName like, boolean ifNotExists, boolean temporary)
      implements Ddl {}

  record DropTable(List<TableName> names, boolean ifExists, boolean temporary) implements Ddl {}

  record Truncate(TableName table) implements Ddl {}

  record CreateIndex(TableName table, IndexSpec index, AlterMethod method) implements Ddl {}

  record DropIndex(TableName table, String index, AlterMethod method) implements Ddl {}

  /** RENAME TABLE a TO b, c TO d. */
  record RenameTable(List<Rename> renames) implements Ddl {}

  record Rename(TableName from, TableName to) {}

  record AlterTable(TableName table, List<AlterAction> actions, AlterMethod method) implements Ddl {
    /** The clauses that define a column. */
    public List<AlterAction.PutColumn> columns() {
      return actions.stream()
          .filter(AlterAction.PutColumn.class::isInstance)
          .map(AlterAction.PutColumn.class::cast)
          .toList();
    }
  }

  /** One action of ALTER TABLE. */
  sealed interface AlterAction {
    record AddIndex(IndexSpec index) implements AlterAction {}

    /** {@code name} is PRIMARY for DROP PRIMARY KEY. */
    record DropIndex(String name) implements AlterAction {}

    record RenameTo(TableName name) implements AlterAction {}

    /** A column position: AFTER a column, or FIRST if {@code after} is null. */
    record Place(String after) {}

    /**
     * ADD COLUMN (if {@code replaced} is null), MODIFY or CHANGE. A null {@code place} appends a
     * new column and leaves an existing one in position. Unless {@code collationGiven} is set, a
     * character column inherits the table's collation. {@code explicitNull} is set if the
     * definition contains NULL or DEFAULT NULL, and {@code nullAttribute} only for the former.
     */
    record PutColumn(
        String replaced,
        ColumnDef column,
        boolean collationGiven,
        boolean explicitNull,
        boolean nullAttribute,
        List<IndexSpec> indexes,
        Place place)
        implements AlterAction {}

    /** A clause that concerns partitions. */
    record Partitions(PartitionAction action) implements AlterAction {}

    /** FORCE. */
    record Rebuild() implements AlterAction {}

    record IndexVisibility(String name, boolean visible) implements AlterAction {}

    record ColumnVisibility(String column, boolean visible) implements AlterAction {}

    record DropColumn(String name) implements AlterAction {}

    record RenameColumn(String from, String to) implements AlterAction {}

    record RenameIndex(String from, String to) implements AlterAction {}

    /** ALTER COLUMN. A null {@code defaultSql} means DROP DEFAULT. */
    record SetDefault(String column, String defaultSql) implements AlterAction {}

    /** CONVERT TO CHARACTER SET. */
    record Convert(Collation collation) implements AlterAction {}

    /** The name and the parent's schema are null if the statement omits them. */
    record AddConstraint(Constraint constraint) implements AlterAction {}

    /** DROP FOREIGN KEY, DROP CHECK or, with {@code Constraint.class}, DROP CONSTRAINT. */
    record DropConstraint(String name, Class<? extends Constraint> kind) implements AlterAction {}

    /** ALTER CHECK or, with {@code Constraint.class}, ALTER CONSTRAINT. */
    record EnforceCheck(String name, Class<? extends Constraint> kind, boolean enforced)
        implements AlterAction {}

    /** DISABLE/ENABLE KEYS, ENGINE=, COMMENT= and the like. */
    record Options(Map<String, String> options) implements AlterAction {}
  }
}
