package io.polarj.verify.statements;

import io.polarj.verify.statements.Step.Client;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * A history with the reference server's answers. Each step runs as it is added, so a generator
 * needs no model of the server: it reads the current columns, or whether a statement failed.
 */
final class Recording {
  private final Sandbox reference;
  private final List<Step> steps = new ArrayList<>();
  private final List<Outcome> outcomes = new ArrayList<>();

  Recording(Sandbox reference) throws SQLException {
    this.reference = reference;
    reference.reset();
  }

  Outcome run(String sql) throws SQLException {
    return run(Client.A, sql);
  }

  Outcome run(Client client, String sql) throws SQLException {
    Step step = new Step(client, sql);
    Outcome outcome = reference.run(step);
    steps.add(step);
    outcomes.add(outcome);
    return outcome;
  }

  void runAll(List<Step> replayed) throws SQLException {
    for (Step step : replayed) {
      run(step.client(), step.sql());
    }
  }

  /** Removes the last step, which must have had no effect. */
  void retract() {
    steps.removeLast();
    outcomes.removeLast();
  }

  List<Step> steps() {
    return steps;
  }

  List<Outcome> outcomes() {
    return outcomes;
  }
}
