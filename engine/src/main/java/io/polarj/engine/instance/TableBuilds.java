package io.polarj.engine.instance;

import io.polarj.engine.alter.BuildProgress;
import io.polarj.engine.alter.OnlineBuild;
import io.polarj.engine.alter.SortSpace;
import io.polarj.engine.alter.VectorTraining;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lock.MetadataMode;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.table.BuildTarget;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.Transactions;
import io.polarj.platform.FormatLevel;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs the index builds and table copies of one DDL statement, and decides when writers must wait.
 * Used once, by the statement's thread.
 */
final class TableBuilds implements AutoCloseable {
  /** A backlog of this many undo records is small enough to wait for the writers. */
  private static final long SMALL_BACKLOG = 1000;

  /** The backlog that may build up during that wait without the lock being released again. */
  private static final long MAX_LOCKED_BACKLOG = 10 * SMALL_BACKLOG;

  /** After this many rounds that gain little on the writers, the writers wait for the rest. */
  private static final int MAX_SLOW_ROUNDS = 3;

  /** A quiet change gives up after this many attempts, because it keeps other DDL waiting. */
  private static final int MAX_QUIET_ATTEMPTS = 10;

  private static final Duration QUIET_PAUSE = Duration.ofSeconds(2);

  /** How long a quiet change keeps its table locked while it waits for old snapshots. */
  private static final Duration QUIET_LOCKED_WAIT = Duration.ofMillis(500);

  private final Kernel kernel;
  private final Transactions transactions;
  private final DdlStatement statement;
  private final SortSpace space;
  private final BuildProgress progress;

  /** Null for a statement of a user. */
  private final QuietChange quiet;

  /** The builds that must still catch up with the writers. */
  private final Map<PreparedChange, OnlineBuild> online = new LinkedHashMap<>();

  /** Writers may be waiting for the build, so it must not queue behind heavy statements. */
  private boolean catchingUp;

  TableBuilds(
      Kernel kernel,
      Transactions transactions,
      DdlStatement statement,
      SortSpace space,
      QuietChange quiet) {
    this.quiet = quiet;
    this.kernel = kernel;
    this.transactions = transactions;
    this.statement = statement;
    this.space = space;
    progress =
        new BuildProgress(statement.owner()::waitState, this::checkMayContinue, this::takeTurn);
  }

  private void checkMayContinue() {
    statement.checkInterrupted();
    if (quiet != null) {
      quiet.checkNotCancelled();
    }
    kernel.throttle().awaitSpaceToBegin();
  }

  private void takeTurn() {
    if (statement.client() != null && !catchingUp) {
      statement.client().buildContinues();
    }
  }

  private void runOnWorker(Runnable task) {
    if (statement.client() == null) {
      task.run();
    } else {
      statement.client().runBuildTask(task);
    }
  }

  private void run(Consumer<SortSpace> phase) {
    statement.runBuild(
        space.memoryBytes(), bytes -> phase.accept(new SortSpace(space.files(), bytes)));
  }

  private void catchUp() {
    online.values().forEach(this::catchUp);
  }

  private void catchUp(OnlineBuild build) {
    catchingUp = true;
    run(build::catchUp);
    catchingUp = false;
  }

  /** Gives the VECTOR indexes among those that will be built the centroids that suit the rows. */
  TableDef train(TableDef table, Predicate<IndexDef> built, Supplier<EngineTable> source) {
    if (table.indexes().stream()
        .filter(built)
        .noneMatch(index -> index.kind() == IndexKind.VECTOR)) {
      return table;
    }
    TableDef[] trained = {table};
    statement.runScan(
        () -> trained[0] = new VectorTraining(source.get(), progress).trained(table, built));
    return trained[0];
  }

  /** A quiet change must stay valid for older snapshots. */
  boolean allowsStages() {
    return quiet == null && kernel.formatLevel().atLeast(FormatLevel.V0_7);
  }

  /** Fills the trees of a change from the rows committed so far. */
  void load(PreparedChange change, BuildTarget target) {
    if (!target.repeatable()) {
      statement.lock(List.of(change.oldName()), MetadataMode.SHARED_NO_WRITE);
    }
    OnlineBuild.Context context =
        new OnlineBuild.Context(transactions, this::openSnapshot, progress, this::runOnWorker);
    OnlineBuild build = new OnlineBuild(target, context, change.checkpoint());
    online.put(change, build);
    if (quiet != null) {
      quiet.history().cover(build, target.sources().get(0).data(), progress);
    }
    run(build::load);
    if (statement.blocksWriters(change.oldName())) {
      complete(change);
    }
  }

  private EngineTransaction openSnapshot() {
    // A commit releases its locks before it is durable, and snapshots see only durable commits.
    kernel.redo().waitDurable(transactions.table().newestEnd());
    EngineTransaction reader = transactions.begin(IsolationLevel.REPEATABLE_READ, true);
    reader.client(statement.client());
    reader.openSnapshot();
    return reader;
  }

  /** Brings all builds up to date. On return the statement blocks the writers of the tables. */
  void finish(List<ObjectName> tables) {
    if (quiet != null) {
      lockQuietly(tables);
    } else {
      blockWriters(tables);
    }
    for (PreparedChange change : List.copyOf(online.keySet())) {
      catchUp(online.get(change));
      complete(change);
    }
  }

  private void blockWriters(List<ObjectName> tables) {
    int slowRounds = 0;
    long previous = Long.MAX_VALUE;
    while (slowRounds < MAX_SLOW_ROUNDS && !blockWritersIfClose(tables)) {
      long backlog = backlog();
      if (backlog > previous - previous / 4) {
        slowRounds++;
      }
      previous = backlog;
      catchUp();
    }
    statement.lock(tables, MetadataMode.SHARED_NO_WRITE);
  }

  private void lockQuietly(List<ObjectName> tables) {
    for (int attempt = 0; attempt < MAX_QUIET_ATTEMPTS; attempt++) {
      if (catchUpAndAwaitSnapshots(QUIET_PAUSE)) {
        if (statement.tryLockExclusively(
            tables,
            () -> backlog() <= MAX_LOCKED_BACKLOG && catchUpAndAwaitSnapshots(QUIET_LOCKED_WAIT))) {
          return;
        }
        quiet.pause(QUIET_PAUSE);
      }
    }
    throw new EngineException.LockWaitTimeout("a table that long transactions may still read");
  }

  /** Returns whether the builds are valid for every open snapshot. */
  private boolean catchUpAndAwaitSnapshots(Duration limit) {
    catchUp();
    return quiet.awaitSnapshots(
        online.values().stream().mapToLong(OnlineBuild::builtLsn).max().orElse(0), limit);
  }

  BuildProgress progress() {
    return progress;
  }

  /** The wait for the lock can end with the commit of a large transaction. */
  private boolean blockWritersIfClose(List<ObjectName> tables) {
    return backlog() <= SMALL_BACKLOG
        && statement.lockIf(
            tables, MetadataMode.SHARED_NO_WRITE, () -> backlog() <= MAX_LOCKED_BACKLOG);
  }

  private long backlog() {
    return online.values().stream().mapToLong(OnlineBuild::backlog).max().orElse(0);
  }

  private void complete(PreparedChange change) {
    try (OnlineBuild build = online.remove(change)) {
      change.built(build.builtLsn(), quiet != null);
    }
  }

  @Override
  public void close() {
    online.values().forEach(OnlineBuild::close);
    statement.owner().waitState(null);
  }
}
