package io.polarj.polarctrl.raft;

import io.polarj.platform.Hashes;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.MemoryCtrlStore;
import io.polarj.polarctrl.store.StoreException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Applies the committed log to a {@link MemoryCtrlStore}, and saves that in snapshots. Thread-safe.
 *
 * <p>An entry names the term for which its author loaded the state, and is rejected if it was
 * appended in another. So a delayed write of an earlier owner changes nothing, even if the same
 * instance has been elected again.
 */
final class StoreStateMachine extends BaseStateMachine {
  /** The largest entry. A chunk with three replicas takes 28 bytes. */
  static final int MAX_ENTRY_BYTES = 3 << 20;

  private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();
  private final Consumer<Throwable> onLogFailure;
  private MemoryCtrlStore state = new MemoryCtrlStore();
  private volatile boolean written;

  StoreStateMachine(Consumer<Throwable> onLogFailure) {
    this.onLogFailure = onLogFailure;
  }

  /** With {@code onlyFirst}, the write is rejected unless the store is still unwritten. */
  static byte[] entry(long term, boolean onlyFirst, StoreWrite write) {
    MessageWriter out = new MessageWriter().putLong(term).putBoolean(onlyFirst);
    StoreFormat.write(out, write);
    if (out.length() > MAX_ENTRY_BYTES) {
      throw new StoreException(
          "a change of %d bytes exceeds the built-in store's limit of %d; use fewer or larger chunks"
              .formatted(out.length(), MAX_ENTRY_BYTES),
          null);
    }
    return out.toByteArray();
  }

  /** Whether any write has been applied. Never blocks. */
  boolean written() {
    return written;
  }

  synchronized <T> T read(Function<CtrlStore, T> query) {
    return query.apply(state);
  }

  /** The reply is empty, or the reason for a rejection. An unreadable entry stops the server. */
  @Override
  public synchronized CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    MessageReader in =
        new MessageReader(entry.getStateMachineLogEntry().getLogData().toByteArray());
    String rejection = apply(entry.getTerm(), in.getLong(), in.getBoolean(), StoreFormat.read(in));
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    return CompletableFuture.completedFuture(Message.valueOf(rejection));
  }

  private String apply(long entryTerm, long authorTerm, boolean onlyFirst, StoreWrite write) {
    if (entryTerm != authorTerm) {
      return "another election took place after this instance had loaded the state";
    }
    if (onlyFirst && written) {
      return "the store already holds data";
    }
    try {
      write.applyTo(state);
      written = true;
      return "";
    } catch (StoreException e) {
      return e.getMessage();
    }
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
    onLogFailure.accept(cause);
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return snapshots;
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    snapshots.init(storage);
    reinitialize();
  }

  /** Ratis calls this before it installs the leader's snapshot, and then {@link #reinitialize}. */
  @Override
  public void pause() {
    if (getLifeCycle().compareAndTransition(LifeCycle.State.RUNNING, LifeCycle.State.PAUSING)) {
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    }
  }

  @Override
  public synchronized void reinitialize() throws IOException {
    getLifeCycle().startAndTransition(this::loadSnapshot, IOException.class);
  }

  private void loadSnapshot() throws IOException {
    SingleFileSnapshotInfo snapshot = snapshots.loadLatestSnapshot();
    if (snapshot == null) {
      return;
    }
    Path file = snapshot.getFile().getPath();
    // Ratis does not sync a snapshot that it has received.
    PrivateFiles.sync(file);
    PrivateFiles.sync(file.getParent());
    PrivateFiles.sync(file.getParent().getParent());
    byte[] bytes = Files.readAllBytes(file);
    int length = bytes.length - Integer.BYTES;
    if (length < 0
        || new MessageReader(bytes, length, Integer.BYTES).getInt()
            != Hashes.crc32c(bytes, 0, length)) {
      throw new IOException("the snapshot " + file + " has a wrong checksum");
    }
    MessageReader in = new MessageReader(bytes, 0, length);
    written = in.getBoolean();
    state = new MemoryCtrlStore();
    StoreFormat.read(in).applyTo(state);
    setLastAppliedTermIndex(snapshot.getTermIndex());
  }

  /** Runs on the thread that applies entries, so the state matches the index. */
  @Override
  public long takeSnapshot() throws IOException {
    TermIndex last = getLastAppliedTermIndex();
    MessageWriter out = new MessageWriter().putBoolean(written);
    StoreFormat.write(out, read(StoreWrite::copyOf));
    out.putInt(Hashes.crc32c(out.toByteArray(), 0, out.length()));

    Path file = snapshots.getSnapshotFile(last.getTerm(), last.getIndex()).toPath();
    Path temporary = file.resolveSibling("snapshot.new");
    try (OutputStream stream = Files.newOutputStream(temporary)) {
      stream.write(out.toByteArray());
    }
    PrivateFiles.sync(temporary);
    PrivateFiles.rename(temporary, file);
    FileInfo info = new FileInfo(file, MD5FileUtil.computeAndSaveMd5ForFile(file.toFile()));
    // Ratis prefers an older snapshot to one without this digest, and is about to purge the log.
    PrivateFiles.sync(file.getParent());
    snapshots.updateLatestSnapshot(new SingleFileSnapshotInfo(info, last));
    return last.getIndex();
  }
}
