package io.polarj.sql.bind.validate;

import io.polarj.sql.bind.validate.FromColumns.Column;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.AssignedColumn;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.validate.SqlValidatorScope;

/**
 * Resolves the names in one SELECT and assigns each aggregate to the query that computes it. {@link
 * SelectValidation} fills in the scope as it goes through the clauses.
 */
final class QueryScope {
  final SelectList selectList = new SelectList();
  final List<SqlNode> groups = new ArrayList<>();
  FromColumns from = FromColumns.NONE;
  Clause clause = Clause.FROM;

  private final NameIndex groupedColumns =
      new NameIndex(groups, key -> key instanceof SqlIdentifier id ? ColumnName.of(id).name() : "");
  private final MySqlValidator validator;
  private final SqlSelect select;
  private final QueryScope enclosing;

  /** The expressions of this query that were referenced so far, directly or from subqueries. */
  private final List<SqlNode> references = new ArrayList<>();

  private final IdentityHashMap<SqlNode, List<SqlNode>> referencesOf = new IdentityHashMap<>();
  private boolean insideAggregate;
  private boolean hasAggregates;

  QueryScope(MySqlValidator validator, SqlSelect select, QueryScope enclosing) {
    this.validator = validator;
    this.select = select;
    this.enclosing = enclosing;
  }

  /** Whether the query has GROUP BY or computes an aggregate. */
  boolean grouped() {
    return hasAggregates || !groups.isEmpty();
  }

  /** The expressions of this query on which a validated expression directly depends. */
  List<SqlNode> inputs(SqlNode expression) {
    validator.step();
    List<SqlNode> recorded = referencesOf.get(expression);
    return recorded != null ? recorded : Expressions.children(expression);
  }

  /** Exempts an expression from ONLY_FULL_GROUP_BY. */
  void exempt(SqlNode expression) {
    referencesOf.put(expression, List.of());
  }

  void validateSubQuery(SqlNode query, SqlValidatorScope place) {
    int before = references.size();
    validator.validateQuery(query, place, validator.getUnknownType());
    referencesOf.put(query, List.copyOf(referencesSince(before)));
  }

  private List<SqlNode> referencesSince(int mark) {
    return references.subList(mark, references.size());
  }

  /** The expression that a name stands for. The innermost query that knows the name wins. */
  SqlNode resolve(SqlIdentifier id) {
    validator.step();
    ColumnName name = ColumnName.of(id);
    if (id instanceof AssignedColumn && from.candidates(name).size() == 1) {
      return validator.fullName(from.candidates(name).getFirst());
    }
    for (QueryScope owner = this; owner != null; owner = owner.enclosing) {
      SqlNode found = owner == this ? local(name) : owner.fromSubQuery(name, clause);
      if (found != null) {
        if (Expressions.hasWindow(found) && (owner != this || !allowsWindow())) {
          throw SqlError.WINDOW_INVALID_ALIAS_USE.with(name);
        }
        return reference(owner, found);
      }
    }
    if (select instanceof OrderedRows && name.table() != null) {
      throw SqlError.TABLENAME_NOT_ALLOWED_HERE.with(name.table());
    }
    return validator.unresolved(id, clause);
  }

  boolean isFeed() {
    return validator.isFeed(select);
  }

  /** VALUES(column) in a query. As in MySQL, it is NULL if the name is a column of a query. */
  SqlNode insertedValue(SqlCall call) {
    ColumnName name = ColumnName.of(call.operand(0));
    for (QueryScope owner = this; owner != null; owner = owner.enclosing) {
      if (owner.column(name, clause) == null) {
        continue;
      }
      if (!owner.isFeed()) {
        return SqlLiteral.createNull(call.getParserPosition());
      }
      validator.typeAsTargetColumn(call, owner.from);
      return reference(owner, call);
    }
    throw SqlError.BAD_FIELD.with(name, clause);
  }

  /** HAVING prefers grouped columns and then aliases. Other expressions prefer columns of FROM. */
  private SqlNode local(ColumnName name) {
    if (clause == Clause.HAVING && !insideAggregate && name.table() == null) {
      SqlNode selected = alias(name);
      List<SqlNode> grouped = groupedColumns.find(name.name()).stream().map(groups::get).toList();
      if (grouped.size() == 1) {
        return grouped.getFirst();
      }
      if (selected != null) {
        return selected;
      }
    }
    SqlNode column = column(name, clause);
    if (column != null && clause == Clause.HAVING && !insideAggregate) {
      validator.extensions().columnInHaving(name, column, this);
    }
    return column == null && clause.seesAliases() ? alias(name) : column;
  }

  private SqlNode fromSubQuery(ColumnName name, Clause writtenIn) {
    SqlNode column = column(name, writtenIn);
    if (column != null || !(clause.seesAliases() || clause == Clause.SELECT)) {
      return column;
    }
    SqlNode selected = alias(name);
    if (selected == null && name.table() == null && isLaterAlias(name.name())) {
      throw SqlError.ILLEGAL_REFERENCE.with(name, "forward reference in item list");
    }
    if (selected != null && containsAggregate(selected)) {
      validator.extensions().aggregateAliasInSubQuery(name);
    }
    return selected;
  }

  private boolean isLaterAlias(String name) {
    return select.getSelectList().stream()
        .anyMatch(item -> item instanceof SqlCall as && SelectList.isColumn(as.operand(1), name));
  }

  private SqlNode column(ColumnName name, Clause writtenIn) {
    List<Column> found = from.candidates(name);
    if (found.size() > 1) {
      throw SqlError.NON_UNIQ.with(name, writtenIn);
    }
    return found.isEmpty() ? null : validator.identifier(found.getFirst());
  }

  private SqlNode alias(ColumnName name) {
    int index =
        name.table() != null || validator.isFeed(select)
            ? -1
            : selectList.find(name.name(), clause);
    if (index < 0) {
      return null;
    }
    SqlNode expression = selectList.expression(index);
    if (!allowsAggregate() && containsAggregate(expression)) {
      throw SqlError.ILLEGAL_REFERENCE.with(name, "reference to group function");
    }
    return expression;
  }

  /** Whether an aggregate of this query occurs in the expression, including in its subqueries. */
  boolean containsAggregate(SqlNode expression) {
    return Expressions.isAggregate(expression)
        || (Expressions.isQuery(expression) ? inputs(expression) : Expressions.children(expression))
            .stream().anyMatch(this::containsAggregate);
  }

  private SqlNode reference(QueryScope owner, SqlNode expression) {
    owner.references.add(expression);
    return owner == this
        ? expression
        : new OuterExpression(validator.isFeed(owner.select) ? null : owner.select, expression);
  }

  boolean allowsWindow() {
    return allowsAggregate() && (clause == Clause.SELECT || clause == Clause.ORDER);
  }

  private boolean allowsAggregate() {
    return clause.allowsAggregates() && !insideAggregate && !validator.isFeed(select);
  }

  /**
   * Validates an aggregate call. It belongs to the innermost query that its arguments reference, or
   * to this query if they reference none. If that query does not allow an aggregate at this point,
   * the next one inward takes it.
   */
  SqlNode aggregate(Supplier<SqlNode> expandArguments) {
    List<QueryScope> scopes =
        Stream.iterate(this, Objects::nonNull, scope -> scope.enclosing).toList();
    int[] marks = scopes.stream().mapToInt(scope -> scope.references.size()).toArray();
    boolean nested = insideAggregate;
    insideAggregate = true;
    SqlNode call = expandArguments.get();
    insideAggregate = nested;
    int level =
        IntStream.range(0, marks.length)
            .filter(i -> !scopes.get(i).referencesSince(marks[i]).isEmpty())
            .findFirst()
            .orElse(0);
    for (; level >= 0; level--) {
      QueryScope owner = scopes.get(level);
      List<SqlNode> arguments = owner.referencesSince(marks[level]);
      if (owner.allowsAggregate() && arguments.stream().noneMatch(owner::containsAggregate)) {
        arguments.clear();
        owner.hasAggregates = true;
        return reference(owner, call);
      }
    }
    throw SqlError.INVALID_GROUP_FUNC_USE.with();
  }
}
