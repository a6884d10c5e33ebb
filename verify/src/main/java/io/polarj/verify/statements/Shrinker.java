package io.polarj.verify.statements;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Shortens a history while it keeps its symptom. It removes runs of steps, then parts of
 * statements, then the steps that those parts needed.
 */
final class Shrinker {
  /** Runs a candidate on both servers. */
  interface Trial {
    Optional<Difference> run(List<Step> steps) throws SQLException;
  }

  private final Trial trial;
  private Difference shortest;

  private Shrinker(Trial trial, Difference difference) {
    this.trial = trial;
    shortest = difference;
  }

  static Difference shrink(Difference difference, Trial trial) throws SQLException {
    Shrinker shrinker = new Shrinker(trial, difference);
    for (int length = difference.steps().size() / 4; length > 1; length /= 2) {
      shrinker.removeSteps(length);
    }
    shrinker.removeSteps(1);
    shrinker.simplifyStatements();
    shrinker.removeSteps(1);
    return shrinker.shortest;
  }

  /** Works backwards, because later steps depend on earlier ones. */
  private void removeSteps(int length) throws SQLException {
    for (int end = size(); end > 0; end = Math.min(end - length, size())) {
      List<Step> candidate = new ArrayList<>(shortest.steps());
      candidate.subList(Math.max(0, end - length), end).clear();
      keepIfFailing(candidate);
    }
  }

  private void simplifyStatements() throws SQLException {
    for (int index = size() - 1; index >= 0; index--) {
      int next = 0;
      while (index < size()) {
        Step step = shortest.steps().get(index);
        List<String> variants = Simplifications.of(step.sql());
        if (next >= variants.size()) {
          break;
        }
        List<Step> candidate = new ArrayList<>(shortest.steps());
        candidate.set(index, new Step(step.client(), variants.get(next)));
        if (!keepIfFailing(candidate)) {
          next++;
        }
      }
    }
  }

  private int size() {
    return shortest.steps().size();
  }

  private boolean keepIfFailing(List<Step> candidate) throws SQLException {
    Optional<Difference> result =
        trial.run(candidate).filter(found -> found.symptom().equals(shortest.symptom()));
    result.ifPresent(found -> shortest = found);
    return result.isPresent();
  }
}
