package io.polarj.verify.workload;

import io.polarj.verify.workload.History.Append;
import io.polarj.verify.workload.History.Outcome;
import io.polarj.verify.workload.StatusWatch.Sample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Compares what the clients saw during one round with what the status reported. */
final class Availability {
  /** A transaction or a pause that takes longer justifies a status of "not writable". */
  private static final long NOTICEABLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final long startNanos;
  private final long endNanos;
  private final List<Append> appends;
  private final List<Long> otherFailures;
  private final List<Sample> samples;

  /** {@code otherFailures}: the times of the errors of other writing clients. */
  Availability(
      long startNanos,
      long endNanos,
      Collection<Append> appends,
      List<Long> otherFailures,
      List<Sample> samples) {
    this.startNanos = startNanos;
    this.endNanos = endNanos;
    this.appends = appends.stream().filter(append -> within(append.endNanos())).toList();
    this.otherFailures = otherFailures;
    this.samples = samples.stream().filter(sample -> within(sample.nanos())).toList();
  }

  private boolean within(long nanos) {
    return nanos > startNanos && nanos <= endNanos;
  }

  long longestTransactionNanos() {
    return appends.stream()
        .mapToLong(append -> append.endNanos() - append.startNanos())
        .max()
        .orElse(endNanos - startNanos);
  }

  /** The periods longer than the tolerance in which the status was wrong. */
  List<String> wrongStatus(long toleranceNanos) {
    List<String> findings = new ArrayList<>();
    Long claimStart = null;
    for (int i = 0; i < samples.size(); i++) {
      Sample sample = samples.get(i);
      if (claimStart == null || sample.writable() != samples.get(i - 1).writable()) {
        claimStart = sample.nanos();
      }
      long from = sample.nanos() - toleranceNanos;
      if (claimStart > from) {
        continue;
      }
      if (sample.writable() ? !committed(from, sample.nanos()) : !disturbed(from, sample.nanos())) {
        findings.add(
            "after %d ms, the status had been %s for %d ms"
                .formatted(
                    TimeUnit.NANOSECONDS.toMillis(sample.nanos() - startNanos),
                    sample.writable()
                        ? "writable without any commit"
                        : "not writable without any error or delay",
                    TimeUnit.NANOSECONDS.toMillis(toleranceNanos)));
        claimStart = null;
      }
    }
    return findings;
  }

  private boolean committed(long from, long to) {
    return appends.stream()
        .anyMatch(append ->
            append.outcome() == Outcome.COMMITTED
                && append.endNanos() > from
                && append.endNanos() <= to);
  }

  private boolean disturbed(long from, long to) {
    return LongStream.iterate(from, at -> at + NOTICEABLE_NANOS <= to, at -> at + NOTICEABLE_NANOS)
            .anyMatch(at -> !committed(at, at + NOTICEABLE_NANOS))
        || otherFailures.stream().anyMatch(nanos -> nanos > from && nanos <= to)
        || appends.stream()
            .filter(append -> append.endNanos() > from && append.startNanos() <= to)
            .anyMatch(append ->
                append.outcome() != Outcome.COMMITTED
                    || append.endNanos() - append.startNanos() > NOTICEABLE_NANOS);
  }
}
