package io.polarj.logstore.page;

import io.polarj.logstore.protocol.Grant;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.disk.NoSpaceException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A page server's storage: one version of each page, and a checkpoint. Callbacks run on the
 * server's loop, after the call has returned.
 *
 * <p>Page writes must be atomic, as they are on a PolarFS volume: a concurrent read, or a read
 * after a crash, returns one whole version. A change that fails with a {@link NoSpaceException} can
 * be repeated, and leaves every page readable.
 */
public interface PageStore {
  /**
   * The durable progress of a store. The stores of a new log begin seeded, at the log's first LSN.
   *
   * @param lsn the server will never need the redo below it
   * @param seeded whether the store has all pages, each with at least the changes up to the LSN
   */
  record Checkpoint(long lsn, boolean seeded) {
    /** That of a replacement, which must be seeded from its peers. */
    public static final Checkpoint EMPTY = new Checkpoint(0, false);

    /**
     * That of a new store, for the first grant that names its server. Before any writer, it lacks
     * nothing.
     */
    public static Checkpoint ofNewMember(Grant grant) {
      return grant.writerEpoch() == 0 ? new Checkpoint(grant.firstLsn(), true) : EMPTY;
    }
  }

  /** The result of an operation. {@code error} is null if it has succeeded. */
  @FunctionalInterface
  interface Completion<T> {
    void completed(T result, IOException error);
  }

  Checkpoint lastCheckpoint();

  /**
   * Returns a new array, or nothing if the page was never written. It verifies nothing, so a
   * written page that the storage has lost is returned as a damaged one.
   */
  void read(long pageId, Completion<Optional<byte[]>> done);

  /** Creates the page's tablespace if necessary. The write need not be durable. */
  void write(long pageId, byte[] page, IoCallback done);

  /** Lists the lowest IDs of written pages in the range, both ends inclusive, in order. */
  void list(long firstPageId, long lastPageId, int maxCount, Completion<List<Long>> done);

  /**
   * Makes all completed writes durable. Then records the checkpoint and removes the tablespaces, in
   * one step that is atomic across a crash.
   */
  void checkpoint(Checkpoint checkpoint, Set<Integer> droppedSpaceIds, IoCallback done);

  /**
   * Frees the space of dropped tablespaces, and needs none itself. Until a checkpoint has removed
   * them, a crash can bring their pages back, intact or damaged.
   */
  void discard(Set<Integer> droppedSpaceIds, IoCallback done);

  /** The number of stored pages. */
  long pageCount();

  /**
   * The highest ID of a stored page, or -1. An unseeded store that is opened again has forgotten
   * the pages that were first written after its checkpoint.
   */
  long lastPageId();
}
