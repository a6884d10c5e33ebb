package io.polarj.sql.parse.ast;

import io.polarj.sql.metadata.view.ViewDefinition;
import java.util.List;
import org.apache.calcite.sql.SqlNode;

/** CREATE, ALTER and DROP VIEW. */
public sealed interface ViewCommand extends Statement.Command {
  enum Mode {
    CREATE,
    REPLACE,
    ALTER
  }

  /** The algorithm, definer and security are null if the statement omits them. */
  record Define(
      Mode mode,
      ViewDefinition.Algorithm algorithm,
      AccountReference definer,
      ViewDefinition.Security security,
      TableName name,
      List<String> columns,
      SqlNode query,
      ViewDefinition.CheckOption checkOption)
      implements ViewCommand {}

  record Drop(List<TableName> names, boolean ifExists) implements ViewCommand {}
}
