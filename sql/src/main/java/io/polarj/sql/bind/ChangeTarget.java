package io.polarj.sql.bind;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.ColumnName;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.bind.validate.ViewAccess;
import io.polarj.sql.bind.validate.ViewAlias;
import io.polarj.sql.context.Store;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.ast.MySqlInsert;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIdentifier;

/**
 * The route from a name in a DML statement to the table whose rows change.
 *
 * @param views outermost first; empty if the statement names the table itself
 */
record ChangeTarget(List<Source> views, Source base) {
  /** The table that stores a column of the source, or its only table if {@code column} is null. */
  static ChangeTarget of(Source named, String column, String verb) {
    List<Source> views = new ArrayList<>();
    Source source = named;
    for (String name = column; source.view() != null; ) {
      views.add(source);
      if (name != null) {
        ColumnName inner = underlying(source, name);
        source = Source.owning(inner, source.view().sources());
        name = inner.name();
      } else if (source.view().isJoin()) {
        throw (verb.equals("INSERT")
                ? SqlError.VIEW_NO_INSERT_FIELD_LIST
                : SqlError.VIEW_DELETE_MERGE_VIEW)
            .with(source.view().alias().view().fullName());
      } else {
        source = source.view().sources().getFirst();
      }
    }
    if (source.table() == null) {
      throw verb.equals("INSERT")
          ? SqlError.NON_INSERTABLE_TABLE.with(named.alias())
          : SqlError.NON_UPDATABLE_TABLE.with(source.alias(), verb);
    }
    if (source.table().asOf() != null) {
      throw AsOfBinder.misuse(source.table(), verb);
    }
    DmlBinder.writable(source.table());
    return new ChangeTarget(views, source);
  }

  private static ColumnName underlying(Source view, String column) {
    if (view.view().column(view.ordinal(column)) instanceof SqlIdentifier id) {
      return ColumnName.of(id);
    }
    throw SqlError.NONUPDATEABLE_COLUMN.with(column);
  }

  Source named() {
    return views.isEmpty() ? base : views.getFirst();
  }

  boolean throughJoin() {
    return !views.isEmpty() && named().view().isJoin();
  }

  /** The outermost view with ORDER BY, or null. */
  MergedView orderedView() {
    return views.stream()
        .map(Source::view)
        .filter(view -> !view.order().isEmpty())
        .findFirst()
        .orElse(null);
  }

  private ViewDefinition outermost() {
    return named().view().alias().view();
  }

  /**
   * The column of the table behind a column of the named source. Each view must grant the
   * privileges on it.
   */
  int column(String column, Privilege... needed) {
    if (of(named(), column, "UPDATE").base.offset() != base.offset()) {
      throw SqlError.VIEW_MULTIUPDATE.with(outermost().fullName());
    }
    String name = column;
    for (Source view : views) {
      ViewAlias alias = view.view().alias();
      for (Privilege privilege : needed) {
        require(alias, privilege, alias.view().resource().withColumn(name));
      }
      name = underlying(view, name).name();
    }
    return base.ordinal(name);
  }

  /** Like {@link #column}, for VALUES(column) and DEFAULT(column), which count as reading it. */
  int readColumn(String column, Privileges session) {
    if (views.isEmpty()) {
      session.require(Privilege.SELECT, Store.resourceOf(base.table().def()).withColumn(column));
    }
    return column(column, Privilege.SELECT);
  }

  /** Below the outermost view, a refusal must not reveal the view's definition. */
  private void require(ViewAlias alias, Privilege privilege, Resource resource) {
    if (alias.view().equals(outermost())) {
      alias.caller().require(privilege, resource);
    } else if (!alias.caller().allows(privilege, resource)) {
      throw SqlError.VIEW_INVALID.with(outermost().schema(), outermost().name());
    }
  }

  void requireDelete() {
    views.stream()
        .map(view -> view.view().alias())
        .forEach(alias -> require(alias, Privilege.DELETE, alias.view().resource()));
  }

  /** The table's names for the columns that INSERT lists for a view. */
  List<String> insertedColumns(MySqlInsert insert, List<String> listed) {
    MergedView view = named().view();
    List<String> all = QueryBinder.names(named().fields());
    listed.forEach(this::column);
    if (!view.hasOnlyBaseColumns()
        || IntStream.range(0, all.size())
                .mapToObj(i -> ((SqlIdentifier) view.column(i)).names)
                .distinct()
                .count()
            < all.size()) {
      throw SqlError.NON_INSERTABLE_TABLE.with(named().alias());
    }
    if (insert.mode() == Statement.InsertMode.REPLACE) {
      of(named(), null, "DELETE").requireDelete();
    }
    if (view.isJoin() && !insert.duplicateTargets().isEmpty()) {
      throw SqlError.NOT_SUPPORTED_YET.with("INSERT into a join view with ON DUPLICATE KEY UPDATE");
    }
    return (listed.isEmpty() ? all : listed)
        .stream().map(name -> base.fields().get(column(name, Privilege.INSERT)).name()).toList();
  }

  /** The name and columns that the statement sees. */
  TableDef visibleDefinition() {
    return views.isEmpty()
        ? base.table().def()
        : new TableDef(
            0,
            0,
            named().schema(),
            named().alias(),
            named().fields().stream()
                .map(field -> ColumnDef.of(field.name(), MySqlTypes.columnType(field.type()), true))
                .toList(),
            List.of(),
            Map.of());
  }

  /** The views with CHECK OPTION, and all views below one with CASCADED. */
  private List<MergedView> checkedViews() {
    List<MergedView> checked = new ArrayList<>();
    boolean cascaded = false;
    for (Source source : views) {
      ViewDefinition.CheckOption option = source.view().alias().view().checkOption();
      cascaded |= option == ViewDefinition.CheckOption.CASCADED;
      if (cascaded || option == ViewDefinition.CheckOption.LOCAL) {
        checked.add(source.view());
      }
    }
    return checked;
  }

  /** The table, with the privileges and the checks of the views over the given row. */
  PolarTable table(RowScope row) {
    if (views.isEmpty()) {
      return base.table();
    }
    List<RexNode> checks =
        checkedViews().stream()
            .flatMap(view -> view.conditions().map(row.inside(view)::condition))
            .toList();
    return tableWith(checks);
  }

  /** The table for INSERT into a join view, whose rows are {@code join}. */
  PolarTable joinedTable(RelNode join) {
    if (checkedViews().isEmpty()) {
      return tableWith(List.of());
    }
    if (checkedViews().size() < views.size()) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          "INSERT into nested join views of which only some have CHECK OPTION");
    }
    return tableWith(List.of(JoinViewCheck.of(join, base.offset())));
  }

  private PolarTable tableWith(List<RexNode> checks) {
    return base.table()
        .through(new ViewAccess(outermost(), views.getLast().view().alias().owner(), checks));
  }
}
