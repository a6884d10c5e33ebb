package io.polarj.sql.exec;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.polarj.sql.exec.statement.StatementPlan;
import io.polarj.sql.memory.HeapSize;
import io.polarj.sql.plan.estimate.Corrections;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The plans that have finished after a restart, by the cached plan that they replaced and by the
 * statement's values. An execution with the same values then need not repeat the restart. Entries
 * last no longer than the cached plan. Thread-safe.
 */
@NullMarked
final class CorrectedPlans {
  private static final int MAX_STATEMENTS = 64;
  private static final int MAX_PLANS_PER_STATEMENT = 4;
  private static final long MAX_PARAMETER_BYTES = 16 << 10;

  /** The data may change in favor of the cached plan, so that is tried again after these uses. */
  static final int MAX_USES = 16;

  /** {@code lostWork} is that of the abandoned runs. */
  record Corrected(StatementPlan plan, Corrections corrections, long lostWork) {}

  private record Entry(Object[] parameters, Corrected corrected, AtomicInteger uses) {}

  private final Cache<StatementPlan, List<Entry>> entries =
      Caffeine.newBuilder().weakKeys().maximumSize(MAX_STATEMENTS).build();

  /** Counts one use. */
  @Nullable Corrected take(StatementPlan cached, Object[] parameters) {
    return of(cached)
        .filter(entry -> Arrays.deepEquals(entry.parameters, parameters))
        .findFirst()
        .filter(entry -> entry.uses.incrementAndGet() <= MAX_USES)
        .map(Entry::corrected)
        .filter(corrected -> corrected.plan.basis().current())
        .orElse(null);
  }

  /** Of two concurrent calls for one plan, one may be lost. */
  void keep(StatementPlan cached, Object[] parameters, Corrected corrected) {
    if (HeapSize.of(parameters) <= MAX_PARAMETER_BYTES) {
      Entry newest = new Entry(parameters.clone(), corrected, new AtomicInteger());
      Stream<Entry> others =
          of(cached).filter(entry -> !Arrays.deepEquals(entry.parameters, parameters));
      entries.put(
          cached, Stream.concat(Stream.of(newest), others).limit(MAX_PLANS_PER_STATEMENT).toList());
    }
  }

  private Stream<Entry> of(StatementPlan cached) {
    return Objects.requireNonNullElse(entries.getIfPresent(cached), List.<Entry>of()).stream();
  }
}
