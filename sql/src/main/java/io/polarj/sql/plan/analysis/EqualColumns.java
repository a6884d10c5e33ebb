package io.polarj.sql.plan.analysis;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * The classes of columns that the conditions of an inner join make equal: integers, or strings of
 * one kind and collation. With {@code a = b AND b = c}, the tables of {@code a} and {@code c} can
 * be joined first. Other comparisons convert values, and need not be transitive.
 */
public final class EqualColumns {
  private final List<Set<RexInputRef>> classes = new ArrayList<>();
  private RexCall template;

  public EqualColumns(List<RexNode> conditions) {
    for (RexNode condition : conditions) {
      if (condition.isA(SqlKind.EQUALS) && isTransitive(((RexCall) condition).getOperands())) {
        template = (RexCall) condition;
        merge(template.getOperands().stream().map(RexInputRef.class::cast).toList());
      }
    }
  }

  private static boolean isTransitive(List<RexNode> sides) {
    if (!sides.stream().allMatch(RexInputRef.class::isInstance)) {
      return false;
    }
    ColumnType left = MySqlTypes.columnType(sides.getFirst().getType());
    ColumnType right = MySqlTypes.columnType(sides.getLast().getType());
    return switch (left.kind()) {
      case CHAR, VARCHAR, VARBINARY ->
          left.kind() == right.kind() && left.collation() == right.collation();
      default -> sides.stream().allMatch(EqualColumns::isIntegerColumn);
    };
  }

  public static boolean isIntegerColumn(RexNode node) {
    return node instanceof RexInputRef
        && switch (MySqlTypes.columnType(node.getType()).kind()) {
          case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT -> true;
          default -> false;
        };
  }

  private void merge(List<RexInputRef> columns) {
    Set<RexInputRef> merged = new LinkedHashSet<>();
    for (Set<RexInputRef> existing : List.copyOf(classes)) {
      if (columns.stream().anyMatch(existing::contains)) {
        merged.addAll(existing);
        classes.remove(existing);
      }
    }
    merged.addAll(columns);
    classes.add(merged);
  }

  /**
   * The equalities between {@code added} and {@code known} fields that follow from the classes, for
   * added columns that no condition of {@code written} equates with a known one.
   */
  public List<RexNode> derived(
      ImmutableBitSet known, ImmutableBitSet added, List<RexNode> written) {
    List<RexNode> derived = new ArrayList<>();
    for (Set<RexInputRef> members : classes) {
      List<RexInputRef> partners = members.stream().filter(m -> known.get(m.getIndex())).toList();
      for (RexInputRef column : members) {
        if (added.get(column.getIndex())
            && !partners.isEmpty()
            && written.stream().noneMatch(condition -> equates(condition, column, partners))) {
          derived.add(template.clone(template.getType(), List.of(column, partners.getFirst())));
        }
      }
    }
    return derived;
  }

  /** A field among {@code fields} that equals {@code field} or is that field, if there is one. */
  public OptionalInt equalField(int field, ImmutableBitSet fields) {
    return fields.get(field)
        ? OptionalInt.of(field)
        : classes.stream()
            .filter(members -> members.stream().anyMatch(member -> member.getIndex() == field))
            .flatMapToInt(members -> members.stream().mapToInt(RexInputRef::getIndex))
            .filter(fields::get)
            .findFirst();
  }

  /** The columns that equal one of these fields. */
  public ImmutableBitSet equalTo(ImmutableBitSet fields) {
    ImmutableBitSet.Builder equal = ImmutableBitSet.builder();
    for (Set<RexInputRef> members : classes) {
      if (members.stream().anyMatch(member -> fields.get(member.getIndex()))) {
        members.forEach(member -> equal.set(member.getIndex()));
      }
    }
    return equal.build();
  }

  private static boolean equates(RexNode condition, RexInputRef column, List<RexInputRef> others) {
    return condition.isA(SqlKind.EQUALS)
        && ((RexCall) condition).getOperands().contains(column)
        && others.stream().anyMatch(((RexCall) condition).getOperands()::contains);
  }
}
