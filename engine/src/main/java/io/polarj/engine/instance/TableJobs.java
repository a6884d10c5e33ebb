package io.polarj.engine.instance;

import io.polarj.engine.alter.SettledTables;
import io.polarj.engine.statistics.StatisticsRefresher;
import org.jspecify.annotations.NullMarked;

/**
 * The background jobs that analyze, rebuild and purge tables. They run only if the server starts
 * them.
 */
@NullMarked
public record TableJobs(
    StatisticsRefresher statisticsRefresher,
    PartitionArchiver archiver,
    LsmShrinker lsmShrinker,
    VectorRetrainer vectorRetrainer,
    RetentionJob retention) {
  static TableJobs of(PrimaryEngine engine, PrimaryComponents components) {
    QuietRebuilds rebuilds =
        new QuietRebuilds(
            components, engine.ddl(), new SettledTables(components.purge, components.flashback));
    StatisticsRefresher refresher =
        new StatisticsRefresher(
            engine,
            components.tables,
            components.statistics,
            components.transactions.metadataLocks(),
            components.kernel.threads());
    return new TableJobs(
        refresher,
        new PartitionArchiver(components, rebuilds),
        new LsmShrinker(components, rebuilds, components.lsmSizes, refresher::refreshes),
        new VectorRetrainer(components, rebuilds),
        new RetentionJob(components, engine.ddl().bin));
  }

  /** Does not wait for the jobs, which may be blocked until the engine aborts their waits. */
  void stop() {
    statisticsRefresher.stop();
    archiver.stop();
    lsmShrinker.stop();
    vectorRetrainer.stop();
    retention.stop();
  }

  void close() {
    statisticsRefresher.close();
    archiver.close();
    lsmShrinker.close();
    vectorRetrainer.close();
    retention.close();
  }
}
