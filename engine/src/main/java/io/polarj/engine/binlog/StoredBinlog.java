package io.polarj.engine.binlog;

import io.polarj.engine.api.Binlog;
import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.Transactions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Reads the files of the binary log, on a primary or a replica. Thread-safe. */
abstract sealed class StoredBinlog implements Binlog permits PrimaryBinlog, ReplicaBinlog {
  private static final long POLL_NANOS = 1_000_000L;

  private final Transactions transactions;
  private final BinlogIndex index;

  StoredBinlog(Transactions transactions, Dictionary dictionary) {
    this.transactions = transactions;
    index = new BinlogIndex(dictionary.tree());
  }

  abstract FileTree tree(long id);

  /** The part of a stored file that is durable, or null. */
  abstract StoredFile durable(StoredFile stored);

  /** No commit that this node knows of has a higher LSN. */
  abstract long newestCommitLsn();

  /** Called while a reader waits for the publisher. Returns why it is stalled, if that is known. */
  abstract Optional<String> urgePublisher();

  final BinlogIndex index() {
    return index;
  }

  final List<StoredFile> durableFiles() {
    return index.files().stream().map(this::durable).filter(Objects::nonNull).toList();
  }

  @Override
  public final List<BinlogFile> files() {
    return durableFiles().stream().map(StoredFile::file).toList();
  }

  @Override
  public final BinlogFile file(long number) {
    return Optional.ofNullable(index.file(number))
        .map(this::durable)
        .map(StoredFile::file)
        .orElse(null);
  }

  @Override
  public final BinlogFile awaitPosition(
      Transaction snapshot, Duration timeout, Runnable cancelCheck) {
    long lsn = snapshot == null ? Long.MAX_VALUE : ((EngineTransaction) snapshot).snapshot();
    return awaitPositionAt(lsn, timeout, cancelCheck);
  }

  @Override
  public final BinlogFile awaitPositionAt(long lsn, Duration timeout, Runnable cancelCheck) {
    long target = Math.min(lsn, newestCommitLsn());
    long start = System.nanoTime();
    while (enabled()) {
      List<StoredFile> files = durableFiles();
      if (!files.isEmpty() && files.getLast().endLsn() >= target) {
        return lsn == Long.MAX_VALUE ? files.getLast().file() : positionAt(files, lsn);
      }
      Optional<String> stall = urgePublisher();
      if (System.nanoTime() - start > timeout.toNanos()) {
        throw new EngineException.BinlogUnavailable(
            "The binary log has not reached the latest commit within %d s: %s"
                .formatted(timeout.toSeconds(), stall.orElse("check `polarj status` and retry")));
      }
      cancelCheck.run();
      LockSupport.parkNanos(POLL_NANOS);
    }
    return null;
  }

  private BinlogFile positionAt(List<StoredFile> files, long lsn) {
    StoredFile stored =
        files.reversed().stream()
            .filter(each -> each.startLsn() <= lsn)
            .findFirst()
            .orElse(files.getFirst());
    BinlogFile file = stored.file();
    boolean complete = stored.startLsn() <= lsn || file.previous().isEmpty();
    BinlogFile position =
        !complete
            ? null
            : withTree(
                file,
                tree -> {
                  FileTree.Start next = tree.find(lsn, 0);
                  return next == null || next.offset() >= file.sizeBytes()
                      ? file
                      : file.endingAt(
                          next.offset(), next.transaction() - 1, file.modifiedMillis(), false);
                });
    if (position == null) {
      throw new EngineException.BinlogUnavailable(
          "The binary log no longer reaches back to this snapshot; start a new transaction");
    }
    return position;
  }

  @Override
  public final long offsetOf(BinlogFile file, long transaction) {
    FileTree.Start start = withTree(file, tree -> tree.find(0, transaction));
    return start == null ? -1 : start.offset();
  }

  @Override
  public final byte[] read(BinlogFile file, long offset) {
    return withTree(file, tree -> tree.read(file, offset));
  }

  /** Returns null if the file has been removed. A snapshot keeps its tablespace during the read. */
  private <T> T withTree(BinlogFile file, Function<FileTree, T> read) {
    EngineTransaction reader = transactions.begin(IsolationLevel.REPEATABLE_READ, true);
    try {
      reader.openSnapshot();
      return exists(file) ? read.apply(tree(file.id())) : null;
    } catch (EngineException e) {
      // The primary waits for a replica's snapshots only up to a limit.
      if (exists(file)) {
        throw e;
      }
      return null;
    } finally {
      reader.rollback();
    }
  }

  private boolean exists(BinlogFile file) {
    StoredFile stored = index.file(file.number());
    return stored != null && stored.file().id() == file.id();
  }
}
