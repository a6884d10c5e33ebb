package io.polarj.sql.plan.batch;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.batch.BatchScan;
import io.polarj.sql.batch.join.JoinKey;
import io.polarj.sql.batch.kernel.Arithmetic;
import io.polarj.sql.batch.kernel.Branches;
import io.polarj.sql.batch.kernel.Case;
import io.polarj.sql.batch.kernel.Compare;
import io.polarj.sql.batch.kernel.Conjunction;
import io.polarj.sql.batch.kernel.Distance;
import io.polarj.sql.batch.kernel.FieldKernels;
import io.polarj.sql.batch.kernel.Kernel;
import io.polarj.sql.batch.kernel.Like;
import io.polarj.sql.batch.kernel.RowKernel;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.expr.compile.RexCompiler;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.expr.function.StatementConstant;
import io.polarj.sql.expr.vector.DistanceCall;
import io.polarj.sql.plan.analysis.QuietConditions;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.join.EqualityKey;
import io.polarj.sql.value.type.Derivation;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Compiles row expressions to kernels. Arithmetic, comparisons of numbers and dates, logic and the
 * distances of vectors have their own. Every other expression is a {@link RowKernel}, and so is the
 * alternative for a batch that these cannot evaluate. Single-use.
 */
@NullMarked
final class KernelCompiler {

  private final Compilation compilation;

  /** Variables have one value, because a statement that assigns them stays on rows. */
  private final RexCompiler rows = new RexCompiler(this::subQuery).forConditions();

  KernelCompiler(Compilation compilation) {
    this.compilation = compilation;
  }

  /** Once the session's thread has computed the value of a subquery, workers can share it. */
  private Expr subQuery(RexSubQuery query, List<Expr> operands) {
    Expr value = compilation.subQueries().compile(query, operands);
    return hasOneValue(query) ? StatementConstant.shared(query, value) : value;
  }

  private static boolean hasOneValue(RexSubQuery query) {
    return query.getOperands().isEmpty() && References.freeVariables(query.rel).isEmpty();
  }

  /** Such a subquery keeps state, so it must be compiled and evaluated only once. */
  private static boolean runsSubQueryPerRow(RexNode node) {
    return !Subtree.subQueries(List.of(node))
        .allMatch(query -> query.isA(SqlKind.SCALAR_QUERY) && hasOneValue(query));
  }

  /** A kernel whose values are those of a field with the expression's type. */
  Kernel field(RexNode node) {
    if (node instanceof RexInputRef reference) {
      return FieldKernels.stored(reference.getIndex());
    }
    if (runsSubQueryPerRow(node)) {
      return withSubQueries((RexCall) node);
    }
    ColumnType type = type(node);
    Kernel byRows = byRows(node, rows.compile(node));
    Kernel own =
        type.kind() == TypeKind.FLOAT || type.kind() == TypeKind.TIMESTAMP ? null : own(node);
    if (own == null
        || (MySqlTypes.isUnsigned64(type) && !Arithmetic.supports(node.getKind(), type))) {
      return byRows;
    }
    return (type.kind() == TypeKind.DECIMAL ? Arithmetic.padded(own, type.scale()) : own)
        .orElse(byRows);
  }

  private Kernel withSubQueries(RexCall call) {
    if (!call.isA(Set.of(SqlKind.AND, SqlKind.OR, SqlKind.NOT))) {
      return byRows(call, rows.compile(call));
    }
    List<Kernel> operands = call.getOperands().stream().map(this::field).toList();
    return switch (call.getKind()) {
      case AND -> Branches.and(operands);
      case OR -> Branches.or(operands);
      default -> Branches.not(operands.getFirst());
    };
  }

  /** Conditions that cannot warn go before costlier ones, as long as they pass none that can. */
  Conjunction conjunction(List<RexNode> conditions) {
    List<RexNode> quiet = quietPrefix(conditions);
    return new Conjunction(
        Stream.concat(
                quiet.stream().sorted(Comparator.comparing(QuietConditions::readsText)),
                conditions.stream().skip(quiet.size()))
            .map(this::field)
            .toList());
  }

  /** The comparisons of a field with a constant that the conditions imply. */
  List<BatchScan.Bound> bounds(List<RexNode> conditions) {
    List<BatchScan.Bound> bounds = new ArrayList<>();
    for (RexNode condition : quietPrefix(conditions)) {
      ImmutableBitSet fields = compilation.references(condition).fields();
      if (condition instanceof RexCall call
          && call.getOperands().stream().anyMatch(this::isConstant)
          && call.getOperands().stream().anyMatch(KernelCompiler::isOrderedField)
          && comparison(call) instanceof Compare comparison) {
        comparison.bounds().forEach(each -> bounds.add(new BatchScan.Bound(fields.nth(0), each)));
      }
    }
    return bounds;
  }

  /** The bits of floating-point numbers are not in their order. */
  private static boolean isOrderedField(RexNode node) {
    return node instanceof RexInputRef && !NumericTypes.isApproximate(type(node));
  }

  private List<RexNode> quietPrefix(List<RexNode> conditions) {
    return conditions.stream()
        .takeWhile(each -> QuietConditions.isQuiet(each, this::isConstant))
        .toList();
  }

  private boolean isConstant(RexNode node) {
    return compilation.references(node).fields().isEmpty();
  }

  /** A kernel for an expression's intermediate values. It may find a batch unsuitable. */
  private Kernel operand(RexNode node) {
    Kernel own = own(node);
    return own != null ? own : byRows(node, rows.comparand(node, Converter.IDENTITY));
  }

  private @Nullable Kernel own(RexNode node) {
    if (node instanceof RexInputRef reference) {
      return FieldKernels.operand(reference.getIndex(), type(node));
    }
    Kernel like = like(node);
    if (like != null) {
      return like;
    }
    DistanceCall distance = DistanceCall.of(node, this::isConstant).orElse(null);
    if (distance != null) {
      return new Distance(
          distance.metric(),
          operand(distance.varying()),
          comparand(distance.constant(), Converter.IDENTITY));
    }
    int fields = compilation.references(node).fields().cardinality();
    if (!(node instanceof RexCall call)
        || fields == 0
        || (fields == 1 && QuietConditions.readsText(call))) {
      return null;
    }
    return switch (call.getKind()) {
      case AND ->
          call.getOperands().stream().noneMatch(each -> each.isA(SqlKind.OR))
                  && QuietConditions.raisesNothing(call)
              ? Branches.quietAnd(operands(call))
              : Branches.and(operands(call));
      case OR -> Branches.or(operands(call));
      case NOT -> Branches.not(operands(call).getFirst());
      case IS_NULL -> Branches.isNull(operands(call).getFirst());
      case IS_NOT_NULL -> Branches.not(Branches.isNull(operands(call).getFirst()));
      case CASE -> new Case(operands(call), type(call).scale());
      case COALESCE -> Case.coalesce(operands(call), type(call).scale());
      default -> Compare.outcomes(call.getKind()) != 0 ? comparison(call) : arithmetic(call);
    };
  }

  /** Null unless it is a LIKE or NOT LIKE whose operands need no conversion. */
  private @Nullable Kernel like(RexNode node) {
    if (node.isA(SqlKind.NOT)) {
      Kernel negated = like(((RexCall) node).getOperands().getFirst());
      return negated == null ? null : Branches.not(negated);
    }
    if (!(node instanceof RexCall call)
        || !call.isA(SqlKind.LIKE)
        || call.getOperands().size() != 2
        || !(call.getOperands().getFirst() instanceof RexInputRef field)
        || !isConstant(call.getOperands().getLast())) {
      return null;
    }
    List<ColumnType> types = call.getOperands().stream().map(KernelCompiler::type).toList();
    Collation collation = types.getFirst().collation();
    return types.stream()
                .allMatch(type ->
                    isPlainText(type)
                        && type.collation().characterSet() == collation.characterSet())
            && Derivation.forComparison(types, "like") == collation
        ? new Like(
            field.getIndex(),
            comparand(call.getOperands().getLast(), Converter.IDENTITY),
            collation)
        : null;
  }

  private static boolean isPlainText(ColumnType type) {
    return Set.of(TypeKind.CHAR, TypeKind.VARCHAR, TypeKind.TEXT).contains(type.kind())
        && type.collation() != Collation.BINARY;
  }

  private List<Kernel> operands(RexCall call) {
    return call.getOperands().stream().map(this::operand).toList();
  }

  private @Nullable Kernel arithmetic(RexCall call) {
    if (!call.getOperands().stream().allMatch(each -> MySqlTypes.isNumeric(type(each)))) {
      return null;
    }
    if (call.getOperator() == MySqlFunction.AS_DECIMAL) {
      return Arithmetic.padded(operands(call).getFirst(), type(call).scale());
    }
    if (!Arithmetic.supports(call.getKind(), type(call))) {
      return null;
    }
    List<Kernel> operands = operands(call);
    return new Arithmetic(call.getKind(), operands.get(0), operands.get(1), type(call));
  }

  private @Nullable Kernel comparison(RexCall call) {
    if (Compare.outcomes(call.getKind()) == 0) {
      return null;
    }
    RexNode left = call.getOperands().get(0);
    RexNode right = call.getOperands().get(1);
    ComparisonType type = ComparisonType.of(left, right);
    return type.tolerance() == 0 && needsNoConversion(left, type) && needsNoConversion(right, type)
        ? new Compare(
            Compare.outcomes(call.getKind()),
            type.domain(),
            comparand(left, type.left()),
            comparand(right, type.right()))
        : null;
  }

  /** Whether {@link Compare} brings the operand's values into the domain. */
  private boolean needsNoConversion(RexNode operand, ComparisonType comparison) {
    return switch (comparison.domain()) {
      case EXACT, DOUBLE -> isConstant(operand) || MySqlTypes.isNumeric(type(operand));
      case DATETIME -> isConstant(operand) || MySqlTypes.hasDate(type(operand));
      default -> false;
    };
  }

  private Kernel comparand(RexNode node, Converter converter) {
    return isConstant(node)
        ? byRows(node, StatementConstant.cacheIfConstant(node, rows.comparand(node, converter)))
        : operand(node);
  }

  /** The probe side is the key's left one. */
  JoinKey joinKey(EqualityKey key) {
    Form form = keyForm(type(key.left()));
    if (form != null && form == keyForm(type(key.right())) && !key.nullSafe()) {
      return new JoinKey(directSide(key.left()), directSide(key.right()), key.order(), form);
    }
    return new JoinKey(
        new JoinKey.Side(byRows(key.left(), key.compileLeft(compilation)), -1),
        new JoinKey.Side(byRows(key.right(), key.compileRight(compilation)), -1),
        key.order(),
        null);
  }

  private JoinKey.Side directSide(RexNode node) {
    return new JoinKey.Side(field(node), node instanceof RexInputRef field ? field.getIndex() : -1);
  }

  /** Null unless values of this type are equal exactly when their numbers are. */
  private static @Nullable Form keyForm(ColumnType type) {
    return switch (type.kind()) {
      case TINYINT, SMALLINT, MEDIUMINT, INT, DATE, DATETIME -> Form.ofColumn(type);
      case BIGINT -> type.unsigned() ? null : Form.Plain.INTEGER;
      default -> null;
    };
  }

  private Kernel byRows(RexNode node, Expr expression) {
    References references = compilation.references(node);
    int[] fields = references.fields().toArray();
    return new RowKernel(
        expression,
        fields,
        IntStream.of(fields)
            .mapToObj(field ->
                references.hasSubQuery()
                    ? FieldKernels.stored(field)
                    : TimePeriods.determinant(node, field, rows))
            .toList());
  }

  private static ColumnType type(RexNode node) {
    return MySqlTypes.columnType(node.getType());
  }
}
