package io.polarj.sql.bind;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.bind.validate.AsOf;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.metadata.variable.QueryVariables;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Binds the past times at which one statement reads its tables. */
@NullMarked
final class AsOfBinder {
  private final BindSession bind;
  private final List<AsOf> bound = new ArrayList<>(0);

  AsOfBinder(BindSession bind) {
    this.bind = bind;
  }

  /** The time of the reference's clause, or else the session's. Null for the current rows. */
  @Nullable AsOf bind(PolarTable table) {
    boolean hasHistory = !table.virtual() && Store.of(table.def()).has(Capability.HISTORY);
    SqlNode time = table.modifiers().asOf();
    if (time == null) {
      String ofSession = bind.session.variable(QueryVariables.AS_OF_TIMESTAMP);
      if (ofSession.isEmpty() || !hasHistory) {
        return null;
      }
      time = SqlLiteral.createCharString(ofSession, SqlParserPos.ZERO);
    }
    if (!hasHistory) {
      throw misuse(table, "a temporary or system table");
    }
    if (table.modifiers().lock() != null) {
      throw misuse(table, "a locking clause");
    }
    return shared(table.def(), constant(time));
  }

  /** The error for a use that needs the current rows of the table. */
  static RuntimeException misuse(PolarTable table, String use) {
    Object source = table.modifiers().asOf() == null ? QueryVariables.AS_OF_TIMESTAMP : "AS OF";
    return SqlError.WRONG_USAGE.with(source, use);
  }

  private RexNode constant(SqlNode written) {
    RexNode time = bind.scalar(written);
    if (!Volatility.isConstant(time) || StoredCalls.in(time)) {
      throw SqlError.WRONG_ARGUMENTS.with(
          "AS OF: the time must be constant. Assign it to a variable first");
    }
    return time;
  }

  private AsOf shared(TableDef table, RexNode time) {
    for (AsOf known : bound) {
      if (known.table().id() == table.id() && known.time().equals(time)) {
        return known;
      }
    }
    bound.add(new AsOf(bound.size(), table, time));
    return bound.getLast();
  }
}
