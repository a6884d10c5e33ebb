package io.polarj.sql.plan.join;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.Disjunctions;
import io.polarj.sql.plan.analysis.EqualColumns;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.rewrite.MovedFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * A tree of joins as a list of inputs, the conditions between them, and the constraints on their
 * order. The optional side of an outer join is a single input, which must follow the inputs that
 * its ON conditions read. Sets of inputs are sets of positions in the list.
 */
public final class JoinGraph {
  private final Compilation compilation;
  private final RelDataType row;
  private final List<JoinInput> inputs = new ArrayList<>();
  private final List<ImmutableBitSet> predecessors = new ArrayList<>();
  private final List<ImmutableBitSet> linked = new ArrayList<>();
  private final List<ImmutableBitSet> neighbors = new ArrayList<>();

  /** For each optional input, the fields of the other side of its join. */
  private final Map<Integer, ImmutableBitSet> preservedFields = new HashMap<>();

  private final List<RexNode> placed = new ArrayList<>();
  private final List<ImmutableBitSet> inputsOfPlaced = new ArrayList<>();
  private final List<RexNode> afterJoin = new ArrayList<>();
  private final EqualColumns equalColumns;

  public JoinGraph(Compilation compilation, Join join, List<RexNode> where) {
    this.compilation = compilation;
    this.row = join.getRowType();
    List<RexNode> conditions = new ArrayList<>(where);
    flatten(join, 0, where, conditions);
    for (JoinInput input : inputs) {
      if (!input.optional()) {
        conditions.addAll(implied(conditions, input.fields()));
      }
    }
    for (RexNode condition : conditions) {
      References references = compilation.references(condition);
      if (references.movable() && !references.fields().isEmpty()) {
        placed.add(condition);
        inputsOfPlaced.add(inputsOf(references.fields()));
      } else {
        afterJoin.add(condition);
      }
    }
    equalColumns = new EqualColumns(placed);
    for (int i = 0; i < inputs.size(); i++) {
      predecessors.add(requiredByOuterJoin(i));
    }
    for (int i = 0; i < inputs.size(); i++) {
      linked.add(findLinked(i));
      neighbors.add(findNeighbors(i));
    }
    addHintedOrder();
  }

  /** {@code above}: conditions that the rows of {@code rel} must satisfy further up. */
  private void flatten(RelNode rel, int offset, List<RexNode> above, List<RexNode> conditions) {
    if (rel instanceof Join join) {
      flatten(join, offset, above, conditions);
    } else if (rel instanceof Filter filter && movable(filter)) {
      List<RexNode> own = Conditions.shift(Conditions.split(filter.getCondition()), offset);
      conditions.addAll(own);
      flatten(filter.getInput(), offset, concat(above, own), conditions);
    } else {
      inputs.add(new JoinInput(rel, offset, null));
    }
  }

  private void flatten(Join join, int offset, List<RexNode> above, List<RexNode> conditions) {
    List<RexNode> on = MovedFields.shifted(join, row, offset);
    JoinInput left = new JoinInput(join.getLeft(), offset, null);
    JoinInput right = new JoinInput(join.getRight(), offset + left.width(), null);
    JoinInput optional =
        switch (join.getJoinType()) {
          case INNER -> null;
          case LEFT -> right;
          case RIGHT -> left;
          default -> throw SqlError.NOT_SUPPORTED_YET.with(join.getJoinType() + " JOIN");
        };
    if (optional == null || above.stream().anyMatch(c -> rejectsNulls(c, optional.fields()))) {
      flatten(left.rel(), left.offset(), concat(above, on), conditions);
      flatten(right.rel(), right.offset(), concat(above, on), conditions);
      conditions.addAll(on);
    } else {
      JoinInput preserved = join.getJoinType() == JoinRelType.LEFT ? left : right;
      flatten(preserved.rel(), preserved.offset(), above, conditions);
      preservedFields.put(inputs.size(), preserved.fields());
      inputs.add(withOnConditions(optional, on));
    }
  }

  /** A filter of the optional side is equivalent to an ON condition. */
  private JoinInput withOnConditions(JoinInput optional, List<RexNode> written) {
    List<RexNode> on = new ArrayList<>(written);
    RelNode rel = optional.rel();
    while (rel instanceof Filter filter && movable(filter)) {
      on.addAll(Conditions.shift(Conditions.split(filter.getCondition()), optional.offset()));
      rel = filter.getInput();
    }
    on.addAll(implied(on, optional.fields()));
    return new JoinInput(rel, optional.offset(), on);
  }

  private boolean movable(Filter filter) {
    return compilation.references(filter.getCondition()).movable();
  }

  private static List<RexNode> concat(List<RexNode> first, List<RexNode> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** Whether the condition cannot hold for a row in which these fields are NULL. */
  static boolean rejectsNulls(RexNode condition, ImmutableBitSet fields) {
    if (!(condition instanceof RexCall call) || call.getOperands().isEmpty()) {
      return false;
    }
    List<RexNode> operands = call.getOperands();
    Predicate<RexNode> isNull = o -> o instanceof RexInputRef ref && fields.get(ref.getIndex());
    return switch (call.getKind()) {
      case AND -> operands.stream().anyMatch(operand -> rejectsNulls(operand, fields));
      case OR -> operands.stream().allMatch(operand -> rejectsNulls(operand, fields));
      case EQUALS, NOT_EQUALS, IS_NOT_NULL -> operands.stream().anyMatch(isNull);
      case LESS_THAN, LESS_THAN_OR_EQUAL, GREATER_THAN, GREATER_THAN_OR_EQUAL ->
          operands.stream().anyMatch(isNull);
      case LIKE, IN -> isNull.test(operands.getFirst());
      default ->
          call.getOperator().equals(MySqlFunction.IN_LIST) && isNull.test(operands.getFirst());
    };
  }

  /** The conditions on one input that follow from ORs over several inputs. */
  private List<RexNode> implied(List<RexNode> conditions, ImmutableBitSet fields) {
    List<RexNode> implied = new ArrayList<>();
    for (RexNode condition : conditions) {
      if (condition.isA(SqlKind.OR)
          && !fields.contains(compilation.references(condition).fields())) {
        RexNode own = Disjunctions.implied(condition, fields);
        if (own != null) {
          implied.addAll(Conditions.split(own));
        }
      }
    }
    return implied;
  }

  /** The position of the input that has the field. */
  int inputOf(int field) {
    return inputsOf(ImmutableBitSet.of(field)).nth(0);
  }

  private ImmutableBitSet inputsOf(ImmutableBitSet fields) {
    ImmutableBitSet.Builder found = ImmutableBitSet.builder();
    for (int i = 0; i < inputs.size(); i++) {
      int next = fields.nextSetBit(inputs.get(i).offset());
      if (next >= 0 && next < inputs.get(i).offset() + inputs.get(i).width()) {
        found.set(i);
      }
    }
    return found.build();
  }

  private ImmutableBitSet requiredByOuterJoin(int input) {
    if (!inputs.get(input).optional()) {
      return ImmutableBitSet.of();
    }
    ImmutableBitSet read =
        inputsOf(References.fields(inputs.get(input).on(), compilation.outer())).clear(input);
    return read.isEmpty() ? inputsOf(preservedFields.get(input)) : read;
  }

  private ImmutableBitSet findLinked(int input) {
    ImmutableBitSet.Builder found = predecessors.get(input).rebuild();
    inputsOfPlaced.stream().filter(used -> used.get(input)).forEach(found::addAll);
    IntStream.range(0, inputs.size())
        .filter(i -> predecessors.get(i).get(input))
        .forEach(found::set);
    return found.build();
  }

  private ImmutableBitSet findNeighbors(int input) {
    ImmutableBitSet.Builder found = predecessors.get(input).rebuild();
    inputsOfPlaced.stream().filter(used -> used.get(input)).forEach(found::addAll);
    found.addAll(inputsOf(equalColumns.equalTo(inputs.get(input).fields())));
    return found.build();
  }

  /** As in MySQL, a hinted order yields to outer joins. */
  private void addHintedOrder() {
    for (int later = 0; later < inputs.size(); later++) {
      List<TableHints> after =
          inputs.get(later).hints().flatMap(hints -> hints.predecessors().stream()).toList();
      for (int earlier = 0; !after.isEmpty() && earlier < inputs.size(); earlier++) {
        if (inputs.get(earlier).hints().anyMatch(after::contains)
            && !withPredecessors(ImmutableBitSet.of(earlier)).get(later)) {
          predecessors.set(later, predecessors.get(later).set(earlier));
        }
      }
    }
  }

  private ImmutableBitSet withPredecessors(ImmutableBitSet set) {
    ImmutableBitSet.Builder more = set.rebuild();
    set.forEachInt(input -> more.addAll(predecessors.get(input)));
    ImmutableBitSet larger = more.build();
    return larger.equals(set) ? set : withPredecessors(larger);
  }

  public List<JoinInput> inputs() {
    return inputs;
  }

  public EqualColumns equalColumns() {
    return equalColumns;
  }

  /** The conditions that are evaluated on complete rows: volatile, correlated or constant ones. */
  public List<RexNode> afterJoin() {
    return afterJoin;
  }

  ImmutableBitSet fieldsOfConditions() {
    return References.fields(conditions(), compilation.outer());
  }

  /** All conditions, including those of outer joins. */
  public List<RexNode> conditions() {
    List<RexNode> all = new ArrayList<>(concat(placed, afterJoin));
    inputs.stream().filter(JoinInput::optional).forEach(input -> all.addAll(input.on()));
    return all;
  }

  public ImmutableBitSet fields(ImmutableBitSet set) {
    ImmutableBitSet.Builder fields = ImmutableBitSet.builder();
    set.forEachInt(input -> fields.addAll(inputs.get(input).fields()));
    return fields.build();
  }

  public boolean mayFollow(ImmutableBitSet joined, int input) {
    return !joined.get(input) && joined.contains(predecessors.get(input));
  }

  /** The inputs that share a written condition with this one. */
  ImmutableBitSet linked(int input) {
    return linked.get(input);
  }

  /** The joined inputs that the conditions for adding this one read. */
  ImmutableBitSet partners(ImmutableBitSet joined, int input) {
    JoinInput added = inputs.get(input);
    List<RexNode> conditions = newConditions(joined, input);
    return inputsOf(
            compilation.fields(added.optional() ? concat(conditions, added.on()) : conditions))
        .clear(input);
  }

  /**
   * Caches what is planned for adding an input. That depends on few of the joined inputs, so most
   * orders share their steps. {@code plan} receives those inputs.
   */
  public <S> BiFunction<ImmutableBitSet, Integer, S> steps(
      BiFunction<ImmutableBitSet, Integer, S> plan) {
    record Key(ImmutableBitSet joined, int input) {}
    Map<Key, S> steps = new HashMap<>();
    return (joined, input) -> {
      Key near = new Key(joined.intersect(neighbors.get(input)), input);
      S step = steps.get(near);
      if (step == null) {
        // The estimate for a key from several inputs also uses the columns that equal them.
        ImmutableBitSet partners = partners(near.joined, input);
        Key least = partners.cardinality() == 1 ? new Key(partners, input) : near;
        step = steps.computeIfAbsent(least, _ -> plan.apply(least.joined, input));
        steps.put(near, step);
      }
      return step;
    };
  }

  /** The inputs whose position matters. The others are optional, remove no row, and come last. */
  ImmutableBitSet significantInputs() {
    ImmutableBitSet.Builder set = ImmutableBitSet.builder();
    inputsOfPlaced.forEach(set::addAll);
    IntStream.range(0, inputs.size()).filter(i -> !inputs.get(i).optional()).forEach(set::set);
    return withPredecessors(set.build());
  }

  /** The conditions, other than ON, that can be evaluated once the input has been joined. */
  public List<RexNode> newConditions(ImmutableBitSet joined, int input) {
    ImmutableBitSet after = joined.set(input);
    List<RexNode> conditions = new ArrayList<>();
    for (int i = 0; i < placed.size(); i++) {
      if (inputsOfPlaced.get(i).get(input) && after.contains(inputsOfPlaced.get(i))) {
        conditions.add(placed.get(i));
      }
    }
    conditions.addAll(equalColumns.derived(fields(joined), inputs.get(input).fields(), conditions));
    return conditions;
  }
}
