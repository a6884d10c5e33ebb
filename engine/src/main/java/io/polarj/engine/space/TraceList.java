package io.polarj.engine.space;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The tablespaces in which the next start must search for leaked pages. Work that keeps more pages
 * outside every structure than {@link DetachedPages} can list holds its tablespace in this list
 * meanwhile. The list is at offset 12288 of the dictionary's header. Thread-safe.
 */
@NullMarked
public final class TraceList {
  /** The entry that stands for all tablespaces, once the others have filled the list. */
  public static final int ALL = 0;

  private static final HeaderList ENTRIES = new HeaderList(12288, 1023);

  /** Keeps a tablespace listed. One that is never released lasts until the next start's search. */
  public interface Hold {
    Hold NONE = () -> {};

    /** Call it at most once, after the last of the pages was attached or freed. */
    void release();
  }

  private final Supplier<? extends Mtr> mtrs;
  private final Map<Integer, Integer> holds = new HashMap<>();
  private boolean open;

  TraceList(Supplier<? extends Mtr> mtrs) {
    this.mtrs = mtrs;
  }

  /** Returns a hold for each entry of earlier starts. Nothing is listed before this call. */
  public synchronized Map<Integer, Hold> open() {
    Map<Integer, Hold> inherited = new HashMap<>();
    try (Mtr mtr = mtrs.get()) {
      PageRef header = SpaceAllocator.header(mtr, Tablespaces.DICTIONARY, Latch.SHARED);
      ENTRIES.values(header).forEach(entry -> inherited.put(entry, count(entry)));
    }
    open = true;
    return inherited;
  }

  public synchronized Hold hold(int spaceId) {
    if (!open) {
      return Hold.NONE;
    }
    int entry = holds.containsKey(spaceId) || holds.size() < ENTRIES.capacity() - 1 ? spaceId : ALL;
    if (!holds.containsKey(entry)) {
      change((mtr, header) -> ENTRIES.add(mtr, header, entry));
    }
    return count(entry);
  }

  /** Holds the tablespace during the work, and beyond it if the work throws. */
  public void during(int spaceId, Runnable work) {
    Hold hold = hold(spaceId);
    work.run();
    hold.release();
  }

  private Hold count(int entry) {
    holds.merge(entry, 1, Integer::sum);
    return () -> release(entry);
  }

  private synchronized void release(int entry) {
    if (holds.getOrDefault(entry, 0) == 1) {
      change((mtr, header) -> ENTRIES.remove(mtr, header, entry));
    }
    holds.computeIfPresent(entry, (_, count) -> count == 1 ? null : count - 1);
  }

  private void change(BiConsumer<Mtr, PageRef> edit) {
    try (Mtr mtr = mtrs.get()) {
      edit.accept(mtr, SpaceAllocator.header(mtr, Tablespaces.DICTIONARY, Latch.EXCLUSIVE));
      mtr.commit();
    }
  }
}
