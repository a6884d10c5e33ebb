package io.polarj.sql.catalog;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.TableLookup;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.Programs;
import io.polarj.sql.parse.ast.Program;

/** Looks tables up by name, first in information_schema and then in the engine. Thread-safe. */
public final class CatalogTables implements TableLookup {
  /** The name of the target in {@link #filling}. */
  public static final String NEW_TABLE = "#new table";

  private final TableDef newTable;
  private final Catalog catalog;

  public CatalogTables(Catalog catalog) {
    this(catalog, null);
  }

  private CatalogTables(Catalog catalog, TableDef newTable) {
    this.newTable = newTable;
    this.catalog = catalog;
  }

  @Override
  public boolean schemaExists(String schema) {
    return SystemSchemas.is(schema) || catalog.schemaExists(schema);
  }

  @Override
  public TableDef table(String schema, String name) {
    return virtual(schema) ? SystemTables.queried(schema, name) : catalog.table(schema, name);
  }

  @Override
  public boolean virtual(String schema) {
    return SystemSchemas.is(schema);
  }

  /** For CREATE TABLE ... SELECT, whose query may read another table with the same name. */
  public CatalogTables filling(TableDef created) {
    return new CatalogTables(catalog, created);
  }

  @Override
  public TableDef resolve(BindInputs session, String schema, String name) {
    if (newTable != null && name.equals(NEW_TABLE)) {
      return newTable;
    }
    if (virtual(schema)) {
      session.preferPrimary(); // These tables describe the node.
    }
    TableDef temporary = session.temporaryTables().table(schema, name);
    return temporary == null || temporary.equals(newTable) ? table(schema, name) : temporary;
  }

  @Override
  public ViewDefinition view(String schema, String name) {
    return ViewDefinition.TYPE.find(catalog.objects(), schema, name);
  }

  @Override
  public ProgramOperator.FunctionCall function(String schema, String name) {
    Routine function = RoutineKind.FUNCTION.find(catalog.objects(), schema, name);
    if (function == null) {
      return null;
    }
    Program program = Programs.of(function);
    return new ProgramOperator.FunctionCall(
        function,
        program.parameters().stream().map(parameter -> parameter.variable().type()).toList(),
        program.result().type().withCoercibility(Coercibility.COERCIBLE));
  }
}
