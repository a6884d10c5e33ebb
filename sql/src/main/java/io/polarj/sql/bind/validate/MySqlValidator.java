package io.polarj.sql.bind.validate;

import io.polarj.engine.schema.Coercibility;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.FromColumns.Column;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.ast.LateralAlias;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.value.type.Collations;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlTypeFactory;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ParameterContext;
import io.polarj.sql.value.type.ParameterType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.runtime.CalciteContextException;
import org.apache.calcite.runtime.Resources;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.validate.SelectNamespace;
import org.apache.calcite.sql.validate.SetopNamespace;
import org.apache.calcite.sql.validate.SqlConformanceEnum;
import org.apache.calcite.sql.validate.SqlValidatorException;
import org.apache.calcite.sql.validate.SqlValidatorImpl;
import org.apache.calcite.sql.validate.SqlValidatorNamespace;
import org.apache.calcite.sql.validate.SqlValidatorScope;

/**
 * Calcite's validator with MySQL's rules. Calcite maintains the scopes and namespaces of queries,
 * joins, derived tables, WITH and set operations, and resolves tables in them. {@link
 * SelectValidation} validates the clauses. DML is validated as the SELECT that produces its rows.
 * Serves one statement.
 */
public final class MySqlValidator extends SqlValidatorImpl {
  private static final Config CONFIG =
      Config.DEFAULT
          .withIdentifierExpansion(true)
          .withEmbeddedQuery(true)
          .withCallRewrite(false)
          .withTypeCoercionEnabled(false)
          .withConformance(SqlConformanceEnum.LENIENT);
  private final IdentityHashMap<SqlCall, DefaultSource> defaultSources = new IdentityHashMap<>();
  private final CatalogReader catalog;
  private final BindInputs session;
  private final List<ParameterType> parameterTypes;
  private final ParameterInference parameters;
  private final QueryExtensions extensions = new QueryExtensions();
  private final ExpressionTypes types;
  private final IdentityHashMap<SqlNode, FromColumns> columns = new IdentityHashMap<>();
  private final IdentityHashMap<SqlNode, Boolean> feeds = new IdentityHashMap<>();
  private final IdentityHashMap<SqlNode, SelectValidation> selects = new IdentityHashMap<>();
  private final Set<SqlNode> mergeCandidates = Collections.newSetFromMap(new IdentityHashMap<>(0));
  private SelectValidation current;
  private boolean definesView;

  /** Collects unknown columns during {@link #freeNames}, and is otherwise null. */
  private Set<SqlParserPos> freeNames;

  private List<SqlNode> commonTables = List.of();

  /** {@code parameterTypes}: as many as are known. */
  public MySqlValidator(
      TableLookup tables,
      BindInputs session,
      MySqlTypeFactory types,
      List<ParameterType> parameterTypes) {
    this(new CatalogReader(tables, session, types), session, types, parameterTypes);
  }

  private MySqlValidator(
      CatalogReader catalog,
      BindInputs session,
      MySqlTypeFactory types,
      List<ParameterType> parameterTypes) {
    super(FunctionTable.INSTANCE, catalog, types, CONFIG);
    this.catalog = catalog;
    this.session = session;
    this.parameterTypes = parameterTypes;
    this.parameters =
        new ParameterInference(this::typeOf, parameterTypes.stream().anyMatch(Objects::isNull));
    this.types = new ExpressionTypes(this, session);
  }

  // Entry points

  /** A validated copy of a query. */
  public SqlNode query(SqlNode query) {
    return validate(Rewriter.requireQuery(query.accept(rewriter())));
  }

  /**
   * Returns the validated source of an UPDATE or DELETE: a SELECT without aggregates, stars or
   * aliases. {@code order} and {@code limit} may be null. Each table of {@code from} requires one
   * of {@code privileges}.
   */
  public SqlSelect feed(
      List<Privilege> privileges,
      List<SqlNode> expressions,
      SqlNode from,
      SqlNode where,
      SqlNodeList order,
      SqlNode limit) {
    views().changes(from, privileges);
    return feed(expressions, from, where, order, limit, false);
  }

  /** Validates expressions over a FROM clause, whose first table's columns need no qualifier. */
  public List<SqlNode> expressions(List<SqlNode> expressions, SqlNode from) {
    views().changes(from, List.of(Privilege.INSERT));
    SqlSelect select = feed(expressions, from, null, null, null, from != null);
    return select.getSelectList().stream()
        .map(item -> ((SqlCall) item).<SqlNode>operand(0))
        .toList();
  }

  /** The positions of the column names that neither a subquery nor {@code from} defines. */
  public Set<SqlParserPos> freeNames(SqlNode subQuery, SqlNode from) {
    freeNames = new HashSet<>();
    try {
      expressions(List.of(subQuery), from);
      return freeNames;
    } finally {
      freeNames = null;
    }
  }

  SqlNode unresolved(SqlIdentifier name, Clause clause) {
    if (freeNames == null) {
      throw SqlError.BAD_FIELD.with(ColumnName.of(name), clause);
    }
    freeNames.add(name.getParserPosition());
    return new OuterExpression(null, name);
  }

  private SqlSelect feed(
      List<SqlNode> expressions,
      SqlNode from,
      SqlNode where,
      SqlNodeList order,
      SqlNode limit,
      boolean preferFirst) {
    SqlParserPos pos = SqlParserPos.ZERO;
    List<SqlNode> items = new ArrayList<>(expressions.size());
    for (SqlNode expression : expressions) {
      items.add(SqlStdOperatorTable.AS.createCall(pos, expression, new SqlIdentifier("$", pos)));
    }
    SqlSelect written = Rewriter.select(pos, new SqlNodeList(items, pos), from);
    written.setWhere(where);
    written.setOrderBy(order == null || order.isEmpty() ? null : order);
    written.setFetch(limit);
    SqlNode query =
        (commonTables.isEmpty()
                ? written
                : new SqlWith(pos, new SqlNodeList(commonTables, pos), written))
            .accept(rewriter());
    SqlSelect select = (SqlSelect) (query instanceof SqlWith with ? with.body : query);
    feeds.put(select, preferFirst);
    validate(query);
    return select;
  }

  private Rewriter rewriter() {
    return new Rewriter(views()::expand, this::step);
  }

  /** Throws after KILL or the statement's deadline. */
  void step() {
    session.step();
  }

  /** Makes the WITH clause of UPDATE or DELETE visible to its feed. */
  public void declare(List<SqlNode> withItems) {
    commonTables = withItems;
  }

  boolean isFeed(SqlSelect select) {
    return feeds.containsKey(select);
  }

  /** Whether the query is a view or derived table that MySQL merges if its clauses allow that. */
  boolean isMergeCandidate(SqlSelect select) {
    return !definesView && mergeCandidates.contains(select);
  }

  boolean prefersFirst(SqlSelect select) {
    return feeds.getOrDefault(select, false);
  }

  /**
   * Validates the query of a view. As in MySQL, ONLY_FULL_GROUP_BY applies only when the view is
   * used.
   */
  public SqlNode viewQuery(SqlNode query) {
    definesView = true;
    return query(query);
  }

  public List<Routine> storedFunctions() {
    return catalog.storedFunctions();
  }

  public ViewExpansion views() {
    return catalog.views;
  }

  /** Gives a literal in a view the collation under which the view was created. */
  void typeInView(SqlCharStringLiteral literal) {
    if (views().current() == null) {
      return;
    }
    Collation collation = Collations.byName(views().current().collation());
    if (collation != Collation.BINARY) {
      setValidatedNodeType(
          literal,
          MySqlTypes.of(
              MySqlTypes.columnType(typeOf(literal))
                  .withCollation(collation)
                  .withCoercibility(Coercibility.COERCIBLE),
              false));
    }
  }

  boolean onlyFullGroupBy() {
    return !definesView && session.sqlMode(SqlMode.ONLY_FULL_GROUP_BY);
  }

  // Results of validation

  /** The tables that were found, in the order of their first use. */
  public List<PolarTable> tables() {
    return catalog.tables();
  }

  public PolarTable table(TableName name) {
    return catalog.getTable(
        name.schema() == null ? List.of(name.name()) : List.of(name.schema(), name.name()));
  }

  /** The table that a name in FROM refers to, or null for a common table expression. */
  public PolarTable table(SqlIdentifier name) {
    return (PolarTable) getNamespace(name).getTable();
  }

  /**
   * Whether a validated SELECT has GROUP BY or computes an aggregate, even one written in a
   * subquery.
   */
  public boolean grouped(SqlSelect select) {
    return selects.get(select).grouped();
  }

  /** The common table expression that a name in FROM refers to. */
  public SqlWithItem commonTable(SqlIdentifier name) {
    return (SqlWithItem) getNamespace(name).resolve().getNode();
  }

  /** The type of a validated expression. For a query, this is the type of its first column. */
  public RelDataType typeOf(SqlNode expression) {
    step();
    if (Expressions.isQuery(expression)) {
      RelDataType row = getNamespace(expression).getRowType();
      return typeFactory.createTypeWithNullability(row.getFieldList().get(0).getType(), true);
    }
    RelDataType known = getValidatedNodeTypeIfKnown(expression);
    if (known == null) {
      known =
          switch (expression) {
            case SqlLiteral literal ->
                types.constant(MySqlTypes.ofConstant(Expressions.constant(literal), typeFactory));
            case SqlDynamicParam parameter -> parameterType(parameter.getIndex());
            case OuterExpression outer -> typeOf(outer.expression());
            case SqlCall call -> {
              parameters.visit(call);
              yield types.of(call);
            }
            default -> untyped();
          };
      setValidatedNodeType(expression, known);
    }
    return known;
  }

  public ParameterInference parameters() {
    return parameters;
  }

  public QueryExtensions extensions() {
    return extensions;
  }

  /** Null while the parameter has no value. */
  public ParameterType parameter(int index) {
    return index < parameterTypes.size() ? parameterTypes.get(index) : null;
  }

  /** Gives VALUES(column) or DEFAULT(column) the type of that column of the statement's target. */
  void typeAsTargetColumn(SqlCall call, FromColumns from) {
    String name = ((SqlIdentifier) call.operand(0)).names.getLast();
    for (Column column : from.candidates(new ColumnName(null, null, name))) {
      if (column.item().view() != null) {
        setValidatedNodeType(
            call, typeFactory.createTypeWithNullability(typeOf(fullName(column)), true));
        return;
      }
    }
    tables().stream()
        .map(PolarTable::def)
        .filter(table -> table.column(name) >= 0)
        .findFirst()
        .ifPresent(table ->
            setValidatedNodeType(
                call, MySqlTypes.of(table.columns().get(table.column(name)).type(), true)));
  }

  /** Resolves DEFAULT(column) if it names a column of exactly one table in FROM. */
  boolean resolveDefault(SqlCall call, FromColumns from) {
    List<Column> found = from.candidates(ColumnName.of(call.operand(0)));
    if (found.size() != 1 || found.getFirst().item().table() == null) {
      return false;
    }
    Column column = found.getFirst();
    TableDef table = column.item().table().def();
    views().columnRead(column).require();
    defaultSources.put(call, new DefaultSource(table, column.ordinal()));
    setValidatedNodeType(call, MySqlTypes.of(table.columns().get(column.ordinal()).type(), true));
    return true;
  }

  /** The column whose default DEFAULT(column) returns. */
  public record DefaultSource(TableDef table, int column) {}

  /** Null if the call names no column of a table in FROM. */
  public DefaultSource defaultSource(SqlCall call) {
    return defaultSources.get(call);
  }

  public RelDataType parameterType(int index) {
    ParameterType type = parameter(index);
    if (type == null) {
      ParameterContext context = parameters.contextOf(index);
      return context == ParameterContext.ANY
          ? untyped()
          : MySqlTypes.of(context.type().columnType(), true);
    }
    return type.isNull()
        ? untyped()
        : types.constant(MySqlTypes.of(type.columnType(), type.nullable()));
  }

  /** The placeholder type of DEFAULT, VALUES(column) and a parameter whose value is unknown. */
  RelDataType untyped() {
    return typeFactory.createTypeWithNullability(typeFactory.createSqlType(SqlTypeName.ANY), true);
  }

  @Override
  public RelDataType deriveType(SqlValidatorScope scope, SqlNode expression) {
    return typeOf(expression);
  }

  /** The types of a set operation's columns. */
  public RelDataType rowType(SqlNode query) {
    return getNamespace(query).getRowType();
  }

  SqlCall resolved(SqlCall function) {
    return catalog.callsStoredFunction(function)
        ? catalog.storedFunction(function)
        : FunctionTable.INSTANCE.resolved(function);
  }

  /** The full name of a column that the statement reads, which needs the SELECT privilege. */
  SqlIdentifier identifier(Column column) {
    current.reads(views().columnRead(column));
    return fullName(column);
  }

  /** Like {@link #identifier}, for a column of {@code *}, which must be readable even if unused. */
  SqlIdentifier starColumn(Column column) {
    Privileges privileges = catalog.privileges();
    if (!privileges.unrestricted() && column.item().resource() != null) {
      privileges.requireImplied(
          Privilege.SELECT, column.item().resource().withColumn(column.name()), column.ordinal());
    }
    return identifier(column);
  }

  /** The column's full name, with its type recorded. */
  SqlIdentifier fullName(Column column) {
    SqlIdentifier id = column.identifier(SqlParserPos.ZERO);
    setValidatedNodeType(
        id, column.item().rowType().getFieldList().get(column.ordinal()).getType());
    return id;
  }

  // Overrides of Calcite's validator

  /** {@link Rewriter} has already processed the tree. */
  @Override
  protected SqlNode performUnconditionalRewrites(SqlNode node, boolean underFrom) {
    return node;
  }

  /** Determines a query's scopes. {@link GroupCheck} enforces the grouping rules. */
  @Override
  public boolean isAggregate(SqlSelect select) {
    return true;
  }

  @Override
  protected void validateSelect(SqlSelect select, RelDataType targetRowType) {
    SelectValidation enclosing = current;
    current = new SelectValidation(this, select, enclosing);
    selects.put(select, current);
    try {
      RelDataType type = current.run();
      current = enclosing;
      getNamespace(select)
          .unwrap(SelectNamespace.class)
          .setType(select instanceof RepeatedView ? rowType(RepeatedView.original(select)) : type);
    } finally {
      current = enclosing;
    }
  }

  void validateFrom(SqlNode item, SqlValidatorScope scope) {
    validateFrom(item, unknownType, scope);
  }

  @Override
  protected void validateFrom(SqlNode item, RelDataType targetRowType, SqlValidatorScope scope) {
    step();
    ViewAlias alias = ViewAlias.of(item);
    if (item.getKind() == SqlKind.AS
        && !(((SqlCall) item).operand(1) instanceof LateralAlias)
        && !current.passesAllColumns()
        && ((SqlCall) item).operand(0) instanceof SqlSelect select
        && (alias == null || alias.view().algorithm() != ViewDefinition.Algorithm.TEMPTABLE)) {
      mergeCandidates.add(select);
    }
    Runnable validation = () -> super.validateFrom(item, targetRowType, scope);
    if (item.getKind() == SqlKind.AS && ((SqlCall) item).operand(1) instanceof LateralAlias) {
      current.lateral(validation);
    } else if (alias != null) {
      SelectValidation enclosing = current;
      current = null; // A view cannot see the columns of the query that uses it.
      views().inside(alias, validation);
      current = enclosing;
    } else {
      validation.run();
    }
  }

  @Override
  protected void validateJoin(SqlJoin join, SqlValidatorScope scope) {
    SqlValidatorScope joinScope = getJoinScope(join);
    validateFrom(join.getLeft(), unknownType, joinScope);
    FromColumns left = columns(join.getLeft());
    current.after(
        join.getJoinType() == JoinType.RIGHT ? FromColumns.NONE : left,
        () -> validateFrom(join.getRight(), unknownType, joinScope));
    FromColumns right = columns(join.getRight());
    JoinType type = join.getJoinType();
    List<String> common = commonNames(join, left, right);
    boolean rightFirst = type == JoinType.RIGHT && join.getConditionType() != JoinConditionType.ON;
    FromColumns both =
        rightFirst ? FromColumns.join(right, left, common) : FromColumns.join(left, right, common);
    SqlParserPos pos = join.getParserPosition();
    SqlNode condition =
        join.getConditionType() == JoinConditionType.ON
            ? current.joinCondition(join.getCondition(), joinScope, both)
            : null;
    for (String name : common) {
      SqlNode equal =
          SqlStdOperatorTable.EQUALS.createCall(
              pos, identifier(left.joined(name)), identifier(right.joined(name)));
      condition =
          condition == null ? equal : SqlStdOperatorTable.AND.createCall(pos, condition, equal);
    }
    join.setOperand(1, SqlLiteral.createBoolean(false, pos));
    join.setOperand(
        4, (condition == null ? JoinConditionType.NONE : JoinConditionType.ON).symbol(pos));
    join.setOperand(5, condition);
    columns.put(
        join,
        type == JoinType.RIGHT
            ? both.on(condition, right, left, true)
            : both.on(condition, left, right, type == JoinType.LEFT));
  }

  private static List<String> commonNames(SqlJoin join, FromColumns left, FromColumns right) {
    if (join.isNatural()) {
      return FromColumns.common(left, right);
    }
    return join.getConditionType() == JoinConditionType.USING
        ? TableNames.simple(((SqlNodeList) join.getCondition()).getList())
        : List.of();
  }

  /** The columns of a validated item of FROM. */
  FromColumns columns(SqlNode item) {
    return columns.computeIfAbsent(item, this::namedColumns);
  }

  private FromColumns namedColumns(SqlNode item) {
    SqlCall named = (SqlCall) item;
    SqlValidatorNamespace namespace = getNamespace(item);
    PolarTable table = (PolarTable) namespace.getTable();
    String alias = ((SqlIdentifier) named.operand(1)).getSimple();
    RelDataType declared = table == null ? declaredType(named) : null;
    RelDataType rowType = declared == null ? namespace.getRowType() : declared;
    if (table == null) {
      requireDistinctNames(rowType);
    }
    ViewDefinition view = named.operand(1) instanceof ViewAlias expanded ? expanded.view() : null;
    String schema = table != null ? table.def().schema() : view != null ? view.schema() : "";
    return FromColumns.of(
        new FromColumns.Item(
            schema,
            alias,
            rowType,
            table,
            table == null && declared == null ? definition(named.operand(0)) : null,
            view));
  }

  /**
   * The columns of JSON_TABLE or of a recursive table, which differ from those of its query; else
   * null.
   */
  public RelDataType declaredType(SqlCall item) {
    RelDataTypeFactory.Builder type = typeFactory.builder();
    if (item.operand(1) instanceof LateralAlias alias && alias.jsonTable() != null) {
      alias
          .jsonTable()
          .flattened()
          .forEach(column -> type.add(column.name(), MySqlTypes.of(column.type(), true)));
      return type.build();
    }
    if (!(item.operand(0) instanceof SqlIdentifier name)) {
      return null;
    }
    SqlWithItem common = commonTable(name);
    if (!((common.query instanceof RecursiveQuery query ? query.seed() : common)
        instanceof RecursiveQuery.Seed seed)) {
      return null;
    }
    for (RelDataTypeField field : rowType(seed).getFieldList()) {
      ColumnType seeded = MySqlTypes.columnType(field.getType());
      type.add(
          field.getName(),
          MySqlTypes.isString(seeded) && seed.leavesLengthOpen(field.getIndex())
              ? MySqlTypes.of(MySqlTypes.string(Integer.MAX_VALUE, seeded.collation()), true)
              : typeFactory.createTypeWithNullability(
                  MySqlTypes.ofSetOperation(List.of(field.getType(), field.getType())), true));
    }
    return type.build();
  }

  /** The SELECT of a derived table or common table expression; null for a set operation. */
  private SelectValidation definition(SqlNode source) {
    return switch (source) {
      case SqlIdentifier name -> definition(commonTable(name).query);
      case SqlWith with -> definition(with.body);
      case RepeatedView view -> definition(RepeatedView.original(view));
      default -> selects.get(source);
    };
  }

  private static void requireDistinctNames(RelDataType rowType) {
    Set<String> seen = new HashSet<>();
    for (RelDataTypeField field : rowType.getFieldList()) {
      if (!seen.add(field.getName().toLowerCase(Locale.ROOT))) {
        throw SqlError.DUP_FIELDNAME.with(field.getName());
      }
    }
  }

  @Override
  public void validateWithItem(SqlWithItem item) {
    RelDataType rowType = getNamespace(item.query).getRowType();
    if (item.query instanceof RecursiveQuery query
        && rowType(query.seed().query).getFieldCount() != rowType.getFieldCount()) {
      throw SqlError.WRONG_NUMBER_OF_COLUMNS_IN_SELECT.with();
    }
    if (item.columnList != null && item.columnList.size() != rowType.getFieldCount()) {
      throw differentColumnCounts();
    }
  }

  private static RuntimeException differentColumnCounts() {
    return SqlError.VIEW_WRONG_LIST.with();
  }

  @Override
  protected SetopNamespace createSetopNamespace(SqlCall call, SqlNode enclosingNode) {
    return new SetOperationNamespace(call, enclosingNode);
  }

  /** A namespace whose columns have MySQL types. */
  private final class SetOperationNamespace extends SetopNamespace {
    private final SqlCall operation;

    SetOperationNamespace(SqlCall operation, SqlNode enclosingNode) {
      super(MySqlValidator.this, operation, enclosingNode);
      this.operation = operation;
    }

    @Override
    public RelDataType validateImpl(RelDataType targetRowType) {
      SqlValidatorScope scope = scopes.get(operation);
      for (SqlNode operand : operation.getOperandList()) {
        validateQuery(operand, scope, targetRowType);
      }
      RelDataType left = getNamespace(operation.operand(0)).getRowType();
      RelDataType right = getNamespace(operation.operand(1)).getRowType();
      if (left.getFieldCount() != right.getFieldCount()) {
        throw SqlError.WRONG_NUMBER_OF_COLUMNS_IN_SELECT.with();
      }
      RelDataTypeFactory.Builder type = typeFactory.builder();
      for (int i = 0; i < left.getFieldCount(); i++) {
        RelDataTypeField field = left.getFieldList().get(i);
        RelDataType other = right.getFieldList().get(i).getType();
        // Rows are compared, so the collations must not tie.
        Derivation.forComparison(
            List.of(MySqlTypes.columnType(field.getType()), MySqlTypes.columnType(other)), "UNION");
        type.add(field.getName(), MySqlTypes.ofSetOperation(List.of(field.getType(), other)));
      }
      return type.build();
    }
  }

  @Override
  public CalciteContextException newValidationError(
      SqlNode node, Resources.ExInst<SqlValidatorException> error) {
    String message = error.ex().getMessage();
    if (node instanceof SqlIdentifier table && message.startsWith("Object '")) {
      catalog.getTable(table.names);
    }
    if (message.startsWith("List of column aliases must have same degree")) {
      throw differentColumnCounts();
    }
    if (message.startsWith("Duplicate name")) {
      throw SqlError.DUP_FIELDNAME.with(node);
    }
    throw SqlError.PARSE.with(message);
  }
}
