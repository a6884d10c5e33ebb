package io.polarj.sql.session.monitor;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The prepared statements of a session, from one of the two ways to prepare. Thread-safe. */
@NullMarked
public interface PreparedSource {
  /** A statement of COM_STMT_PREPARE has an id and no name. One of PREPARE has id 0. */
  record Statement(long id, @Nullable String name, String sql) {}

  int count();

  List<Statement> list();
}
