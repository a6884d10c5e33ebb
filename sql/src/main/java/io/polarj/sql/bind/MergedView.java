package io.polarj.sql.bind;

import io.polarj.sql.bind.validate.ColumnName;
import io.polarj.sql.bind.validate.ViewAlias;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;

/**
 * An updatable view in a DML statement. The joined row holds the columns of the view's own {@code
 * sources}, and each column of the view is an expression over them.
 */
record MergedView(ViewAlias alias, SqlSelect select, List<Source> sources) {
  MergedView shifted(int by) {
    return new MergedView(
        alias, select, sources.stream().map(source -> source.shifted(by)).toList());
  }

  SqlNode column(int ordinal) {
    return SqlUtil.stripAs(select.getSelectList().get(ordinal));
  }

  /** The keys of ORDER BY, with positions replaced by their expressions. */
  List<Ordering.Key> order() {
    return Ordering.of(select).keys().stream()
        .map(key ->
            key.ordinal() < 0 ? key : new Ordering.Key(column(key.ordinal()), key.descending()))
        .toList();
  }

  boolean isJoin() {
    return sources.size() > 1
        || (sources.getFirst().view() != null && sources.getFirst().view().isJoin());
  }

  /** Whether all columns are columns of base tables. */
  boolean hasOnlyBaseColumns() {
    return IntStream.range(0, select.getSelectList().size()).allMatch(this::isBaseColumn);
  }

  private boolean isBaseColumn(int ordinal) {
    if (!(column(ordinal) instanceof SqlIdentifier id)) {
      return false;
    }
    Source source = Source.owning(ColumnName.of(id), sources);
    return source.view() == null || source.view().isBaseColumn(source.ordinal(id.names.getLast()));
  }

  /** The conditions of WHERE and ON. */
  Stream<SqlNode> conditions() {
    return Stream.concat(Stream.ofNullable(select.getWhere()), joinConditions(select.getFrom()));
  }

  private static Stream<SqlNode> joinConditions(SqlNode from) {
    return from instanceof SqlJoin join
        ? Stream.concat(
            Stream.ofNullable(join.getCondition()),
            Stream.of(join.getLeft(), join.getRight()).flatMap(MergedView::joinConditions))
        : Stream.empty();
  }
}
