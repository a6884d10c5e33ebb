package io.polarj.sql.batch.kernel;

import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Vectors;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import org.jspecify.annotations.NullMarked;

/** A row expression that reads no field. */
@NullMarked
public record Constant(Expr expression) implements Kernel {
  @Override
  public Vector eval(Batch batch, Execution worker) {
    return Vectors.repeated(expression.eval(Execution.NO_ROW, worker), batch.size());
  }

  @Override
  public Vector evalCompactly(Batch batch, Execution worker) {
    return Vectors.repeated(expression.eval(Execution.NO_ROW, worker), 1);
  }
}
