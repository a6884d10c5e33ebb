package io.polarj.replication.replica;

import io.polarj.engine.api.Binlog;
import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionEngine;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** The binary log of a replica, which is read under the lease like rows. Thread-safe. */
final class LeasedBinlog implements Binlog {
  private final TransactionEngine engine;
  private final ServingGate gate;
  private volatile List<BinlogFile> knownFiles = List.of();

  /** {@code engine} begins {@link LeasedTransaction}s. */
  LeasedBinlog(TransactionEngine engine, ServingGate gate) {
    this.engine = engine;
    this.gate = gate;
  }

  private <T> T leased(Function<Binlog, T> read) {
    Transaction transaction = engine.begin(IsolationLevel.READ_COMMITTED, true);
    try {
      return leased((LeasedTransaction) transaction, read);
    } finally {
      transaction.rollback();
    }
  }

  private static <T> T leased(LeasedTransaction transaction, Function<Binlog, T> read) {
    return transaction.read(() -> read.apply(transaction.instance().engine().binlog()));
  }

  @Override
  public boolean enabled() {
    return leased(Binlog::enabled);
  }

  @Override
  public List<BinlogFile> files() {
    return leased(Binlog::files);
  }

  @Override
  public List<BinlogFile> knownFiles() {
    if (gate.open()) {
      knownFiles = files();
    }
    return knownFiles;
  }

  @Override
  public BinlogFile file(long number) {
    return leased(binlog -> binlog.file(number));
  }

  @Override
  public BinlogFile awaitPosition(Transaction snapshot, Duration timeout, Runnable cancelCheck) {
    return snapshot instanceof LeasedTransaction own
        ? leased(own, binlog -> binlog.awaitPosition(own.inner(), timeout, cancelCheck))
        : leased(binlog -> binlog.awaitPosition(null, timeout, cancelCheck));
  }

  @Override
  public long offsetOf(BinlogFile file, long transaction) {
    return leased(binlog -> binlog.offsetOf(file, transaction));
  }

  @Override
  public byte[] read(BinlogFile file, long offset) {
    return leased(binlog -> binlog.read(file, offset));
  }
}
