package io.polarj.bench.compare;

import io.polarj.bench.jdbc.Dataset;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The data sets on all targets. Tables that existed before the comparison are never dropped. */
final class TestData {
  private record Copy(Target target, Dataset dataset) {}

  private final List<Copy> copies = new ArrayList<>();
  private final List<Copy> missing = new ArrayList<>();
  private final PrintStream out;

  /** Inspects all targets. Existing tables are an error unless {@code reuse} is set. */
  TestData(List<Target> targets, List<Dataset> datasets, boolean reuse, PrintStream out)
      throws SQLException, InterruptedException {
    this.out = out;
    for (Target target : targets) {
      for (Dataset dataset : datasets) {
        List<String> existing = target.call(endpoint -> endpoint.existing(dataset.tables()));
        Copy copy = new Copy(target, dataset);
        copies.add(copy);
        if (existing.isEmpty()) {
          missing.add(copy);
        } else if (!reuse) {
          throw new SQLException(
              "%s: tables %s already exist. Pass --reuse to run on them, or use another database."
                  .formatted(target.name(), existing));
        }
      }
    }
  }

  void load(long seed) throws SQLException, InterruptedException {
    for (Copy copy : missing) {
      out.println("Loading data into " + copy.target.name());
      copy.target.call(endpoint -> {
        copy.dataset.load(endpoint, Runtime.getRuntime().availableProcessors(), seed, out);
        return null;
      });
    }
  }

  List<String> violations() throws SQLException, InterruptedException {
    out.println("Checking the data");
    List<String> violations = new ArrayList<>();
    for (Copy copy : copies) {
      for (String violation : copy.target.call(copy.dataset::violations)) {
        violations.add(copy.target.name() + ": " + violation);
      }
    }
    return violations;
  }

  void dropLoaded() throws SQLException, InterruptedException {
    for (Copy copy : missing) {
      out.println("Removing data from " + copy.target.name());
      copy.target.call(endpoint -> {
        copy.dataset.drop(endpoint, out);
        return null;
      });
    }
  }
}
