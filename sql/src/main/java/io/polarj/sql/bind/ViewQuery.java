package io.polarj.sql.bind;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.MySqlValidator;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.bind.validate.Updatability;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;
import org.apache.calcite.sql.SqlNode;

/** The query of a view, validated and bound for its definition. It is never executed. */
public record ViewQuery(
    MySqlValidator validator,
    SqlNode node,
    List<ResultColumn> columns,
    boolean searchesWithoutIndex) {
  public boolean updatable(ViewDefinition.Algorithm algorithm) {
    return new Updatability(validator).updatable(node, algorithm);
  }

  /** The stored tables that the query reads, directly or through other views. */
  public List<TableDef> tables() {
    return validator.tables().stream()
        .filter(table -> !table.virtual())
        .map(PolarTable::def)
        .toList();
  }
}
