package io.polarj.pfs.volume.journal;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.IoWait;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.SlotIndex;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.platform.loop.Uninterruptible;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Appends metadata transactions with group commit. A waiting thread that finds no write in flight
 * writes everything queued as one batch, which takes at most a quarter of the ring. When the ring
 * is three quarters full, a checkpoint writes the slots and advances the anchor.
 *
 * <p>After a failed write, the in-memory state is ahead of the volume. The current waiters get the
 * error, and the next waiter retries the write, so the mount recovers as soon as its storage does.
 * Only a newer writer ends it (ESTALE).
 *
 * <ul>
 *   <li>INV-JOURNAL-1: no batch overwrites one that replay needs, from the anchor's on.
 *   <li>INV-JOURNAL-2: a batch whose write failed is rewritten unchanged before any other, because
 *       it may have reached the volume and readers may have applied it.
 *   <li>INV-JOURNAL-3: the newest batch carries all data of durable transactions that may not be in
 *       place yet ({@link NewData}). A new owner thus needs only that batch, and such data must not
 *       be overwritten in place until a newer batch exists ({@link #hasData}).
 * </ul>
 *
 * <p>{@link #enqueue} is called under the namespace's lock, which defines the order, and {@link
 * #await} outside it.
 */
public final class JournalWriter {
  private static final Logger LOG = LoggerFactory.getLogger(JournalWriter.class);
  static final int MAX_BATCH_SECTORS = 256;

  /** The maximum file data in a batch. */
  private static final int MAX_DATA_BYTES = 64 << 10;

  /** A transaction that is queued for the journal. */
  public static final class Ticket {
    private final long number;
    private final NavigableMap<Integer, MetadataObject> change;
    private final NewData data;
    private final Runnable whenDurable;

    private Ticket(
        long number,
        NavigableMap<Integer, MetadataObject> change,
        NewData data,
        Runnable whenDurable) {
      this.number = number;
      this.change = change;
      this.data = data;
      this.whenDurable = whenDurable;
    }

    /** Its sequence number within this mount, from 1. */
    public long number() {
      return number;
    }

    private boolean hasDataInFlight() {
      return data != null && data.inFlight();
    }
  }

  /** An encoded batch, and the transactions whose data it carries. */
  private record Sealed(byte[] bytes, List<Ticket> withData) {
    int sectors() {
      return bytes.length / VolumeLayout.SECTOR;
    }
  }

  /** The newest batch's position, and the transactions whose data it carries. */
  private record Newest(long number, long sector, List<Ticket> withData) {}

  private final DeviceIo io;
  private final SuperBlock superBlock;
  private final SlotImages slots;
  private final IndexWriter index;
  private final IntSupplier highWaterLimit;
  private final IntSupplier blocksEnd;
  private final long ringSectors;

  /** The maximum size of a batch's transactions. */
  private final int maxChangeBytes;

  /** Limits the data in flight, so that it always fits in a batch along with the transactions. */
  private final Semaphore dataBudget;

  private final ArrayDeque<Ticket> queue = new ArrayDeque<>();
  private long lastQueued;

  /**
   * The last durable transaction. All earlier ones are durable too, and their {@link
   * Ticket#whenDurable} actions have run.
   */
  private volatile long durable;

  private boolean writing;
  private int failures;
  private IOException lastFailure;

  /** Whether the last write failed. */
  private boolean failing;

  private volatile Runnable whenWritten = () -> {};
  // The following fields belong to the thread that has set writing.
  private final List<Ticket> group = new ArrayList<>();

  /** The group's batch once its write has been attempted (INV-JOURNAL-2), or null. */
  private Sealed sealed;

  private volatile Newest newest = new Newest(0, 0, List.of());

  private final long epoch;
  private Anchor anchor;
  private long nextBatch;
  private long nextSector;
  private long usedSectors;

  /**
   * Continues after the last batch that replay found. {@code highWaterLimit} and {@code blocksEnd}
   * supply the figures for the next anchor.
   */
  public JournalWriter(
      DeviceIo io,
      SuperBlock superBlock,
      SlotImages slots,
      IndexWriter index,
      Anchor anchor,
      long epoch,
      long nextBatch,
      long nextSector,
      IntSupplier highWaterLimit,
      IntSupplier blocksEnd) {
    this.index = index;
    this.blocksEnd = blocksEnd;
    this.io = io;
    this.superBlock = superBlock;
    this.slots = slots;
    this.anchor = anchor;
    this.epoch = epoch;
    this.nextBatch = nextBatch;
    this.nextSector = nextSector;
    this.highWaterLimit = highWaterLimit;
    this.ringSectors = superBlock.layout().journalBytes() / VolumeLayout.SECTOR;
    this.usedSectors = Math.floorMod(nextSector - anchor.firstSector(), ringSectors);
    int bytes = (int) Math.min(ringSectors / 4, MAX_BATCH_SECTORS) * VolumeLayout.SECTOR;
    int dataBytes = Math.min(MAX_DATA_BYTES, bytes / 3);
    this.dataBudget = new Semaphore(dataBytes);
    this.maxChangeBytes = bytes - dataBytes - Batch.EMPTY_BYTES;
  }

  /** The maximum number of objects in a transaction. Larger changes must be split. */
  public int maxObjectsPerTransaction() {
    return Batch.imagesIn(maxChangeBytes);
  }

  /**
   * Admits the data of an append, which the journal then carries with its transaction until the
   * write completes. Returns null if too much data is in flight.
   */
  public NewData admit(DataImage image, IoWait write) {
    return dataBudget.tryAcquire(image.encodedBytes())
        ? new NewData(image, write, dataBudget)
        : null;
  }

  /** Whether the newest batch carries the transaction's data, which recovery would write back. */
  public boolean hasData(long transaction) {
    return newest.withData.stream().anyMatch(ticket -> ticket.number == transaction);
  }

  /** Sets a listener that the writing thread calls after each batch. */
  public void whenWritten(Runnable listener) {
    whenWritten = listener;
  }

  /**
   * Queues a transaction. {@code whenDurable} runs once it is durable, before any waiter returns.
   * It blocks the journal, so it must not wait, least of all for a journal write.
   */
  public Ticket enqueue(NavigableMap<Integer, MetadataObject> change, Runnable whenDurable)
      throws PfsException {
    return enqueue(change, null, whenDurable);
  }

  /** Queues a transaction with data that {@link #admit} has accepted. */
  public synchronized Ticket enqueue(
      NavigableMap<Integer, MetadataObject> change, NewData data, Runnable whenDurable)
      throws PfsException {
    checkWritable();
    if (Batch.bytesOf(change) > maxChangeBytes) {
      throw new PfsException(
          Errno.EFBIG,
          "a change of "
              + change.size()
              + " metadata objects is too large for the volume's journal, which takes "
              + maxObjectsPerTransaction()
              + " at once; do it in smaller steps");
    }
    Ticket ticket = new Ticket(++lastQueued, change, data, whenDurable);
    queue.add(ticket);
    return ticket;
  }

  /** The number of the newest transaction; 0 before the first. */
  public synchronized long lastQueued() {
    return lastQueued;
  }

  /** Whether the transaction is durable. 0 means no transaction. */
  public boolean isDurable(long number) {
    return number <= durable;
  }

  /**
   * Waits until the transaction is durable, regardless of which thread queued it. If the write
   * fails, this throws and the transaction stays queued.
   */
  public void await(long number) throws PfsException {
    int before = failures();
    while (!isDurable(number)) {
      if (takeOver(number, before)) {
        writeGroup();
      }
    }
  }

  private synchronized int failures() {
    return failures;
  }

  /** Waits for the write in flight. Returns true if the caller must write the next batch. */
  private synchronized boolean takeOver(long number, int before) throws PfsException {
    awaitTurn(() -> isDurable(number) || failures != before);
    if (isDurable(number)) {
      return false;
    }
    if (failures != before) {
      throw failed(lastFailure);
    }
    checkWritable();
    writing = true;
    return true;
  }

  /** Waits, holding the monitor, until no write is in flight or the condition holds. */
  private void awaitTurn(BooleanSupplier over) {
    Uninterruptible.waitWhile(() -> writing && !over.getAsBoolean(), this::wait);
  }

  /** Writes a new batch, even if nothing is queued. */
  public void addBatch() throws PfsException {
    await(enqueue(new TreeMap<>(), () -> {}).number());
  }

  /** Writes the slots and the anchor, which empties the journal. */
  public void checkpoint() throws IOException {
    checkpoint(() -> false);
  }

  /**
   * Writes the final checkpoint. {@code drained} says whether all freed blocks have left quarantine
   * and have been discarded, which the next mount relies on.
   */
  public void conclude(BooleanSupplier drained) throws IOException {
    checkpoint(drained);
  }

  private void checkpoint(BooleanSupplier drained) throws PfsException {
    synchronized (this) {
      awaitTurn(() -> false);
      checkWritable();
      writing = true;
    }
    run(() -> writeSlotsAndAnchor(drained.getAsBoolean()));
  }

  private boolean deposed() {
    return lastFailure instanceof PfsException known && known.errno() == Errno.ESTALE;
  }

  private void checkWritable() throws PfsException {
    if (deposed()) {
      throw failed(lastFailure);
    }
  }

  @FunctionalInterface
  private interface Step {
    void run() throws IOException;
  }

  /** Runs a step as the only writing thread. */
  private void run(Step step) throws PfsException {
    IOException error = null;
    try {
      step.run();
    } catch (IOException e) {
      error = e;
    } finally {
      ended(error);
    }
    if (error != null) {
      throw failed(error);
    }
  }

  /** Lets the next thread write. */
  private synchronized void ended(IOException error) {
    writing = false;
    if (error != null) {
      failures++;
      lastFailure = error;
      if (!failing) {
        // Every switchover deposes a mount.
        LOG.atLevel(deposed() ? Level.INFO : Level.WARN).log("{}", failed(error).reason());
      }
      failing = true;
    }
    notifyAll();
  }

  private static PfsException failed(IOException error) {
    PfsException known =
        error instanceof PfsException e ? e : new PfsException(Errno.EIO, error.getMessage());
    String what =
        known.errno() == Errno.ESTALE
            ? "this mount can no longer change the volume: "
            : "file changes are not durable yet, and will be written when the volume allows it: ";
    return new PfsException(known.errno(), what + known.reason(), error);
  }

  private synchronized void caughtUp() {
    if (failing) {
      LOG.info("the volume is writable again");
    }
    failing = false;
  }

  private void writeGroup() throws PfsException {
    run(() -> {
      if (sealed == null) {
        seal();
      }
      if (sealed != null) {
        io.writeBytes(nextOffset(), sealed.bytes);
        appended();
      }
    });
    whenWritten.run();
  }

  /** Encodes as many queued transactions as fit in one batch, if there are any. */
  private void seal() throws IOException {
    take();
    if (!group.isEmpty()) {
      List<Ticket> withData =
          Stream.concat(newest.withData.stream(), group.stream())
              .filter(Ticket::hasDataInFlight)
              .toList();
      List<NavigableMap<Integer, MetadataObject>> changes =
          group.stream().map(ticket -> ticket.change).toList();
      DataImages data =
          new DataImages(withData.stream().map(ticket -> ticket.data.image()).toList());
      ensureRingSpace(Batch.sectorsFor(changes, data));
      sealed = new Sealed(encode(changes, data), withData);
    }
  }

  /** Moves as many queued transactions into the group as fit in one batch. */
  private synchronized void take() {
    int bytes = 0;
    for (Ticket taken : group) {
      bytes += Batch.bytesOf(taken.change);
    }
    while (!queue.isEmpty()) {
      bytes += Batch.bytesOf(queue.peek().change);
      if (bytes > maxChangeBytes) {
        return;
      }
      group.add(queue.poll());
    }
  }

  private boolean isFull(int sectors) {
    return usedSectors + sectors + 1 > ringSectors * 3 / 4;
  }

  private void ensureRingSpace(int sectors) throws IOException {
    if (isFull(sectors)) {
      writeSlotsAndAnchor();
    }
    if (nextSector + sectors > ringSectors) {
      io.writeBytes(nextOffset(), encode(List.of(), DataImages.NONE));
      nextBatch++;
      usedSectors += ringSectors - nextSector;
      nextSector = 0;
      if (usedSectors + sectors >= ringSectors) { // it would overwrite the anchor's first batch
        writeSlotsAndAnchor();
      }
    }
    if (usedSectors + sectors >= ringSectors) {
      throw new IllegalStateException("INV-JOURNAL-1: " + sectors + " after " + usedSectors);
    }
  }

  private long nextOffset() {
    return superBlock.layout().journalOffset() + nextSector * VolumeLayout.SECTOR;
  }

  private byte[] encode(List<NavigableMap<Integer, MetadataObject>> changes, DataImages data) {
    return Batch.encode(superBlock.volumeId(), nextBatch, epoch, changes, data);
  }

  /** Called when the group's batch is durable. Runs its actions before releasing the waiters. */
  private void appended() {
    caughtUp();
    int sectors = sealed.sectors();
    newest = new Newest(nextBatch, nextSector, sealed.withData);
    sealed = null;
    nextBatch++;
    usedSectors += sectors;
    nextSector = (nextSector + sectors) % ringSectors;
    try {
      group.forEach(ticket -> slots.take(ticket.change));
      group.forEach(ticket -> ticket.whenDurable.run());
    } finally {
      durable = group.getLast().number;
      group.clear();
    }
  }

  private void writeSlotsAndAnchor() throws IOException {
    writeSlotsAndAnchor(false);
  }

  /** Keeps the newest batch in the journal while data that only it carries is in flight. */
  private void writeSlotsAndAnchor(boolean drained) throws IOException {
    index.willWriteSlots();
    slots.write(io);
    SlotIndex written = index.write();
    boolean needed = newest.withData.stream().anyMatch(Ticket::hasDataInFlight);
    long firstSector = needed ? newest.sector : nextSector;
    Anchor moved =
        new Anchor(
            superBlock.volumeId(),
            anchor.nextVersion(slots.generation()),
            needed ? newest.number : nextBatch,
            firstSector,
            epoch,
            highWaterLimit.getAsInt(),
            slots.usedObjects(),
            drained,
            slots.volumeSize(),
            written,
            blocksEnd.getAsInt());
    io.writeBytes(moved.slotOffset(), moved.encode());
    anchor = moved;
    usedSectors = Math.floorMod(nextSector - firstSector, ringSectors);
  }
}
