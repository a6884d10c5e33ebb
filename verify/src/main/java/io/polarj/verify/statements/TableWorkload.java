package io.polarj.verify.statements;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

/** Runs a history of ALTER TABLE or of DML as a load, in a database that closing drops. */
public final class TableWorkload implements AutoCloseable {
  private final Sandbox sandbox;

  public TableWorkload(String url, Variant variant) {
    sandbox = new Sandbox(url, variant);
  }

  public String database() {
    return sandbox.database();
  }

  /** Returns the statements that have succeeded. */
  public List<String> run(long seed) throws SQLException {
    Recording history = new Recording(sandbox);
    (seed % 5 == 0 ? HistoryKind.DML : HistoryKind.ALTER).generate(seed, history);
    return IntStream.range(0, history.steps().size())
        .filter(i -> history.outcomes().get(i) instanceof Outcome.Done)
        .mapToObj(i -> history.steps().get(i).sql())
        .toList();
  }

  @Override
  public void close() throws SQLException {
    sandbox.close();
  }
}
