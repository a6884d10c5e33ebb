package io.polarj.verify.growth;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Measures operations on one cluster, enlarges it in one dimension, and measures them again. */
@NullMarked
record GrowthSearch(List<Operation> operations, Set<Count> counts) {
  /** An operation whose counts have grown, and whether it has declared that. */
  record Finding(String operation, boolean declared, String counts) {}

  /** Background work only adds to a count, so growth must show in this many further attempts. */
  private static final int CONFIRMATIONS = 3;

  List<Finding> run(Specimen specimen, Dimension dimension, int small, int large)
      throws IOException, SQLException {
    dimension.grow(specimen, 0, small);
    Meter.awaitQuiet();
    List<Map<Count, Long>> before = new ArrayList<>();
    for (Operation operation : operations) {
      before.add(measure(specimen, operation, new EnumMap<>(Count.class)));
    }
    // A restart has ended the connections, but nothing else.
    dimension.grow(
        specimen, dimension == Dimension.CONNECTIONS ? specimen.idleConnections() : small, large);
    Meter.awaitQuiet();
    List<Finding> findings = new ArrayList<>();
    for (int i = 0; i < operations.size(); i++) {
      Operation operation = operations.get(i);
      Map<Count, Long> was = before.get(i);
      Map<Count, Long> after = measure(specimen, operation, new EnumMap<>(Count.class));
      BooleanSupplier declared =
          () -> grown(was, after).allMatch(count -> operation.declares(dimension, count));
      for (int n = 0; n < CONFIRMATIONS && !declared.getAsBoolean(); n++) {
        Meter.awaitQuiet();
        measure(specimen, operation, after);
      }
      String grown =
          grown(was, after)
              .map(count ->
                  count.describe(was.getOrDefault(count, 0L), after.getOrDefault(count, 0L)))
              .collect(joining("; "));
      if (!grown.isEmpty()) {
        findings.add(new Finding(operation.name(), declared.getAsBoolean(), grown));
      }
    }
    return findings;
  }

  private Stream<Count> grown(Map<Count, Long> small, Map<Count, Long> large) {
    return counts.stream()
        .sorted()
        .filter(count -> count.grows(small.getOrDefault(count, 0L), large.getOrDefault(count, 0L)));
  }

  /** Lowers the counts to those of the operation's runs, and returns them. */
  private static Map<Count, Long> measure(
      Specimen specimen, Operation operation, Map<Count, Long> least)
      throws IOException, SQLException {
    for (int run = 0; run < operation.runs(); run++) {
      specimen.settle();
      Meter.measure(specimen, operation.step())
          .forEach((count, n) -> least.merge(count, n, Math::min));
    }
    return least;
  }
}
