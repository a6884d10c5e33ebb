package io.polarj.sql.bind.validate;

import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.ast.TableReference;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;

/** MySQL's rules for merging and updating views, applied to validated queries. */
public record Updatability(MySqlValidator validator) {
  /** Whether each row of the query is one row of its FROM clause. */
  public boolean mergeable(SqlNode query) {
    return query instanceof SqlSelect select
        && !(select instanceof OrderedRows)
        && select.getFrom() != null
        && !select.isDistinct()
        && select.getHaving() == null
        && select.getFetch() == null
        && !validator.grouped(select)
        && !Expressions.hasWindow(select.getSelectList());
  }

  public boolean updatable(SqlNode query, ViewDefinition.Algorithm algorithm) {
    return algorithm != ViewDefinition.Algorithm.TEMPTABLE
        && mergeable(query)
        && innerJoinsOnly(((SqlSelect) query).getFrom())
        && hasTarget(((SqlSelect) query).getFrom());
  }

  private static boolean innerJoinsOnly(SqlNode from) {
    return !(from instanceof SqlJoin join)
        || (join.getJoinType() != JoinType.LEFT
            && join.getJoinType() != JoinType.RIGHT
            && innerJoinsOnly(join.getLeft())
            && innerJoinsOnly(join.getRight()));
  }

  private boolean hasTarget(SqlNode from) {
    if (from instanceof SqlJoin join) {
      return hasTarget(join.getLeft()) || hasTarget(join.getRight());
    }
    SqlNode source = SqlUtil.stripAs(from);
    ViewAlias alias = ViewAlias.of(from);
    if (alias != null) {
      return updatable(source, alias.view().algorithm());
    }
    PolarTable table = source instanceof SqlIdentifier name ? validator.table(name) : null;
    return table != null
        && !table.virtual()
        && !(source instanceof TableReference reference && reference.modifiers().asOf() != null);
  }
}
