package io.polarj.verify.statements;

import io.polarj.verify.statements.Outcome.Failure;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** A sandbox on the server under test and one on the reference. Not thread-safe. */
final class ServerPair implements AutoCloseable {
  /** The connection to the reference failed, usually because MySQL crashed. */
  static final class ReferenceLostException extends SQLException {
    private static final long serialVersionUID = 1;

    ReferenceLostException(SQLException cause) {
      super("the reference server failed: " + cause.getMessage(), cause);
    }
  }

  /** A history that is generated or replayed on the reference. */
  interface Source {
    void writeTo(Recording history) throws SQLException;
  }

  private final Sandbox subject;
  private final Sandbox reference;

  ServerPair(String subjectUrl, String referenceUrl) {
    subject = new Sandbox(subjectUrl);
    reference = new Sandbox(referenceUrl);
  }

  Recording record(Source source) throws ReferenceLostException {
    try {
      Recording history = new Recording(reference);
      source.writeTo(history);
      return history;
    } catch (SQLException e) {
      throw new ReferenceLostException(e);
    }
  }

  Recording record(List<Step> steps) throws ReferenceLostException {
    return record(history -> history.runAll(steps));
  }

  private Optional<Difference> compareAnswers(Recording history) throws SQLException {
    subject.reset();
    List<Step> steps = history.steps();
    for (int i = 0; i < steps.size(); i++) {
      Outcome expected = history.outcomes().get(i);
      Outcome actual = runOnSubject(steps.get(i));
      if (!actual.matches(expected) && !KnownDifferences.explain(steps.get(i), expected, actual)) {
        return Optional.of(Difference.inAnswer(steps.subList(0, i + 1), expected, actual));
      }
    }
    return Optional.empty();
  }

  /** Runs the latest recording on the subject, and reloads its dump if all answers match. */
  Optional<Difference> compare(Recording history) throws SQLException {
    Optional<Difference> difference = compareAnswers(history);
    // Histories with several sessions use only plain tables, whose rows they have compared.
    if (difference.isPresent()
        || history.steps().stream().anyMatch(step -> step.client() != Step.Client.A)) {
      return difference;
    }
    Optional<String> change = subject.reloadDump();
    // MySQL accepts some states that it cannot reload, such as rows that violate a CHECK.
    return change.isPresent() && referenceReloads()
        ? Optional.of(Difference.inDump(history.steps(), change.get()))
        : Optional.empty();
  }

  private Outcome runOnSubject(Step step) {
    try {
      return subject.run(step);
    } catch (SQLException e) {
      return new Failure(Failure.CONNECTION_LOST, e.getMessage());
    }
  }

  private boolean referenceReloads() throws ReferenceLostException {
    try {
      return reference.reloadDump().isEmpty();
    } catch (SQLException e) {
      throw new ReferenceLostException(e);
    }
  }

  @Override
  public void close() throws SQLException {
    try (reference) {
      subject.close();
    }
  }
}
