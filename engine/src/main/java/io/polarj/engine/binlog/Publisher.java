package io.polarj.engine.binlog;

import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.BinlogSettings;
import io.polarj.engine.clock.DatabaseClock;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.trx.Transactions;
import io.polarj.engine.trx.UnpublishedCommits;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Moves committed transactions from undo to the files of the binary log, in commit order, and
 * creates and removes those files. The caller serializes the calls that are not marked as
 * thread-safe.
 *
 * <p>The row of the newest file names the last commit that the log contains, so a transaction is
 * published exactly once, whatever interrupts the work. After an exception, {@link #reload}
 * continues from the stored rows, as a new primary does.
 */
final class Publisher {
  private static final long MAX_BATCH_BYTES = 4 << 20;

  /** A copy of the database continues at the next multiple, so no position names a file in both. */
  private static final long FORK_NUMBER_STEP = 100_000;

  private final Kernel kernel;
  private final Transactions transactions;
  private final UnpublishedCommits unpublished;
  private final Dictionary dictionary;
  private final DatabaseClock clock;
  private final BinlogIndex index;
  private final BooleanSupplier stopping;

  /** Oldest first. */
  private final Deque<StoredFile> files = new ArrayDeque<>();

  private BinlogIndex.History history;
  private FileAppender appender;
  private volatile StoredFile newest;
  private volatile long totalBytes;

  Publisher(
      Kernel kernel,
      Transactions transactions,
      Dictionary dictionary,
      DatabaseClock clock,
      BooleanSupplier stopping) {
    this.clock = clock;
    this.kernel = kernel;
    this.transactions = transactions;
    this.dictionary = dictionary;
    this.stopping = stopping;
    unpublished = transactions.unpublished();
    index = new BinlogIndex(dictionary.tree());
    reload();
    newest = files.peekLast();
    if (newest != null) {
      unpublished.followFrom(newest.endLsn());
    }
  }

  /** The durable state of the newest file, or null. Thread-safe. */
  StoredFile newest() {
    return newest;
  }

  /** The size of all files at the last check of their expiry. Thread-safe. */
  long totalBytes() {
    return totalBytes;
  }

  void reload() {
    appender = null;
    history = index.history();
    files.clear();
    files.addAll(index.files());
    if (!files.isEmpty() && unpublished.following()) {
      unpublished.published(files.getLast().endLsn());
    }
  }

  /** No transaction may be running, apart from prepared ones. */
  void turnOn() {
    history =
        new BinlogIndex.History(
            transactions.table().nextId(), 0, history.nextNumber(), history.executed());
    index.put(history);
    long lsn = kernel.redo().newestLsn();
    createFirstFile(lsn);
    unpublished.followFrom(lsn);
  }

  /** Skips one GTID, so that even a consumer that has all others notices the gap. */
  void turnOff() {
    BinlogFile last = files.getLast().file();
    Map<UUID, Long> executed = last.executed();
    executed.put(last.source(), last.lastTransaction() + 1);
    removeAllFiles(last.number() + 1, executed);
    unpublished.stopFollowing();
    newest = null;
  }

  /** The database is a new copy of another: its own commits will get a new source. */
  void fork() {
    if (history.forkLsn() == 0) {
      history = history.withFork(kernel.redo().newestLsn());
      kernel.log().waitDurable(index.put(history));
    }
  }

  void reset() {
    publishAll(BinlogSettings.UNLIMITED);
    removeAllFiles(1, Map.of());
    createFirstFile(newest.endLsn());
  }

  private void removeAllFiles(long nextNumber, Map<UUID, Long> executed) {
    history = new BinlogIndex.History(history.firstTrxId(), 0, nextNumber, executed);
    SpaceReserve.use(() -> index.put(history));
    while (!files.isEmpty()) {
      removeOldest();
    }
    appender = null;
  }

  void rotate(BinlogSettings settings) {
    publishAll(settings);
    close(files.getLast().file().number() + 1);
    open();
  }

  private void publishAll(BinlogSettings settings) {
    long target = transactions.table().newestEnd();
    do {
      publish(settings);
    } while (newest.endLsn() < target || history.forkLsn() != 0);
  }

  /** Whether a transaction has ended since the last call of {@link #publish}. */
  boolean behind() {
    return newest.endLsn() < transactions.table().newestEnd();
  }

  /** Publishes one batch. Returns whether it had to leave commits for the next. */
  boolean publish(BinlogSettings settings) {
    open();
    long fork = history.forkLsn();
    long target = fork != 0 ? fork : unpublished.completeLsn(kernel.redo()::newestLsn);
    if (fork != 0 ? newest.endLsn() < fork : behind()) {
      long limitBytes = Math.min(settings.fileBytes(), appender.sizeBytes() + MAX_BATCH_BYTES);
      long reached = append(target, limitBytes);
      store(appender.flush(reached, false));
      unpublished.published(reached);
      if (reached < target) {
        rotateIfDue(settings);
        return true;
      }
    }
    if (fork != 0) {
      close(numberAfterFork());
      open();
      return true;
    }
    rotateIfDue(settings);
    return false;
  }

  /** Returns the LSN up to which the commits were appended. */
  private long append(long targetLsn, long limitBytes) {
    for (UnpublishedCommits.Commit commit : unpublished.commits()) {
      if (commit.lsn() > targetLsn) {
        break;
      }
      new TransactionCopy(unpublished, commit).appendTo(appender, history.firstTrxId());
      if (appender.sizeBytes() >= limitBytes) {
        return commit.lsn();
      }
    }
    return targetLsn;
  }

  private void rotateIfDue(BinlogSettings settings) {
    BinlogFile file = newest.file();
    boolean old = clock.nowMicros() / 1000 - newest.createdMillis() >= settings.fileMillis();
    if (history.forkLsn() == 0
        && file.lastTransaction() >= file.firstTransaction()
        && (old || file.sizeBytes() >= settings.fileBytes())) {
      close(file.number() + 1);
      open();
    }
  }

  private long numberAfterFork() {
    return (files.getLast().file().number() / FORK_NUMBER_STEP + 1) * FORK_NUMBER_STEP + 1;
  }

  private void close(long nextNumber) {
    appender.append(BinlogEvent.rotate(BinlogFile.name(nextNumber), BinlogFile.FIRST_EVENT, 0));
    store(appender.flush(newest.endLsn(), true));
    appender = null;
  }

  /** Provides the appender, and completes a rotation or a reset that was interrupted. */
  private void open() {
    if (appender != null) {
      return;
    }
    StoredFile last = files.peekLast();
    if (last == null) {
      createFirstFile(newest.endLsn());
      return;
    }
    BinlogFile file = last.file();
    boolean forking = history.forkLsn() != 0 && last.endLsn() >= history.forkLsn();
    if (!file.closed()) {
      awaitDurable(last, kernel.redo().newestLsn());
      tree(file.id()).truncate(last);
      appender = new FileAppender(tree(file.id()), last, this::beforeWrite);
    } else if (forking) {
      create(numberAfterFork(), file.executed(), UUID.randomUUID(), last.endLsn());
      history = history.withFork(0);
      index.put(history);
    } else {
      create(file.number() + 1, file.executed(), file.source(), last.endLsn());
    }
  }

  private void createFirstFile(long startLsn) {
    create(history.nextNumber(), history.executed(), UUID.randomUUID(), startLsn);
  }

  /** A crash before the file's row is stored leaves a tablespace that the next start removes. */
  private void create(long number, Map<UUID, Long> previous, UUID source, long startLsn) {
    beforeWrite();
    int id = Math.toIntExact(dictionary.reserveIds(1));
    long now = clock.wallMillis();
    BinlogFile empty =
        new BinlogFile(
            id, number, 0, previous, source, previous.getOrDefault(source, 0L), now, false);
    kernel.spaces().create(id);
    try {
      FileTree.create(kernel, id);
      appender =
          new FileAppender(
              tree(id),
              new StoredFile(empty, clock.nowMicros() / 1000, startLsn, startLsn),
              this::beforeWrite);
      appender.appendFileHeader();
      store(appender.flush(startLsn, false));
    } catch (EngineException.NoSpace e) {
      if (index.file(number) == null) {
        kernel.spaces().drop(id);
      }
      throw e;
    }
  }

  private void store(StoredFile stored) {
    long lsn = index.put(stored);
    if (!files.isEmpty() && files.getLast().file().id() == stored.file().id()) {
      files.removeLast();
    }
    files.addLast(stored);
    awaitDurable(stored, lsn);
  }

  private void awaitDurable(StoredFile stored, long lsn) {
    kernel.redo().waitDurable(lsn, stopping);
    newest = stored;
  }

  private void beforeWrite() {
    if (stopping.getAsBoolean()) {
      throw new EngineException.NotServing("the engine is stopping");
    }
    kernel.throttle().awaitSpaceToBegin();
  }

  /** Removes the oldest files while they are too old or the log is too large. */
  void expire(BinlogSettings settings) {
    long bytes = 0;
    for (StoredFile stored : files) {
      bytes += stored.file().sizeBytes();
    }
    totalBytes = bytes;
    while (files.size() > 1) {
      BinlogFile oldest = files.getFirst().file();
      // A consumer must be able to finish a transaction that alone exceeds the limit.
      boolean tooLarge = totalBytes > settings.maxBytes() && files.size() > 2;
      if (!tooLarge && !oldestHasExpired(settings)) {
        return;
      }
      bytes -= oldest.sizeBytes();
      totalBytes = bytes;
      removeOldest();
    }
  }

  /** The times of commits are wall times, so a file's age counts from its successor's creation. */
  private boolean oldestHasExpired(BinlogSettings settings) {
    long closedMillis = files.stream().skip(1).findFirst().orElseThrow().createdMillis();
    return settings.retentionSeconds() != 0
        && clock.hasExpired(closedMillis * 1000, Duration.ofSeconds(settings.retentionSeconds()));
  }

  void purgeBefore(long number) {
    while (files.size() > 1 && files.getFirst().file().number() < number) {
      removeOldest();
    }
  }

  /** Purge removes the tablespace as it does a dropped table's: once no reader can be using it. */
  private void removeOldest() {
    StoredFile oldest = files.getFirst();
    SpaceReserve.use(() -> {
      dictionary.noteDropped(oldest.spaceId(), index.remove(oldest.file().number()));
    });
    files.removeFirst();
    transactions.advance(kernel.redo().newestLsn());
  }

  private FileTree tree(long id) {
    return new FileTree(kernel, kernel.treeLatches(), id);
  }
}
