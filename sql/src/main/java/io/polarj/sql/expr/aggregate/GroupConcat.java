package io.polarj.sql.expr.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.Comparison;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Temporals;
import io.polarj.sql.expr.ValueText;
import io.polarj.sql.expr.Values;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.spill.RowSorter;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.type.MySqlTypes;
import java.io.ByteArrayOutputStream;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;

/** GROUP_CONCAT. A result longer than group_concat_max_len bytes is cut at a character boundary. */
final class GroupConcat implements Accumulator {
  private final String separator;
  private final List<ColumnType> types;
  private final boolean binary;
  private final TextCodec codec;
  private final boolean ordered;
  private RowSorter rows;
  private long added;
  private Comparator<Object[]> order = (_, _) -> 0;

  GroupConcat(AggregateCall call, List<ColumnType> types, RelNode input) {
    this.separator = ((MySqlAggregate) call.getAggregation()).separator();
    this.types = types;
    this.binary = MySqlTypes.isBinary(MySqlTypes.columnType(call.getType()));
    this.codec = TextCodec.of(MySqlTypes.columnType(call.getType()).collation());
    this.ordered = call.isDistinct() || !call.getCollation().getFieldCollations().isEmpty();
    int position = types.size();
    for (RelFieldCollation key : call.getCollation().getFieldCollations()) {
      Comparator<Object[]> ascending =
          byField(
              position++,
              MySqlTypes.columnType(
                  input.getRowType().getFieldList().get(key.getFieldIndex()).getType()));
      order =
          order.thenComparing(key.getDirection().isDescending() ? ascending.reversed() : ascending);
    }
    for (int i = 0; call.isDistinct() && i < types.size(); i++) {
      order = order.thenComparing(byField(i, types.get(i)));
    }
  }

  private static Comparator<Object[]> byField(int field, ColumnType type) {
    return Comparator.comparing(
        row -> row[field],
        Comparator.nullsFirst((a, b) ->
            Comparison.compare(sortValue(a, type), sortValue(b, type), type.collation())));
  }

  private static Object sortValue(Object value, ColumnType type) {
    return type.members().isEmpty()
        ? Aggregates.compared(value, type)
        : Values.unsigned(MySqlTypes.memberNumber((String) value, type));
  }

  @Override
  public void add(Object[] values, EvalContext context) {
    if (Arrays.asList(values).subList(0, types.size()).contains(null) || isPastLimit(context)) {
      return;
    }
    if (rows == null) {
      rows = new RowSorter(context.memory(), order);
    }
    rows.add(values.clone());
    added++;
  }

  /** Whether the separators alone exceed the limit, so that no later row can appear. */
  private boolean isPastLimit(EvalContext context) {
    return !ordered && !separator.isEmpty() && added - 1 > limit(context);
  }

  private static long limit(EvalContext context) {
    return context.settings().variable(Variables.GROUP_CONCAT_MAX_LEN);
  }

  @Override
  public void release() {
    if (rows != null) {
      rows.close();
    }
  }

  @Override
  public Object result(EvalContext context) {
    if (rows == null) {
      return null;
    }
    long limit = limit(context);
    Allocation allocation = context.memory().allocateBuffer();
    ByteArrayOutputStream joined = new ByteArrayOutputStream();
    int count = 0;
    for (Iterator<Object[]> sorted = rows.sorted(); sorted.hasNext() && joined.size() <= limit; ) {
      int before = joined.size();
      joined.writeBytes(codec.encode(count++ == 0 ? "" : separator));
      Object[] row = sorted.next();
      for (int i = 0; i < types.size(); i++) {
        joined.writeBytes(bytes(row[i], types.get(i), context));
      }
      allocation.add(2L * (joined.size() - before));
    }
    allocation.close();
    byte[] bytes = joined.toByteArray();
    if (bytes.length > limit) {
      context.warnOrThrow(SqlError.CUT_VALUE_GROUP_CONCAT, count);
      bytes = Arrays.copyOf(bytes, (int) limit);
    }
    return binary ? bytes : codec.validPrefix(bytes);
  }

  private byte[] bytes(Object value, ColumnType type, EvalContext context) {
    Object local =
        type.kind() == TypeKind.TIMESTAMP
            ? Temporals.local((LocalDateTime) value, context.settings().timeZone())
            : value;
    Object string =
        MySqlTypes.isString(type) && type.kind() != TypeKind.SET
            ? value
            : type.kind() == TypeKind.BIT
                ? ValueText.string(value, type)
                : ValueText.of(local, type);
    return string instanceof byte[] bytes
        ? bytes
        : (binary ? TextCodec.of(type.collation()) : codec).encode(Values.toText(string));
  }
}
