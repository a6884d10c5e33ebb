package io.polarj.sql.exec.ddl;

import static io.polarj.sql.catalog.GeneratedKey.COLUMN;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.GeneratedKey;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ast.Statement.AlterAction;
import io.polarj.sql.parse.ast.Statement.CreateTable;
import io.polarj.sql.parse.ast.Statement.IndexSpec;
import io.polarj.sql.session.Session;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Applies sql_generate_invisible_primary_key and sql_require_primary_key to DDL. */
@NullMarked
record PrimaryKeyPolicy(Session session) {
  private static final CreateTable GENERATED_KEY =
      (CreateTable)
          MySqlParser.parse(
              "CREATE TABLE t ("
                  + COLUMN
                  + " BIGINT UNSIGNED AUTO_INCREMENT INVISIBLE PRIMARY KEY)");

  /** Returns the statement with a generated key, if the session asks for one and it has none. */
  CreateTable withGeneratedKey(CreateTable create) {
    if (!generates() || create.indexes().stream().anyMatch(IndexSpec::primary)) {
      return create;
    }
    if (create.columns().stream().anyMatch(column -> column.name().equalsIgnoreCase(COLUMN))) {
      throw SqlError.GIPK_COLUMN_EXISTS.with(COLUMN);
    }
    if (create.columns().stream().anyMatch(ColumnDef::autoIncrement)) {
      throw SqlError.GIPK_FAILED_AUTOINC_COLUMN_EXISTS.with();
    }
    if (create.partitioning() != null) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "generating invisible primary key for the partitioned tables");
    }
    return new CreateTable(
        create.name(),
        create.ifNotExists(),
        create.temporary(),
        Stream.concat(GENERATED_KEY.columns().stream(), create.columns().stream()).toList(),
        Stream.concat(GENERATED_KEY.indexes().stream(), create.indexes().stream()).toList(),
        create.constraints(),
        create.options(),
        create.collated(),
        create.definitions(),
        create.rows(),
        null);
  }

  void checkCreated(TableDef table) {
    if (!table.hasPrimaryKey() && session.variable(Variables.SQL_REQUIRE_PRIMARY_KEY)) {
      throw SqlError.TABLE_WITHOUT_PK.with();
    }
  }

  /** A table without a key can still be renamed. */
  void checkAltered(TableDef old, TableDef table, List<AlterAction> actions) {
    if (generates()
        && GeneratedKey.existsIn(old)
        && actions.stream().anyMatch(PrimaryKeyPolicy::redefinesGeneratedColumn)) {
      throw SqlError.GIPK_COLUMN_ALTER_NOT_ALLOWED.with(COLUMN);
    }
    if (generates() && old.hasPrimaryKey() && !table.hasPrimaryKey()) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "dropping a primary key without adding another while sql_generate_invisible_primary_key is on");
    }
    if (!actions.stream().allMatch(AlterAction.RenameTo.class::isInstance)) {
      checkCreated(table);
    }
  }

  private boolean generates() {
    return session.variable(Variables.SQL_GENERATE_INVISIBLE_PRIMARY_KEY);
  }

  private static boolean redefinesGeneratedColumn(AlterAction action) {
    return switch (action) {
      case AlterAction.PutColumn put -> COLUMN.equalsIgnoreCase(put.replaced());
      case AlterAction.RenameColumn rename -> COLUMN.equalsIgnoreCase(rename.from());
      default -> false;
    };
  }
}
