package io.polarj.bench.compare;

import io.polarj.bench.jdbc.Dataset;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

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

  List<Comparison.Load> load(long seed, Settling settling)
      throws SQLException, InterruptedException {
    int threads = Runtime.getRuntime().availableProcessors();
    List<Comparison.Load> loads = new ArrayList<>();
    for (Copy copy : missing) {
      settling.before(copy.target);
      out.println("Loading data into " + copy.target.name());
      long start = System.nanoTime();
      copy.target.call(endpoint -> {
        copy.dataset.load(endpoint, threads, seed, out);
        return null;
      });
      double seconds = (System.nanoTime() - start) / 1e9;
      out.printf(Locale.ROOT, "Loaded %s in %.1f s%n", copy.target.name(), seconds);
      loads.add(new Comparison.Load(copy.target.name(), copy.dataset.tables(), threads, seconds));
    }
    return loads;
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
