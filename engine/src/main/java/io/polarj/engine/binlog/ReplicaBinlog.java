package io.polarj.engine.binlog;

import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.kernel.ReplicaKernel;
import io.polarj.engine.trx.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The binary log as a replica or a standby reads it: everything that it has applied is durable. */
public final class ReplicaBinlog extends StoredBinlog {
  private final ReplicaKernel kernel;
  private final Set<Long> opened = ConcurrentHashMap.newKeySet();
  private final List<Long> dropped = new ArrayList<>();
  private volatile long newestCommitLsn;

  /** {@code newestCommitLsn} covers the commits before the redo that this replica applies. */
  public ReplicaBinlog(
      ReplicaKernel kernel,
      Transactions transactions,
      Dictionary dictionary,
      long newestCommitLsn) {
    super(transactions, dictionary);
    this.kernel = kernel;
    this.newestCommitLsn = newestCommitLsn;
  }

  /** The applier calls this for each commit and rollback. */
  public void committed(long lsn) {
    newestCommitLsn = Math.max(newestCommitLsn, lsn);
  }

  /** The applier calls this for each FILE_DROP record. */
  public void spaceDropped(long id) {
    if (opened.remove(id)) {
      dropped.add(id);
    }
  }

  /** The applier calls this between steps of redo, when it holds no page. */
  public void releaseDroppedFiles() {
    for (long id : dropped) {
      kernel.dropSpace(Math.toIntExact(id));
      kernel.treeLatches().remove(id);
    }
    dropped.clear();
  }

  @Override
  public boolean enabled() {
    return index().hasFiles();
  }

  @Override
  FileTree tree(long id) {
    opened.add(id);
    return new FileTree(kernel, kernel.treeLatches(), id);
  }

  @Override
  StoredFile durable(StoredFile stored) {
    return stored;
  }

  @Override
  long newestCommitLsn() {
    return Math.min(newestCommitLsn, kernel.appliedLsn());
  }

  @Override
  Optional<String> urgePublisher() {
    return Optional.empty();
  }
}
