package io.polarj.tools.history;

import java.io.IOException;
import java.sql.SQLException;

/** An injected fault. */
interface ActiveFault {
  /** Removes the cause, as the environment would or an operator with SQL alone. */
  void end() throws IOException, SQLException;
}
