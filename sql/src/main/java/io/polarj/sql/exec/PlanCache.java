package io.polarj.sql.exec;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.concurrent.atomic.LongAdder;

/** Plans of all sessions. An outdated plan stays until it is replaced or evicted. Thread-safe. */
final class PlanCache {
  /** A longer statement counts as several entries, because its plan is proportionally larger. */
  private static final int ENTRY_CHARACTERS = 256;

  private final Cache<PlanKey, StatementPlan> plans;
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();

  PlanCache(int entriesMax) {
    plans =
        Caffeine.newBuilder()
            .maximumWeight(entriesMax)
            .<PlanKey, StatementPlan>weigher(
                (key, plan) -> 1 + key.text().length() / ENTRY_CHARACTERS)
            .build();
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

  void remove(PlanKey key) {
    plans.invalidate(key);
  }

  long hits() {
    return hits.sum();
  }

  long misses() {
    return misses.sum();
  }
}
