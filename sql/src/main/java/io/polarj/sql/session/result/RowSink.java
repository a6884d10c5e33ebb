package io.polarj.sql.session.result;

import io.polarj.sql.value.type.ResultColumn;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A sink that needs only the rows of a result. */
@NullMarked
@FunctionalInterface
public interface RowSink extends ResultSink {
  @Override
  default void columns(List<ResultColumn> columns) {}

  @Override
  default void end() {}

  @Override
  default void ok(long affectedRows, long lastInsertId, String info) {}
}
