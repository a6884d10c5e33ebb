package io.polarj.sql.plan.estimate;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.JoinCounts;
import io.polarj.sql.operator.JoinStage;
import io.polarj.sql.operator.PlanMonitor.Observation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The estimates that the counts of a running statement have replaced. They belong to an input or to
 * a link between inputs, and not to a join order, so they also apply to orders that have not run.
 * Immutable once it is returned.
 */
@NullMarked
public final class Corrections {
  public static final Corrections NONE = new Corrections();

  /** A count that has passed its estimate and still rises is expected to reach this multiple. */
  private static final double EXTRAPOLATION = 4;

  /** An estimate stays unless it is wrong by this factor. */
  private static final double TOLERANCE = 2;

  /** Fewer rows are too noisy to show a ratio, and too cheap to matter. */
  private static final double SIGNIFICANT_ROWS = 16;

  /** Each left row had that many matches in the input, whose size was taken as inputRows. */
  private record Matches(long input, double inputRows, double perRow) {}

  private record Lookup(Set<Long> link, long input) {}

  private final Map<Long, Double> inputRows = new HashMap<>();
  private final Map<Set<Long>, Matches> matches = new HashMap<>();
  private final Map<Lookup, Double> lookupCosts = new HashMap<>();
  private double leastRowCost;
  private double largestRise = 1;
  private double largestFall = 1;

  private Corrections() {}

  public boolean isEmpty() {
    return inputRows.isEmpty() && matches.isEmpty() && lookupCosts.isEmpty();
  }

  public double rows(long input, double estimate) {
    return inputRows.getOrDefault(input, estimate);
  }

  /** The fraction of the link's combinations of rows that join, if it has been corrected. */
  public OptionalDouble selectivity(Set<Long> link) {
    Matches seen = matches.get(link);
    return seen == null
        ? OptionalDouble.empty()
        : OptionalDouble.of(seen.perRow / rows(seen.input, seen.inputRows));
  }

  /** The work of one lookup of the input, or 0 if it has not been corrected. */
  public double lookupCost(Set<Long> link, long input) {
    return lookupCosts.getOrDefault(new Lookup(link, input), 0.0);
  }

  /** The largest factor by which the latest counts have raised an estimate. */
  public double largestRise() {
    return largestRise;
  }

  /** The largest factor by which the latest counts have lowered an estimate. */
  public double largestFall() {
    return largestFall;
  }

  /** The inputs that a correction is about. */
  public Stream<Long> inputs() {
    return Stream.of(
            inputRows.keySet().stream(),
            matches.values().stream().map(Matches::input),
            lookupCosts.keySet().stream().map(Lookup::input))
        .flatMap(ids -> ids);
  }

  /**
   * What a join of these inputs is taken to cost on rows at least. Its other estimates are likely
   * to be wrong too, and they matter much less on batches.
   */
  public double leastRowCost() {
    return leastRowCost;
  }

  /** Adds the counts of a plan that was made with these corrections. */
  public Corrections with(List<Observation> observations, Execution execution, long leastRowCost) {
    Corrections next = new Corrections();
    next.leastRowCost = (double) leastRowCost;
    next.inputRows.putAll(inputRows);
    next.matches.putAll(matches);
    next.lookupCosts.putAll(lookupCosts);
    Map<Set<Long>, Double> counted = new HashMap<>();
    for (Observation each : observations) {
      if (each.counts().left().complete()) {
        counted.put(each.stage().left(), (double) each.counts().left().rows());
      }
    }
    Map<Set<Long>, Double> sizes = new HashMap<>();
    observations.stream()
        .sorted(Comparator.comparingInt(each -> each.stage().left().size()))
        .forEach(each -> next.learn(each.stage(), each.counts(), counted, sizes, execution));
    return next;
  }

  /** {@code sizes} has the expected rows of the earlier stages, and receives those of this one. */
  private void learn(
      JoinStage stage,
      JoinCounts counts,
      Map<Set<Long>, Double> counted,
      Map<Set<Long>, Double> sizes,
      Execution execution) {
    double left =
        stage.left().size() == 1
            ? learnInput(stage.left().iterator().next(), stage.leftRows(), counts.left())
            : size(counts.left(), sizes.getOrDefault(stage.left(), stage.leftRows()));
    double input = learnInput(stage.input(), stage.inputRows(), counts.input());
    double expected = stage.rows() * (left / stage.leftRows()) * (input / stage.inputRows());
    Set<Long> joined = new HashSet<>(stage.left());
    joined.add(stage.input());
    double rows =
        counts.output().complete() || !counted.containsKey(joined)
            ? output(counts, left, expected)
            : counted.get(joined);
    sizes.put(joined, rows);
    if (counts.left().complete() && counts.left().rows() == 0) {
      return;
    }
    if (corrects(rows, expected)) {
      matches.put(stage.link(), new Matches(stage.input(), input, Math.max(0.5, rows) / left));
    }
    double work = (double) counts.lookupWork(execution);
    double planned = left * stage.lookupCost();
    if (planned > 0 && work > TOLERANCE * stage.lookupCost() * counts.lookups()) {
      double total = work * left / (double) counts.lookups();
      if (!counts.output().complete() && counts.lookups() == counts.left().rows()) {
        total = Math.max(total, work > planned ? EXTRAPOLATION * work : 0);
      }
      if (corrects(total, planned)) {
        lookupCosts.put(new Lookup(stage.link(), stage.input()), total / left);
      }
    }
  }

  private double learnInput(long input, double estimate, JoinCounts.Count count) {
    double rows = size(count, estimate);
    if (!corrects(rows, estimate)) {
      return count.complete() ? rows : estimate;
    }
    inputRows.put(input, rows);
    return rows;
  }

  private static double size(JoinCounts.Count count, double estimate) {
    double rows = (double) count.rows();
    return count.complete()
        ? Math.max(0.5, rows)
        : rows > Math.max(1, estimate) ? EXTRAPOLATION * rows : estimate;
  }

  /** The left rows so far are a sample, unless they have all gone into a hash table. */
  private static double output(JoinCounts counts, double left, double expected) {
    double read = (double) counts.left().rows();
    double found = (double) counts.output().rows();
    if (counts.left().complete()
        || read == 0
        || Math.max(found, expected * read / left) < SIGNIFICANT_ROWS) {
      return size(counts.output(), expected);
    }
    double ofSample = Math.max(0.5, found) * left / read;
    return found > expected ? Math.max(ofSample, EXTRAPOLATION * found) : ofSample;
  }

  private boolean corrects(double value, double estimate) {
    if (Math.max(value, estimate) < SIGNIFICANT_ROWS
        || (value < TOLERANCE * estimate && estimate < TOLERANCE * value)) {
      return false;
    }
    largestRise = Math.max(largestRise, value / estimate);
    largestFall = Math.max(largestFall, estimate / value);
    return true;
  }
}
