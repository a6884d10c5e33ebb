package io.polarj.sql.plan.range;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.schema.ArrayValues;
import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.convert.ArrayElements;
import io.polarj.sql.expr.convert.JsonArguments;
import io.polarj.sql.operator.KeyPlan;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The ranges of a multi-valued index that hold the rows for which one of the probes can be true. A
 * row can be in several of them.
 *
 * @param others the ranges of the index's other columns, or null
 */
public record ArrayKeys(ArrayElements elements, List<Probe> probes, KeyPlan others)
    implements KeyPlan {
  /** The functions that the index serves. */
  public enum Test {
    MEMBER_OF,
    JSON_CONTAINS,
    JSON_OVERLAPS
  }

  /** A call of a function with the indexed array and this value. */
  public record Probe(Test test, Expr value, ColumnType type) {}

  @Override
  public List<KeyRange> ranges(Object[] outer, EvalContext context) {
    Set<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
    for (Probe probe : probes) {
      Object value = probe.value.eval(outer, context);
      Iterable<JsonNode> wanted = value == null ? List.of() : wanted(probe, value);
      if (wanted == null) {
        return List.of(KeyRange.ALL);
      }
      wanted.forEach(item -> elements.find(item).map(ArrayValues::key).ifPresent(keys::add));
    }
    List<KeyRange> rest = others == null ? List.of(KeyRange.ALL) : others.ranges(outer, context);
    if ((long) keys.size() * rest.size() > RangePlan.MAX_RANGES) {
      return keys.stream().map(key -> after(key, KeyRange.ALL)).toList();
    }
    return keys.stream().flatMap(key -> rest.stream().map(range -> after(key, range))).toList();
  }

  /** The values of which a matching array has at least one, or null if it needs none. */
  private static Iterable<JsonNode> wanted(Probe probe, Object value) {
    JsonArguments argument =
        new JsonArguments(
            probe.test.name().toLowerCase(Locale.ROOT),
            List.of(probe.type, probe.type),
            null,
            value);
    return switch (probe.test) {
      case MEMBER_OF -> List.of(argument.value(1));
      case JSON_OVERLAPS -> ArrayElements.items(argument.document(1));
      case JSON_CONTAINS -> {
        JsonNode all = argument.document(1);
        JsonNode first = all.isArray() ? all.get(0) : all;
        yield first == null || first.isArray() ? null : List.of(first);
      }
    };
  }

  private static KeyRange after(byte[] element, KeyRange range) {
    return new KeyRange(
        prepend(element, range.low()),
        range.low() == null || range.lowInclusive(),
        prepend(element, range.high()),
        range.high() == null || range.highInclusive());
  }

  private static Object[] prepend(Object first, Object[] rest) {
    return Stream.concat(Stream.of(first), rest == null ? Stream.empty() : Arrays.stream(rest))
        .toArray();
  }
}
