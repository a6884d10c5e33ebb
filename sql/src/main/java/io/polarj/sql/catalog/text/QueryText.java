package io.polarj.sql.catalog.text;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.bind.ViewQuery;
import io.polarj.sql.bind.validate.ColumnName;
import io.polarj.sql.bind.validate.Expressions;
import io.polarj.sql.bind.validate.MySqlValidator;
import io.polarj.sql.bind.validate.OrderedRows;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.bind.validate.RecursiveQuery;
import io.polarj.sql.bind.validate.TableNames;
import io.polarj.sql.bind.validate.ViewAlias;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.parse.ast.LateralAlias;
import io.polarj.sql.parse.ast.TableModifiers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;

/**
 * Prints a validated query in the canonical form that MySQL uses for views. The text means the same
 * under any sql_mode and current database, and keeps its columns when tables gain new ones.
 */
public final class QueryText {
  private static final int MAX_NAME_LENGTH = 64;

  /** Null for an expression outside of a query. */
  private final MySqlValidator validator;

  private final String omittedSchema;
  private final Set<List<String>> unaliased = new HashSet<>();
  private final Set<String> schemas = new HashSet<>();

  private QueryText(MySqlValidator validator, String omittedSchema) {
    this.validator = validator;
    this.omittedSchema = omittedSchema;
  }

  /** Omits {@code localSchema}, which may be null, if the query uses no other database. */
  public static String of(ViewQuery query, String localSchema) {
    QueryText printer = new QueryText(query.validator(), localSchema);
    String text = printer.query(query.node(), Naming.VIEW);
    return localSchema == null || Set.of(localSchema).containsAll(printer.schemas)
        ? text
        : of(query, null);
  }

  /**
   * Prints an expression of a table definition, which has no subqueries, with unqualified columns.
   */
  public static String ofRowExpression(SqlNode validated) {
    return new ExpressionText(new QueryText(null, null), null).of(validated);
  }

  /** A row expression, inside a cast to an array unless {@code elementType} is null. */
  public static String ofRowExpression(SqlNode validated, ColumnType elementType) {
    String text = ofRowExpression(validated);
    if (elementType == null) {
      return text;
    }
    String type =
        ExpressionText.castType(elementType).replaceFirst(" charset .*", "").replace(",", ", ");
    return "cast(" + text + " as " + type + " array)";
  }

  /** The name of a view's column. The text of an expression may not be a valid name. */
  public static String columnName(String name, int ordinal) {
    return name.isEmpty() || name.length() > MAX_NAME_LENGTH || name.endsWith(" ")
        ? "Name_exp_" + (ordinal + 1)
        : name;
  }

  /** What the names of a query's select items are needed for. */
  private enum Naming {
    VIEW,
    DERIVED_TABLE,
    NOTHING
  }

  public static String nameList(List<String> names) {
    return names.isEmpty()
        ? ""
        : names.stream().map(Identifiers::quote).collect(Collectors.joining(",", " (", ")"));
  }

  String object(String schema, String name) {
    schemas.add(schema);
    return (schema.equals(omittedSchema) ? "" : Identifiers.quote(schema) + ".")
        + Identifiers.quote(name);
  }

  String column(ColumnName column) {
    if (validator == null || OrderedRows.ALIAS.equals(column.table())) {
      return Identifiers.quote(column.name());
    }
    boolean table =
        column.schema() != null && unaliased.contains(List.of(column.schema(), column.table()));
    return (table ? object(column.schema(), column.table()) : Identifiers.quote(column.table()))
        + "."
        + Identifiers.quote(column.name());
  }

  String subQuery(SqlNode query) {
    return "(" + query(query, Naming.NOTHING) + ")";
  }

  private String query(SqlNode query, Naming naming) {
    return switch (query) {
      case OrderedRows rows ->
          operand(rows.query(), true, naming == Naming.VIEW ? naming : Naming.DERIVED_TABLE)
              + ordering(rows, List.of());
      case SqlSelect select -> select(select, naming);
      case RecursiveQuery recursive -> recursion(recursive);
      case SqlWith with ->
          withClause(with.withList)
              + (with.body instanceof SqlWith
                  ? operand(with.body, false, naming)
                  : query(with.body, naming));
      default -> setOperation((SqlCall) query, naming);
    };
  }

  private String recursion(RecursiveQuery query) {
    return withClause(query.localTables())
        + Stream.concat(Stream.of(query.seed().query), RecursiveQuery.blocks(query.body))
            .map(block -> operand(block, true, Naming.DERIVED_TABLE))
            .collect(Collectors.joining(query.distinct() ? " union " : " union all "))
        + limit(query.offset(), query.limit());
  }

  private String withClause(List<SqlNode> list) {
    if (list.isEmpty()) {
      return "";
    }
    List<SqlWithItem> items = list.stream().map(SqlWithItem.class::cast).toList();
    return (items.stream().anyMatch(item -> item.query instanceof RecursiveQuery)
            ? "with recursive "
            : "with ")
        + items.stream()
            .map(item ->
                Identifiers.quote(item.name.getSimple())
                    + (item.columnList == null ? "" : nameList(TableNames.simple(item.columnList)))
                    + " as ("
                    + query(item.query, Naming.DERIVED_TABLE)
                    + ")")
            .collect(Collectors.joining(", "))
        + " ";
  }

  private String setOperation(SqlCall call, Naming naming) {
    SqlCall left = call.operand(0);
    SqlCall right = call.operand(1);
    return operand(left, left.getKind() == call.getKind(), naming)
        + " "
        + call.getOperator().getName().toLowerCase(Locale.ROOT)
        + " "
        + operand(
            right, call.getKind() == SqlKind.UNION && usesOnly(right, call.getOperator()), naming);
  }

  private static boolean usesOnly(SqlCall query, SqlOperator operator) {
    return !query.isA(SqlKind.SET_QUERY)
        || (query.getOperator().equals(operator) && usesOnly(query.operand(0), operator));
  }

  /** {@code chains}: whether a set operation needs no parentheses here. */
  private String operand(SqlNode query, boolean chains, Naming naming) {
    boolean bare =
        query instanceof SqlSelect select
            ? !select.hasOrderBy() && select.getFetch() == null
            : chains && query.isA(SqlKind.SET_QUERY);
    return bare ? query(query, naming) : "(" + query(query, naming) + ")";
  }

  private String select(SqlSelect select, Naming naming) {
    String from = select.getFrom() == null ? "" : " from " + from(select.getFrom());
    ExpressionText expressions = new ExpressionText(this, null);
    boolean named =
        naming != Naming.NOTHING
            || select.getHaving() != null
            || select.hasOrderBy()
            || Expressions.hasSubQuery(select.getSelectList());
    List<String> names = new ArrayList<>();
    StringJoiner items = new StringJoiner(",");
    for (SqlNode item : select.getSelectList()) {
      String alias = ((SqlCall) item).<SqlIdentifier>operand(1).getSimple();
      names.add(naming == Naming.VIEW || alias.isEmpty() ? columnName(alias, names.size()) : alias);
      items.add(
          expressions.of(SqlUtil.stripAs(item))
              + (named ? " AS " + Identifiers.quote(names.getLast()) : ""));
    }
    return "select "
        + (select.isDistinct() ? "distinct " : "")
        + items
        + from
        + (select.getWhere() == null ? "" : " where " + expressions.of(select.getWhere()))
        + (select.getGroup() == null ? "" : " group by " + groups(select, select.getGroup()))
        + (select.getHaving() == null
            ? ""
            : " having " + new ExpressionText(this, select).of(select.getHaving()))
        + ordering(select, names);
  }

  /**
   * A select item that is a literal or has a subquery is not repeated, but referred to by position.
   */
  private String groups(SqlSelect select, List<SqlNode> keys) {
    if (keys.getFirst().getKind() == SqlKind.ROLLUP) {
      return groups(select, ((SqlCall) keys.getFirst()).getOperandList()) + " with rollup";
    }
    List<SqlNode> items = select.getSelectList().stream().map(SqlUtil::stripAs).toList();
    return keys.stream()
        .map(key ->
            (items.contains(key) && (key instanceof SqlLiteral || Expressions.hasSubQuery(key)))
                ? String.valueOf(items.indexOf(key) + 1)
                : new ExpressionText(this, null).of(key))
        .collect(Collectors.joining(","));
  }

  private String ordering(SqlSelect select, List<String> names) {
    return (select.hasOrderBy()
            ? select.getOrderList().stream()
                .map(key -> orderKey(select, key, names))
                .collect(Collectors.joining(",", " order by ", ""))
            : "")
        + limit(select.getOffset(), select.getFetch());
  }

  private String orderKey(SqlSelect select, SqlNode key, List<String> names) {
    if (key.getKind() == SqlKind.DESCENDING) {
      return orderKey(select, ((SqlCall) key).operand(0), names) + " desc";
    }
    if (key instanceof SqlLiteral literal
        && Expressions.constant(literal) instanceof Long position
        && position > 0
        && position <= names.size()) {
      int index = position.intValue() - 1;
      if (SqlUtil.stripAs(select.getSelectList().get(index)) instanceof SqlIdentifier id) {
        return column(ColumnName.of(id));
      }
      if (names.stream().filter(names.get(index)::equalsIgnoreCase).count() == 1) {
        return Identifiers.quote(names.get(index));
      }
    }
    return new ExpressionText(this, null).of(key);
  }

  private static String limit(SqlNode offset, SqlNode limit) {
    return limit == null
        ? ""
        : " limit "
            + (offset == null ? "" : ((SqlLiteral) offset).toValue() + ",")
            + ((SqlLiteral) limit).toValue();
  }

  private String from(SqlNode item) {
    if (item instanceof SqlJoin join) {
      return join(join);
    }
    List<SqlNode> operands = ((SqlCall) item).getOperandList();
    SqlNode source = operands.getFirst();
    SqlIdentifier alias = (SqlIdentifier) operands.get(1);
    String label = Identifiers.quote(alias.getSimple());
    if (alias instanceof ViewAlias view) {
      return table(view.view().schema(), view.view().name(), view.modifiers(), alias.getSimple());
    }
    if (source instanceof SqlIdentifier id) {
      PolarTable table = validator.table(id);
      return table == null
          ? Identifiers.quote(id.getSimple()) + (id.names.equals(alias.names) ? "" : " " + label)
          : table(
                  table.def().schema(),
                  table.def().name(),
                  table.referencedBy(id).modifiers(),
                  alias.getSimple())
              + hints(table.referencedBy(id));
    }
    if (alias instanceof LateralAlias lateral && lateral.jsonTable() != null) {
      return "json_table("
          + new ExpressionText(this, null)
              .of(SqlUtil.stripAs(((SqlSelect) source).getSelectList().get(0)))
          + ", "
          + JsonTableText.of(lateral.jsonTable())
          + ") "
          + label;
    }
    return (alias instanceof LateralAlias ? "lateral (" : "(")
        + query(source, Naming.DERIVED_TABLE)
        + ") "
        + label
        + nameList(TableNames.simple(operands.subList(2, operands.size())));
  }

  private String join(SqlJoin join) {
    String keyword =
        switch (join.getJoinType()) {
          case LEFT -> " left join ";
          case RIGHT -> " right join ";
          default -> " join ";
        };
    String tables = from(join.getLeft()) + keyword + from(join.getRight());
    String always = keyword.equals(" join ") ? "" : " on(true)";
    return "("
        + tables
        + (join.getCondition() == null
            ? always
            : " on(" + new ExpressionText(this, null).of(join.getCondition()) + ")")
        + ")";
  }

  private String table(String schema, String table, TableModifiers modifiers, String alias) {
    if (alias.equals(table)) {
      unaliased.add(List.of(schema, table));
    }
    return object(schema, table)
        + (modifiers.partitions().isEmpty() ? "" : " PARTITION" + nameList(modifiers.partitions()))
        + (modifiers.asOf() == null ? "" : asOf(modifiers.asOf()))
        + (alias.equals(table) ? "" : " " + Identifiers.quote(alias));
  }

  private String asOf(SqlNode time) {
    SqlNode validated = validator.expressions(List.of(time), null).getFirst();
    return " AS OF TIMESTAMP " + new ExpressionText(this, null).of(validated);
  }

  private static String hints(PolarTable table) {
    if (table.modifiers().lock() != null) {
      throw SqlError.NOT_SUPPORTED_YET.with("a locking clause in a view");
    }
    return table.modifiers().indexHints().stream()
        .map(hint ->
            " "
                + hint.kind()
                + " INDEX"
                + (hint.indexes().isEmpty() ? " ()" : nameList(hint.indexes())))
        .collect(Collectors.joining());
  }
}
