package io.polarj.sql.metadata.program;

import io.polarj.engine.schema.ColumnType;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSyntax;

/**
 * An expression that needs the interpreter. The same operator serves the syntax tree and the plan.
 */
public abstract sealed class ProgramOperator extends SqlOperator {
  private final ColumnType type;

  /** Calcite compares operators by name, so the name must identify the variable or function. */
  private ProgramOperator(String name, ColumnType type) {
    super(name, SqlKind.OTHER, MDX_PRECEDENCE, true, _ -> MySqlTypes.of(type, true), null, null);
    this.type = type;
  }

  public ColumnType type() {
    return type;
  }

  @Override
  public SqlSyntax getSyntax() {
    return SqlSyntax.FUNCTION;
  }

  /** Reads a variable of the running program. */
  public static final class Read extends ProgramOperator {
    private final int slot;

    public Read(ProgramVariable variable) {
      super(variable.column().name() + "@" + variable.slot(), variable.type());
      this.slot = variable.slot();
    }

    public int slot() {
      return slot;
    }
  }

  /** Calls a stored function, as it was defined when the statement was bound. */
  public static final class FunctionCall extends ProgramOperator {
    private final Routine function;
    private final List<ColumnType> parameterTypes;
    private final AccountName viewDefiner;
    private final boolean cached;

    public FunctionCall(Routine function, List<ColumnType> parameterTypes, ColumnType returns) {
      this(function, parameterTypes, returns, null, false);
    }

    private FunctionCall(
        Routine function,
        List<ColumnType> parameterTypes,
        ColumnType returns,
        AccountName viewDefiner,
        boolean cached) {
      super(
          function.qualifiedName()
              + (cached ? "() once" : "()")
              + (viewDefiner == null ? "" : " as " + viewDefiner.toSql()),
          returns);
      this.viewDefiner = viewDefiner;
      this.cached = cached;
      this.function = function;
      this.parameterTypes = parameterTypes;
    }

    /** This call inside a view that runs as {@code definer}, which may be null. */
    public FunctionCall inViewOf(AccountName definer) {
      return function.characteristics().invoker()
          ? new FunctionCall(function, parameterTypes, type(), definer, cached)
          : this;
    }

    /** This call, made only once per statement. Its arguments must be constant. */
    public FunctionCall cached() {
      return new FunctionCall(function, parameterTypes, type(), viewDefiner, true);
    }

    public boolean isCached() {
      return cached;
    }

    /** The account that invokes an INVOKER function in place of the caller, or null. */
    public AccountName viewDefiner() {
      return viewDefiner;
    }

    public Routine function() {
      return function;
    }

    public List<ColumnType> parameterTypes() {
      return parameterTypes;
    }

    @Override
    public boolean isDeterministic() {
      return function.characteristics().deterministic();
    }
  }
}
