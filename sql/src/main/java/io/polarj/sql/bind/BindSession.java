package io.polarj.sql.bind;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.bind.describe.ReportedTypes;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.MySqlValidator;
import io.polarj.sql.bind.validate.PartitionNames;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.bind.validate.TableLookup;
import io.polarj.sql.value.type.MySqlTypeFactory;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.ParameterType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptPlanner;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWithItem;

/** State shared by the binders of one statement. Not thread-safe. */
final class BindSession {
  /** An expression in all stages of planning. */
  private static final long NODE_BYTES = 192;

  final MySqlTypeFactory types = new MySqlTypeFactory();
  final MySqlRexBuilder rex = new MySqlRexBuilder(types);
  final RelOptCluster cluster;
  final BindInputs session;
  private long nodes;
  final MySqlValidator validator;
  final ReportedTypes reported;

  final MergedColumns mergedColumns = new MergedColumns();
  final ReusedTables reusedTables = new ReusedTables(mergedColumns);

  /** The working tables of the recursive queries that are being bound. */
  final Map<SqlWithItem, RelNode> workingTables = new HashMap<>();

  /** The user variables that have been bound as unchanged, in lower case. */
  final Set<String> unchangedVariables = new HashSet<>();

  /** The user variables that the statement assigns, in lower case. Their reads are volatile. */
  final Set<String> assignedVariables = new HashSet<>();

  /** Whether a MATCH has been bound without an index. */
  boolean searchesWithoutIndex;

  private final List<PolarTable> references = new ArrayList<>();
  private final AsOfBinder times = new AsOfBinder(this);
  private boolean cacheable = true;

  BindSession(TableLookup lookup, BindInputs session, List<ParameterType> parameterTypes) {
    this.validator = new MySqlValidator(lookup, session, types, parameterTypes);
    this.session = session;
    this.reported = new ReportedTypes(validator, session);
    // RelOptCluster requires a planner, but this one is unused: planning creates its own.
    RelOptPlanner planner = new HepPlanner(HepProgram.builder().build());
    this.cluster = RelOptCluster.create(planner, rex);
  }

  RexNode parameter(int index) {
    ParameterType given = validator.parameter(index);
    if (given != null && given.malformed()) {
      RelDataType text = MySqlTypes.of(MySqlTypes.ofClass(String.class), false);
      return rex.cast(rex.makeDynamicParam(text, index), given.columnType());
    }
    return rex.makeDynamicParam(validator.parameterType(index), index);
  }

  /** Throws after KILL or the statement's deadline. */
  void step() {
    session.step();
  }

  ColumnType typeOf(SqlNode expression) {
    return MySqlTypes.columnType(validator.typeOf(expression));
  }

  /** Validates and binds an expression over no table. */
  RexNode scalar(SqlNode expression) {
    RowScope scope = new RowScope(this, null, null, null, null);
    SqlNode validated = validator.expressions(List.of(expression), null).getFirst();
    return new ExpressionBinder(this, new QueryBinder(this), scope).bind(validated);
  }

  /** The table as a name in FROM refers to it. */
  PolarTable reference(PolarTable table, SqlIdentifier name) {
    PolarTable referenced = table.referencedBy(name);
    PartitionNames.leaves(table.def(), referenced.modifiers().partitions());
    validator.extensions().table(referenced);
    referenced = referenced.at(times.bind(referenced));
    if (referenced.asOf() != null || (referenced.modifiers().lock() != null && !table.virtual())) {
      references.add(referenced);
    }
    return referenced;
  }

  /** All tables, followed by their references that have a locking clause or a past time. */
  List<PolarTable> tables() {
    return Stream.concat(validator.tables().stream(), references.stream()).toList();
  }

  UsedDefinitions definitions() {
    return new UsedDefinitions(validator.views().used(), validator.storedFunctions());
  }

  void notCacheable() {
    cacheable = false;
  }

  boolean cacheable() {
    return cacheable;
  }

  /** Counts the memory of bound nodes, whose number WITH clauses can multiply. */
  void countNodes(int count) {
    nodes += count;
    session.plansWith(nodes * NODE_BYTES);
  }
}
