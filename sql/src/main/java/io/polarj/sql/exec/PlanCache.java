package io.polarj.sql.exec;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.polarj.sql.exec.statement.StatementPlan;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.StatementSize;
import io.polarj.sql.memory.HeapSize;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/** Plans of all sessions. Thread-safe. */
final class PlanCache {
  /** Each of the two caches may use this much of the heap, by its estimates. */
  private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 24;

  /** A view can give a short statement many of these. */
  private static final long SUBQUERY_OR_TABLE_BYTES = 1024;

  private static final long CONTEXT_BYTES = 64;

  /** Outdated entries are looked for once in this many additions, and only after DDL. */
  private static final int ADDITIONS_PER_SWEEP = 256;

  private record Text(String session, String sql, int parameterCount) {}

  /** {@code number} rises with each plan. */
  record Entry(StatementPlan plan, PlanSubject subject, long number) {}

  private final Cache<PlanKey, Entry> plans;
  private final Cache<Text, ParameterContexts> contexts;
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();

  private final AtomicLong additions = new AtomicLong();
  private final AtomicLong numbers = new AtomicLong();
  private volatile long sweptVersion;

  PlanCache(int entriesMax) {
    long minBytes = MAX_BYTES / entriesMax;
    plans =
        Caffeine.newBuilder()
            .maximumWeight(MAX_BYTES)
            .<PlanKey, Entry>weigher((key, entry) -> weight(bytes(key, entry.plan()), minBytes))
            .build();
    contexts =
        Caffeine.newBuilder()
            .maximumWeight(MAX_BYTES)
            .<Text, ParameterContexts>weigher((key, _) ->
                weight(HeapSize.of(key.sql()) + CONTEXT_BYTES * key.parameterCount(), minBytes))
            .build();
  }

  private static long bytes(PlanKey key, StatementPlan plan) {
    return StatementSize.of(key.text(), LexerOptions.CLIENT).treeBytes(plan.columns().size())
        + SUBQUERY_OR_TABLE_BYTES
            * (plan.basis().subQueries().size() + plan.basis().tables().size());
  }

  private static int weight(long bytes, long minBytes) {
    return Math.clamp(Math.max(bytes, minBytes), 1, Integer.MAX_VALUE);
  }

  /** Saves a binding for each argument of a CALL, and for each session after DDL. */
  ParameterContexts contexts(String sessionKey, PreparedStatementPlan statement) {
    Text key = new Text(sessionKey, statement.cacheText(), statement.parameterCount());
    return Objects.requireNonNullElse(contexts.getIfPresent(key), ParameterContexts.UNKNOWN);
  }

  StatementPlan get(PlanKey key) {
    Entry entry = plans.getIfPresent(key);
    StatementPlan plan = entry == null ? null : entry.plan();
    boolean usable = plan != null && plan.basis().current();
    (usable ? hits : misses).increment();
    return usable ? plan : null;
  }

  void put(PlanKey key, StatementPlan plan, PlanSubject subject) {
    plans.put(key, new Entry(plan, subject, numbers.incrementAndGet()));
  }

  /** The newest selected plan. One that was made for unusual values is the last resort. */
  Optional<Entry> newest(Predicate<PlanSubject> selected) {
    return plans.asMap().entrySet().stream()
        .filter(cached -> selected.test(cached.getValue().subject()))
        .max(
            Comparator.comparing(
                    (Map.Entry<PlanKey, Entry> cached) -> cached.getKey().sizeClasses().isEmpty())
                .thenComparingLong(cached -> cached.getValue().number()))
        .map(Map.Entry::getValue);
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
      plans.asMap().values().removeIf(entry -> !entry.plan().basis().catalog().current());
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
