package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.journal.DataImages;
import io.polarj.pfs.volume.journal.JournalWriter;
import io.polarj.pfs.volume.journal.NewData;
import io.polarj.pfs.volume.lock.VolumeLock;
import io.polarj.pfs.volume.meta.Change;
import io.polarj.pfs.volume.meta.InodeState;
import io.polarj.pfs.volume.meta.Namespace;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntSupplier;

/**
 * The in-memory metadata of a mounted volume, under one lock that is never held during I/O. A
 * change is applied and queued for the journal under the lock, and its caller waits for durability
 * outside it. A mount without a journal writer is read-only.
 */
final class VolumeMetadata {
  /** The state of a read-write mount, set as a whole when the mount becomes the writer. */
  record Writer(JournalWriter journal, Blocks blocks, IndexGrowth index, VolumeLock ownership) {}

  /** A function that runs under the lock. It runs again after it has met an unread object. */
  @FunctionalInterface
  interface Lookup<T> {
    T in(Namespace namespace) throws PfsException;
  }

  /** Makes a change under the lock. Returns the ticket to wait for, or null if nothing changed. */
  @FunctionalInterface
  interface Mutation {
    JournalWriter.Ticket in(Namespace namespace) throws PfsException;
  }

  /** Adding an extent may merge two that are stored in different objects. */
  private static final int OBJECTS_OF_AN_EXTENT = 2;

  private final Clock clock;

  /** The restore count that the device currently knows. */
  private final IntSupplier restores;

  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private volatile Namespace namespace;
  private volatile Writer writer;

  /** Set permanently once the writer has taken over the volume. */
  private volatile boolean writable;

  private volatile boolean closed;
  private volatile boolean isStale;
  private volatile DataImages inJournal = DataImages.NONE;
  private final SlotGrowth slotGrowth = new SlotGrowth(this);
  private final SlotLoader slotLoader;

  /** Set permanently if a writer finds that the metadata contradicts itself. */
  private volatile PfsException damage;

  VolumeMetadata(Namespace namespace, DeviceIo io, Names.Refresh followJournal, Clock clock) {
    this.namespace = namespace;
    this.restores = io.device()::restores;
    this.slotLoader = new SlotLoader(io, this, followJournal);
    this.clock = clock;
  }

  /**
   * Becomes the writer, and finishes the frees that a crash interrupted: orphaned files and pending
   * truncations. No file can change until that is durable. After a failure, the mount is read-only
   * again and must reload.
   */
  void own(Namespace loaded, Writer becomes) throws IOException {
    try {
      withReadLock(_ -> loaded.orphans()); // reads them
      JournalWriter.Ticket last = finishInterruptedFrees(loaded, becomes);
      if (last != null) {
        await(becomes, last.number());
      }
      writable = true;
    } finally {
      if (!writable) {
        disown();
      }
    }
  }

  private void disown() {
    lock.writeLock().lock();
    try {
      markStale(); // the in-memory state may not be durable
      writer = null;
    } finally {
      lock.writeLock().unlock();
    }
  }

  private JournalWriter.Ticket finishInterruptedFrees(Namespace loaded, Writer as)
      throws PfsException {
    JournalWriter.Ticket last = null;
    lock.writeLock().lock();
    try {
      replace(loaded, as);
      for (InodeState orphan : loaded.orphans()) {
        boolean stays = orphan.inUse() && !orphan.version().isBeingFreed();
        last = stays ? last : submitRemoval(orphan);
      }
      for (InodeState inode : loaded.truncating()) {
        last = submitTruncation(inode, inode.size(), inode.modifiedMillis());
      }
      return last;
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Installs reloaded metadata. Open files stay open. */
  void replace(Namespace loaded, Writer becomes) {
    lock.writeLock().lock();
    try {
      if (loaded != namespace) {
        loaded.adoptHandles(namespace);
      }
      namespace = loaded;
      writer = becomes;
      inJournal = becomes == null ? inJournal : DataImages.NONE;
      isStale = false;
    } finally {
      lock.writeLock().unlock();
    }
  }

  /**
   * On a read-only mount, the file data in the journal that may not be in place. A reader must get
   * it after the file's version, and the follower must set it before.
   */
  DataImages inJournal() {
    return inJournal;
  }

  void inJournal(DataImages newest) {
    inJournal = newest;
  }

  /**
   * Marks the metadata as stale, because the journal does not continue from it. Only {@link
   * #replace} clears the mark.
   */
  void markStale() {
    isStale = true;
  }

  /** Stops using metadata that is inconsistent. A reader loads it again. */
  void distrust(PfsException cause) {
    if (writer == null) {
      markStale();
    } else {
      damage = cause;
    }
  }

  /** Whether all objects have been read. */
  boolean isComplete() {
    lock.readLock().lock();
    try {
      return namespace.isComplete();
    } finally {
      lock.readLock().unlock();
    }
  }

  SlotLoader slotLoader() {
    return slotLoader;
  }

  boolean isStale() {
    return isStale || (!writable && restores() != restores.getAsInt());
  }

  /** The volume's restore count when this metadata was loaded. */
  int restores() {
    return namespace.restores();
  }

  long nowMillis() {
    return clock.wallMillis();
  }

  boolean readOnly() {
    return !writable;
  }

  boolean closed() {
    return closed;
  }

  /** Makes all later operations fail. */
  void close() {
    closed = true;
    slotLoader.stop();
  }

  /** Null on a read-only mount. */
  Writer writer() {
    return writer;
  }

  long volumeBytes() {
    return namespace.volumeBytes();
  }

  void checkOpen() throws PfsException {
    if (closed) {
      throw new PfsException(Errno.ENODEV, "the volume is no longer mounted");
    }
    PfsException cause = damage;
    if (cause != null) {
      throw new PfsException(cause.errno(), cause.reason(), cause);
    }
  }

  Writer checkWritable(String path) throws PfsException {
    checkOpen();
    if (!writable) {
      throw new PfsException(Errno.EROFS, path + ": the volume is mounted read-only");
    }
    Writer now = writer;
    now.ownership().check();
    return now;
  }

  <T> T withReadLock(Lookup<T> lookup) throws PfsException {
    return under(lock.readLock(), lookup);
  }

  private <T> T under(Lock held, Lookup<T> lookup) throws PfsException {
    while (true) {
      Namespace.UnreadException missing;
      held.lock();
      try {
        return lookup.in(namespace);
      } catch (Namespace.UnreadException e) {
        missing = e;
      } finally {
        held.unlock();
      }
      slotLoader.load(missing);
    }
  }

  /**
   * Makes a change that this mount does not journal, such as opening a handle or applying the
   * writer's transactions.
   */
  <T> T alter(Lookup<T> alteration) throws PfsException {
    return under(lock.writeLock(), alteration);
  }

  /**
   * Changes metadata and waits until that is durable. Errors name {@code what}. The mutation runs
   * again if it needs an unread object or a free slot.
   */
  void mutate(String what, Mutation mutation) throws IOException {
    Writer as = checkWritable(what);
    while (true) {
      try {
        enter(as, mutation);
        return;
      } catch (Namespace.OutOfObjectsException e) {
        slotGrowth.add(what, e.objectCount());
      } catch (Namespace.UnreadException e) {
        slotLoader.load(e);
      }
    }
  }

  /** A failure or a no-op also reveals the current state, so it waits until that is durable. */
  private void enter(Writer as, Mutation mutation) throws IOException {
    PfsException refusal = null;
    long reliedOn;
    lock.writeLock().lock();
    try {
      JournalWriter.Ticket ticket = mutation.in(namespace);
      reliedOn = ticket == null ? as.journal().lastQueued() : ticket.number();
    } catch (PfsException e) {
      refusal = e;
      reliedOn = as.journal().lastQueued();
    } finally {
      lock.writeLock().unlock();
    }
    await(as, reliedOn);
    if (refusal != null) {
      throw refusal;
    }
  }

  /**
   * Waits until a transaction that any thread has queued is durable. The argument is the {@link
   * InodeState#changedBy()} of the state that the caller relies on.
   */
  void awaitChange(long transaction) throws IOException {
    Writer as = writer;
    if (as != null) {
      await(as, transaction);
    }
  }

  /** Like {@link #awaitChange}, for a thread that must not block. */
  void whenDurable(long transaction, IoCallback done) {
    Writer as = writer;
    if (as == null || as.journal().isDurable(transaction)) {
      done.completed(null);
      return;
    }
    Thread.startVirtualThread(() -> {
      IOException failure = null;
      try {
        await(as, transaction);
      } catch (IOException e) {
        failure = e;
      }
      done.completed(failure);
    });
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A release never fails.
  private static void await(Writer as, long transaction) throws IOException {
    if (as.journal().isDurable(transaction)) {
      return;
    }
    as.ownership().check(); // the lock may have been lost during a long wait for storage
    try {
      as.journal().await(transaction);
    } catch (PfsException e) {
      if (e.errno() == Errno.ESTALE) {
        as.ownership().release("its journal could not be written: " + e.getMessage());
      }
      throw e;
    }
  }

  /**
   * Applies and queues a change, within {@link #mutate}. {@code freed} is released once it is
   * durable.
   */
  JournalWriter.Ticket submit(Change change, List<Extent> freed) throws PfsException {
    Blocks blocks = writer.blocks();
    return submit(change, freed.isEmpty() ? () -> {} : () -> blocks.freed(freed));
  }

  JournalWriter.Ticket submit(Change change, Runnable whenDurable) throws PfsException {
    JournalWriter.Ticket ticket = writer.journal().enqueue(change.images(), whenDurable);
    namespace.apply(change.images(), ticket.number());
    return ticket;
  }

  /**
   * Frees an unreachable file, within {@link #mutate}. If that takes several transactions, the file
   * is {@linkplain InodeState.Version#isBeingFreed being freed} from the first to the last.
   */
  JournalWriter.Ticket submitRemoval(InodeState inode) throws PfsException {
    while (inode.map().size() > maxExtentObjects()) {
      Change part = new Change(namespace);
      List<Extent> freed = part.takeBlocks(inode, 0, Integer.MAX_VALUE, maxExtentObjects());
      part.update(inode, 0, inode.modifiedMillis(), 0);
      part.markTruncating(inode);
      submit(part, freed);
    }
    Change change = new Change(namespace);
    List<Extent> freed = inode.map().extents();
    change.removeInode(inode);
    return submit(change, freed);
  }

  /**
   * Shrinks a file. The first transaction changes the size, and the blocks beyond it are freed in
   * as many transactions as the journal requires.
   */
  private JournalWriter.Ticket submitTruncation(InodeState inode, long size, long modifiedMillis)
      throws PfsException {
    int keep = writer.blocks().blocksFor(size);
    int left = inode.map().between(keep, Integer.MAX_VALUE).size();
    while (true) {
      Change change = new Change(namespace);
      List<Extent> freed = change.takeBlocks(inode, keep, Integer.MAX_VALUE, maxExtentObjects());
      left -= freed.size();
      change.update(inode, size, modifiedMillis, inode.links());
      if (left > 0) {
        change.markTruncating(inode);
      }
      JournalWriter.Ticket ticket = submit(change, freed);
      if (left == 0) {
        return ticket;
      }
    }
  }

  /** One object per transaction is left for the inode. */
  private int maxExtentObjects() {
    return writer.journal().maxObjectsPerTransaction() - 1;
  }

  // ---- files

  /** Shrinks a file and waits until that is durable. */
  void truncate(InodeState inode, long size) throws IOException {
    mutate("inode " + inode.id(), now -> submitTruncation(inode, size, clock.wallMillis()));
  }

  /**
   * Frees the blocks [from, to) and waits until that is durable. It is atomic in memory, but a
   * crash may leave it partly done if it takes several transactions.
   */
  void punch(InodeState inode, int from, int to) throws IOException {
    mutate(
        "inode " + inode.id(),
        now -> {
          JournalWriter.Ticket last;
          do {
            Change change = new Change(now);
            // splitting an extent at an edge may need one more object
            List<Extent> freed = change.takeBlocks(inode, from, to, maxExtentObjects() - 1);
            change.update(inode, inode.size(), clock.wallMillis(), inode.links());
            last = submit(change, freed);
          } while (!inode.map().between(from, to).isEmpty());
          return last;
        });
  }

  /**
   * Fills holes of a file with blocks, sets its size, and waits until that is durable. If it takes
   * several transactions, the last one sets the size. After a failure or a crash, the file may own
   * some of {@code added}.
   */
  void updateFile(InodeState inode, List<Extent> added, long size) throws IOException {
    mutate("inode " + inode.id(), now -> submitUpdate(now, inode, added, size));
  }

  private JournalWriter.Ticket submitUpdate(
      Namespace now, InodeState inode, List<Extent> added, long size) throws PfsException {
    List<Extent> left =
        added.stream().filter(extent -> inode.map().volumeBlock(extent.fileBlock()) < 0).toList();
    int atOnce = Math.max(1, (maxExtentObjects() - 1) / OBJECTS_OF_AN_EXTENT);
    while (left.size() > atOnce) {
      Change part = new Change(now);
      part.addBlocks(inode, left.subList(0, atOnce));
      submit(part, List.of());
      left = left.subList(atOnce, left.size());
    }
    Change change = new Change(now);
    if (!left.isEmpty()) {
      change.addBlocks(inode, left);
    }
    change.update(inode, size, clock.wallMillis(), inode.links());
    return submit(change, List.of());
  }

  /**
   * Like {@link #updateFile}, for an append whose data write is in flight and that adds at most one
   * run of blocks.
   */
  void append(InodeState inode, List<Extent> added, long size, NewData data) throws IOException {
    mutate(
        "inode " + inode.id(),
        now -> {
          Change change = new Change(now);
          if (!added.isEmpty()) {
            change.addBlocks(inode, added);
          }
          change.update(inode, size, clock.wallMillis(), inode.links());
          JournalWriter.Ticket ticket = writer.journal().enqueue(change.images(), data, () -> {});
          inode.appended(new InodeState.Appended(data.from(), data.to(), ticket.number()));
          now.apply(change.images(), ticket.number());
          return ticket;
        });
  }

  /** Restores the previous size after an append's data write has failed. */
  void undoAppend(InodeState inode, long size, NewData data) throws IOException {
    mutate(
        "inode " + inode.id(),
        now -> {
          Change change = new Change(now);
          change.update(inode, size, clock.wallMillis(), inode.links());
          return submit(change, data::over);
        });
  }

  /** Whether the newest batch carries data for the range, which recovery would write back. */
  boolean isInJournal(InodeState inode, long offset, long bytes) {
    InodeState.Appended appended = inode.appended();
    return appended != null
        && appended.touches(offset, bytes)
        && writer.journal().hasData(appended.transaction());
  }

  /**
   * Must precede an overwrite of the range, with the file locked. Forces a newer batch if needed.
   */
  void supersede(InodeState inode, long offset, long bytes) throws IOException {
    while (isInJournal(inode, offset, bytes)) {
      Writer as = writer;
      await(as, as.journal().enqueue(new TreeMap<>(), () -> {}).number());
    }
  }

  /** The current state of a handle's inode, which a reload replaces. Null if the file is gone. */
  InodeState current(InodeState inode) throws PfsException {
    return inode.at(namespace) ? inode : withReadLock(now -> now.successor(inode));
  }

  /** Closes a handle. An unlinked file is freed with its last one. */
  void closed(InodeState handle) throws IOException {
    awaitUnlessDeposed(close(handle));
  }

  /** Closes a handle that was never returned because of the error. Does not wait. */
  void abandoned(InodeState handle, IOException why) {
    try {
      close(handle);
    } catch (PfsException e) {
      why.addSuppressed(e);
    }
  }

  private JournalWriter.Ticket close(InodeState handle) throws PfsException {
    return alter(now -> {
      InodeState inode = now.successor(handle);
      if (inode == null || inode.removed()) {
        return null; // a former writer removed it, so its objects and blocks may have been reused
      }
      inode.closed();
      if (writer == null || closed || inode.opens() > 0) {
        return null;
      }
      return inode.links() > 0 ? submitTime(inode) : submitRemovalUnlessUsed(inode);
    });
  }

  private JournalWriter.Ticket submitRemovalUnlessUsed(InodeState inode) throws PfsException {
    return inode.inUse() ? null : submitRemoval(inode);
  }

  /** Drops references to inodes. An unlinked file is freed with its last reference. */
  void forgotten(Map<Long, Long> timesByInode) throws IOException {
    awaitUnlessDeposed(forget(timesByInode));
  }

  /** Drops a reference that was never returned because of the error. Does not wait. */
  void dropReference(InodeState inode, IOException why) {
    try {
      forget(Map.of(inode.id(), 1L));
    } catch (PfsException e) {
      why.addSuppressed(e);
    }
  }

  private JournalWriter.Ticket forget(Map<Long, Long> timesByInode) throws PfsException {
    return alter(now -> {
      JournalWriter.Ticket last = null;
      for (Map.Entry<Long, Long> times : timesByInode.entrySet()) {
        InodeState inode = now.knownInode(times.getKey());
        if (inode == null) {
          continue;
        }
        inode.known(-times.getValue());
        if (writer != null && !closed && inode.links() == 0) {
          JournalWriter.Ticket removal = submitRemovalUnlessUsed(inode);
          last = removal == null ? last : removal;
        }
      }
      return last;
    });
  }

  /** The ticket may be null. */
  private void awaitUnlessDeposed(JournalWriter.Ticket ticket) throws IOException {
    Writer as = writer;
    if (ticket == null || as == null) {
      return; // if this mount did not become the owner, the owner's mount frees the file
    }
    try {
      await(as, ticket.number());
    } catch (PfsException e) {
      if (e.errno() != Errno.ESTALE) {
        throw e;
      } // The next owner freed the file when it mounted.
    }
  }

  /** Journals the modification time of in-place writes, if it is not journaled yet. */
  private JournalWriter.Ticket submitTime(InodeState inode) throws PfsException {
    if (!inode.hasUnjournaledTime()) {
      return null;
    }
    Change change = new Change(namespace);
    change.update(inode, inode.size(), inode.modifiedMillis(), inode.links());
    return submit(change, List.of());
  }

  void saveTimes() throws IOException {
    mutate(
        "times of files",
        now -> {
          List<InodeState> behind = new ArrayList<>();
          for (InodeState inode : now.inodes()) {
            if (inode.hasUnjournaledTime()) {
              behind.add(inode);
            }
          }
          JournalWriter.Ticket last = null;
          for (InodeState inode : behind) {
            last = submitTime(inode);
          }
          return last;
        });
  }
}
