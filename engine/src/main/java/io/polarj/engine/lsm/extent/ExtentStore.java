package io.polarj.engine.lsm.extent;

import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lsm.block.ExtentInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Stores and frees the extents of one tree on the primary. Their pages go through redo, in steps
 * that are each made durable before the next, so a commit never queues behind more than one step.
 * Thread-safe.
 */
public final class ExtentStore {
  private static final int PAGES_PER_STEP = 8;

  /** Ends a flush or a compaction whose tree or engine is closing. */
  public static final class Cancelled extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final TreeLocation tree;
  private final Kernel kernel;
  private final LsmHost host;
  private final LongSupplier ids;
  private final BooleanSupplier cancelled;

  /** The names of the cold objects that the manifest may list soon, by their writer. */
  private final Map<ExtentWriter, Queue<String>> uploads = new ConcurrentHashMap<>();

  public ExtentStore(
      TreeLocation tree, Kernel kernel, LsmHost host, LongSupplier ids, BooleanSupplier cancelled) {
    this.tree = tree;
    this.kernel = kernel;
    this.host = host;
    this.ids = ids;
    this.cancelled = cancelled;
  }

  void checkNotCancelled() {
    if (cancelled.getAsBoolean()) {
      throw new Cancelled();
    }
  }

  /** Puts an extent's blocks into the cold store, and returns their digest. */
  byte[] upload(ExtentWriter writer, byte[] blocks) {
    checkNotCancelled();
    return tree.cold()
        .put(blocks, uploads.computeIfAbsent(writer, _ -> new ConcurrentLinkedQueue<>())::add);
  }

  /** The writer's extents are in the manifest, or discarded. */
  void endUploads(ExtentWriter writer) {
    uploads.remove(writer);
  }

  public List<String> uploads() {
    return uploads.values().stream().flatMap(Queue::stream).toList();
  }

  /**
   * Writes the part of an extent that stays on the volume. After an exception the pages are free
   * again.
   */
  Extent store(ExtentInfo info, byte[] bytes) {
    long id = ids.getAsLong();
    List<Integer> pageNos = new ArrayList<>();
    try {
      for (int position = 0;
          position < Math.ceilDiv(bytes.length, ExtentPages.PAGE_DATA);
          position++) {
        if (position % PAGES_PER_STEP == 0) {
          beginStep();
        }
        pageNos.add(ExtentPages.writePage(tree, id, bytes, position));
      }
    } catch (RuntimeException e) {
      free(pageNos, e);
      throw e;
    }
    return new Extent(tree, id, info, pageNos.stream().mapToInt(Integer::intValue).toArray());
  }

  private void beginStep() {
    checkNotCancelled();
    kernel.throttle().awaitSpaceToBegin();
    kernel.log().waitDurable(kernel.redo().newestLsn(), cancelled);
  }

  /** Frees extents that a failure has kept out of the manifest. */
  void discard(List<Extent> extents, RuntimeException cause) {
    free(
        extents.stream().flatMap(extent -> Arrays.stream(extent.pageNos()).boxed()).toList(),
        cause);
  }

  private void free(List<Integer> pageNos, RuntimeException cause) {
    try {
      host.freeData(tree.spaceId(), pageNos);
    } catch (RuntimeException e) {
      cause.addSuppressed(e);
    }
  }
}
