package io.polarj.sql.operator;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Row;
import io.polarj.sql.expr.EvalContext;
import java.util.List;
import java.util.function.Supplier;

/** A key plan that can divide its ranges by the values of the index's first columns. */
public interface GroupedKeyPlan extends KeyPlan {
  /** The entries that agree in those columns. */
  interface Group {
    /** In index order. {@code withoutNulls} omits the entries whose next column is NULL. */
    List<KeyRange> ranges(boolean withoutNulls);

    /** An entry of those ranges that was read to find the group, or null. */
    Row entry();
  }

  /** Supplies the groups in the order of the scan, and then null. */
  Supplier<Group> groups(Object[] outer, EvalContext context, boolean reverse, IndexProbe probe);
}
