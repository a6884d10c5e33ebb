package io.polarj.sql.bind.validate;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.context.Store;
import io.polarj.sql.error.PartitionError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.lex.StatementSize;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ast.LockClause;
import io.polarj.sql.parse.ast.ProgramTables;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableModifiers;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.parse.ast.TableReference;
import io.polarj.sql.parse.ast.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * Replaces the names of views with their queries, and tracks the view that is being rewritten or
 * validated. That view decides which privileges apply. Used for one statement.
 */
public final class ViewExpansion {
  /** Inside a view, these errors would reveal its definition. */
  private static final Set<Integer> HIDDEN_ERRORS =
      Stream.of(
              SqlError.BAD_FIELD,
              SqlError.NO_SUCH_TABLE,
              SqlError.BAD_DB,
              SqlError.SP_DOES_NOT_EXIST,
              SqlError.TABLEACCESS_DENIED,
              SqlError.COLUMNACCESS_DENIED,
              SqlError.PROCACCESS_DENIED,
              SqlError.VIEW_INVALID)
          .map(SqlError::code)
          .collect(Collectors.toUnmodifiableSet());

  private final TableLookup lookup;
  private final BindInputs session;
  private long expandedBytes;
  private final List<ViewAlias> open = new ArrayList<>(0);
  private final List<ViewDefinition> used = new ArrayList<>(0);
  private final Map<ViewDefinition, Integer> references = new HashMap<>(0);

  /** The queries of the views that contain too many {@link #copies} to be expanded again. */
  private final Map<ViewAlias.Use, SqlNode> large = new HashMap<>(0);

  private int copies;
  private final IdentityHashMap<TableReference, List<Privilege>> changed = new IdentityHashMap<>(2);

  ViewExpansion(TableLookup lookup, BindInputs session) {
    this.lookup = lookup;
    this.session = session;
  }

  public static SqlNode parse(ViewDefinition view) {
    return ((Statement.Query) MySqlParser.parse(view.query())).node();
  }

  /** The view with this name, or null. */
  public ViewDefinition find(SqlIdentifier table) {
    TableName name = TableNames.of(table);
    String schema = name.schema() == null ? session.currentSchema() : name.schema();
    ViewDefinition view = schema == null ? null : lookup.view(schema, name.name());
    return view == null || table(schema, name.name()) != null ? null : view;
  }

  /** A temporary table can hide a view, but cannot replace a table that the view reads. */
  TableDef table(String schema, String name) {
    return open.isEmpty() ? lookup.resolve(session, schema, name) : lookup.table(schema, name);
  }

  /** The views that the statement uses, directly or through other views. */
  public List<ViewDefinition> used() {
    return used;
  }

  /** How often the statement uses the view. */
  public int references(ViewDefinition view) {
    return references.getOrDefault(view, 0);
  }

  /** The innermost open view, or null. */
  ViewDefinition current() {
    return open.isEmpty() ? null : open.getLast().view();
  }

  /** The definer of the innermost open DEFINER view, or null if the caller's identity applies. */
  AccountName definer() {
    return open.isEmpty() ? null : open.getLast().definer();
  }

  /** The expression of AS OF that applies to the innermost open view, or null. */
  SqlNode asOf() {
    return open.isEmpty() ? null : open.getLast().modifiers().asOf();
  }

  Privileges privileges() {
    return open.isEmpty() ? lookup.privileges(session) : open.getLast().owner();
  }

  /** Declares that the tables of a DML statement's FROM need one of these instead of SELECT. */
  void changes(SqlNode from, List<Privilege> alternatives) {
    switch (from) {
      case TableReference table -> changed.put(table, alternatives);
      case SqlJoin join -> {
        changes(join.getLeft(), alternatives);
        changes(join.getRight(), alternatives);
      }
      case SqlCall call when call.getKind() == SqlKind.AS -> changes(call.operand(0), alternatives);
      case null, default -> {} // a derived table is only read
    }
  }

  /**
   * Requires one of the privileges on some part of a table or view. As in MySQL, this precedes the
   * errors about columns and missing tables.
   */
  public void require(SqlIdentifier name, List<Privilege> alternatives) {
    if (!privileges().unrestricted()) {
      privileges().requireOnPart(alternatives, resource(name));
    }
  }

  private Resource resource(SqlIdentifier written) {
    TableName name = TableNames.of(written).qualified(session.currentSchema());
    TableDef table = table(name.schema(), name.name());
    return table == null ? Resource.table(name.schema(), name.name()) : Store.resourceOf(table);
  }

  /** The derived table for a view, or a copy of the name of a table. */
  SqlNode expand(TableReference name, SqlShuttle rewriter) {
    ViewDefinition view = find(name);
    List<Privilege> needed = changed.getOrDefault(name, List.of(Privilege.SELECT));
    require(name, needed);
    TableModifiers written = session.modifiers(name);
    TableModifiers modifiers = written.asOf() == null ? written.withAsOf(asOf()) : written;
    if (open.isEmpty()
        && modifiers.lock() != null
        && modifiers.lock().lock() == LockMode.EXCLUSIVE) {
      requireLockable(resource(name));
    }
    if (view == null) {
      requireReadableAt(name, modifiers.asOf());
      TableReference copy = SqlNode.clone(name);
      copy.modifiers(modifiers);
      return copy;
    }
    if (open.stream().anyMatch(alias -> alias.view().equals(view))) {
      throw SqlError.VIEW_RECURSIVE.with(view.schema(), view.name());
    }
    if (!modifiers.partitions().isEmpty()) {
      throw PartitionError.PARTITION_CLAUSE_ON_NONPARTITIONED.with();
    }
    modifiers.indexHints().stream()
        .flatMap(hint -> hint.indexes().stream())
        .findFirst()
        .ifPresent(index -> {
          throw SqlError.KEY_DOES_NOT_EXIST.with(index, view.name());
        });
    used.add(view);
    references.merge(view, 1, Integer::sum);
    expandedBytes += StatementSize.of(view.query(), LexerOptions.DEFAULT).planningBytes();
    session.plansWith(expandedBytes);
    if (used.size() > StatementLimits.MAX_QUERY_BLOCKS) {
      throw SqlError.STATEMENT_TOO_LARGE.with(StatementLimits.MAX_QUERY_BLOCKS, "query blocks");
    }
    boolean asInvoker = view.security() == ViewDefinition.Security.INVOKER;
    ViewAlias alias =
        new ViewAlias(
            view.name(),
            view,
            privileges(),
            asInvoker ? privileges() : definerPrivileges(view),
            asInvoker ? definer() : view.definer(),
            modifiers);
    List<SqlNode> operands = new ArrayList<>(List.of(query(name, alias, needed, rewriter), alias));
    view.columns().forEach(column -> operands.add(new SqlIdentifier(column, SqlParserPos.ZERO)));
    return SqlStdOperatorTable.AS.createCall(SqlParserPos.ZERO, operands);
  }

  private SqlNode query(
      TableReference name, ViewAlias alias, List<Privilege> needed, SqlShuttle rewriter) {
    ViewDefinition view = alias.view();
    boolean repeatable = !changed.containsKey(name);
    int before = copies;
    copies += references(view) > 1 ? 1 : 0;
    SqlNode earlier = repeatable && !large.isEmpty() ? large.get(alias.use()) : null;
    if (earlier != null) {
      return new RepeatedView(earlier, view.columns().size());
    }
    SqlNode query = newQuery(name, alias, needed, rewriter);
    if (repeatable && copies - before > StatementLimits.MAX_COPIES) {
      large.put(alias.use(), query);
      copies = before;
    }
    return query;
  }

  private SqlNode newQuery(
      TableReference name, ViewAlias alias, List<Privilege> needed, SqlShuttle rewriter) {
    ViewDefinition view = alias.view();
    TableModifiers modifiers = alias.modifiers();
    SqlNode query = parse(view);
    ProgramTables.inherit(modifiers, query);
    if (modifiers.hinted()) {
      Trees.tables(query)
          .forEach(table -> table.modifiers(table.modifiers().withHints(modifiers.hints())));
    }
    if (modifiers.lock() != null) {
      new LockClause(modifiers.lock(), List.of()).applyTo(query);
    }
    SqlNode body =
        query instanceof SqlOrderBy ordered && ordered.fetch == null ? ordered.query : query;
    if (changed.containsKey(name) && returnsRowsOfOneTable(view, body)) {
      // A multi-table DELETE needs SELECT on the names that it lists, but not beneath a view.
      changes(
          ((SqlSelect) body).getFrom(),
          needed.equals(List.of(Privilege.SELECT))
              ? List.of(Privilege.SELECT, Privilege.DELETE)
              : needed);
    }
    SqlNode[] rewritten = new SqlNode[1];
    inside(alias, () -> rewritten[0] = query.accept(rewriter));
    return rewritten[0];
  }

  /** Checks the accounts that chose the time at which a table is read. {@code time} may be null. */
  private void requireReadableAt(TableReference written, SqlNode time) {
    List<Privileges> choosers = new ArrayList<>(lookup.timeChoosers(session, time != null));
    if (time != null && written.modifiers().asOf() == null) {
      open.stream()
          .filter(view -> view.modifiers().asOf() == time)
          .findFirst()
          .ifPresent(withClause -> choosers.add(withClause.caller()));
    }
    if (choosers.isEmpty()) {
      return;
    }
    TableName name = TableNames.of(written).qualified(session.currentSchema());
    TableDef table = table(name.schema(), name.name());
    if (table != null && !lookup.virtual(name.schema())) {
      PastReads.requireReadable(table, choosers, privileges());
    }
  }

  private static boolean returnsRowsOfOneTable(ViewDefinition view, SqlNode query) {
    return view.algorithm() != ViewDefinition.Algorithm.TEMPTABLE
        && query instanceof SqlSelect select
        && select.getFrom() != null
        && SqlUtil.stripAs(select.getFrom()) instanceof TableReference
        && !select.isDistinct()
        && select.getGroup() == null
        && select.getHaving() == null
        && select.getFetch() == null
        && !Expressions.hasAggregate(select.getSelectList())
        && !Expressions.hasWindow(select.getSelectList());
  }

  /** Only an account that could repair the view learns the name of its missing definer. */
  private Privileges definerPrivileges(ViewDefinition view) {
    try {
      return lookup.privilegesOf(view.definer(), session);
    } catch (SqlException e) {
      Privileges caller = session.privileges();
      if (e.error() != SqlError.NO_SUCH_DEFINER
          || caller.allowsGlobal(Privilege.SUPER, Privilege.SET_ANY_DEFINER)) {
        throw e;
      }
      throw new SqlException(
          SqlError.ACCESS_DENIED,
          "Access denied for user "
              + caller.account().quoted()
              + ": the definer of a view does not exist");
    }
  }

  /** FOR UPDATE needs a privilege that could block other writers anyway. */
  private void requireLockable(Resource resource) {
    if (Stream.of(Privilege.UPDATE, Privilege.DELETE, Privilege.LOCK_TABLES)
        .noneMatch(privilege -> privileges().allowsOnPart(privilege, resource))) {
      throw SqlError.TABLEACCESS_DENIED.with(
          "SELECT with locking clause", privileges().account().quoted(), resource.name());
    }
  }

  /** A read of the column at the current point of validation. */
  ColumnRead columnRead(FromColumns.Column column) {
    return new ColumnRead(column, privileges(), open.isEmpty() ? null : open.getFirst().view());
  }

  void inside(ViewAlias alias, Runnable work) {
    open.add(alias);
    try {
      work.run();
    } catch (SqlException e) {
      throw HIDDEN_ERRORS.contains(e.code())
          ? SqlError.VIEW_INVALID.with(alias.view().schema(), alias.view().name())
          : e;
    } finally {
      open.removeLast();
    }
  }

  /** A plan reveals the definitions of the views and the sizes of their tables. */
  public void requireExplainable(List<PolarTable> tables) {
    if (used.isEmpty()) {
      return;
    }
    Privileges caller = privileges();
    if (!used.stream().allMatch(view -> caller.allows(Privilege.SHOW_VIEW, view.resource()))
        || !tables.stream()
            .allMatch(
                table -> caller.allowsOnPart(Privilege.SELECT, Store.resourceOf(table.def())))) {
      throw SqlError.VIEW_NO_EXPLAIN.with();
    }
  }
}
