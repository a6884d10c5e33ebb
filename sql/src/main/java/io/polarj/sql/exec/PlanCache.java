package io.polarj.sql.exec;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.polarj.sql.exec.statement.StatementPlan;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Plans of all sessions. Thread-safe. */
final class PlanCache {
  /** A longer statement counts as several entries, because its plan is proportionally larger. */
  private static final int ENTRY_CHARACTERS = 256;

  /** Outdated entries are looked for once in this many additions, and only after DDL. */
  private static final int ADDITIONS_PER_SWEEP = 256;

  private record Text(String session, String sql, int parameterCount) {}

  private final Cache<PlanKey, StatementPlan> plans;
  private final Cache<Text, ParameterContexts> contexts;
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();

  private final AtomicLong additions = new AtomicLong();
  private volatile long sweptVersion;

  PlanCache(int entriesMax) {
    plans =
        Caffeine.newBuilder()
            .maximumWeight(entriesMax)
            .<PlanKey, StatementPlan>weigher(
                (key, plan) -> 1 + key.text().length() / ENTRY_CHARACTERS)
            .build();
    contexts =
        Caffeine.newBuilder()
            .maximumWeight(entriesMax)
            .<Text, ParameterContexts>weigher((key, _) -> 1 + key.sql().length() / ENTRY_CHARACTERS)
            .build();
  }

  /** Saves a binding for each argument of a CALL, and for each session after DDL. */
  ParameterContexts contexts(String sessionKey, PreparedPlan statement) {
    Text key = new Text(sessionKey, statement.sql(), statement.parameterCount());
    return Objects.requireNonNullElse(contexts.getIfPresent(key), ParameterContexts.UNKNOWN);
  }

  StatementPlan get(PlanKey key) {
    StatementPlan plan = plans.getIfPresent(key);
    boolean usable = plan != null && plan.basis().current();
    (usable ? hits : misses).increment();
    return usable ? plan : null;
  }

  void put(PlanKey key, StatementPlan plan) {
    plans.put(key, plan);
  }

  void put(String sql, ParameterContexts inferred) {
    contexts.put(new Text(inferred.sessionKey(), sql, inferred.list().size()), inferred);
  }

  /**
   * Counts an addition, and occasionally removes the outdated entries. They would otherwise keep
   * the definitions of dropped tables, and past versions of the catalog, until the cache is full.
   */
  void sweepIfDue(long catalogVersion) {
    if (additions.incrementAndGet() % ADDITIONS_PER_SWEEP == 0 && catalogVersion != sweptVersion) {
      sweptVersion = catalogVersion;
      plans.asMap().values().removeIf(plan -> !plan.basis().catalog().current());
      contexts.asMap().values().removeIf(inferred -> inferred.catalogVersion() < catalogVersion);
    }
  }

  long size() {
    return plans.estimatedSize();
  }

  long hits() {
    return hits.sum();
  }

  long misses() {
    return misses.sum();
  }
}
