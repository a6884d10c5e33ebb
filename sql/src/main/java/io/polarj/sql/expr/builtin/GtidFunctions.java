package io.polarj.sql.expr.builtin;

import static io.polarj.sql.expr.function.FunctionRegistry.always;
import static io.polarj.sql.expr.function.FunctionRegistry.strict;
import static io.polarj.sql.expr.function.FunctionRegistry.text;

import io.polarj.sql.binlog.GtidSet;
import io.polarj.sql.expr.Truth;
import io.polarj.sql.expr.Values;
import io.polarj.sql.type.MySqlTypes;

/** Functions of GTID sets. */
final class GtidFunctions {
  private GtidFunctions() {}

  static void register() {
    strict(
        "GTID_SUBSET",
        2,
        2,
        always(MySqlTypes.TRUTH),
        (a, c) -> {
          GtidSet subset = gtids(a[0]);
          return Truth.of(gtids(a[1]).containsAll(subset));
        });
    strict(
        "GTID_SUBTRACT", 2, 2, text(1 << 24), (a, c) -> gtids(a[0]).minus(gtids(a[1])).toString());
  }

  private static GtidSet gtids(Object value) {
    return GtidSet.parse(Values.toText(value));
  }
}
