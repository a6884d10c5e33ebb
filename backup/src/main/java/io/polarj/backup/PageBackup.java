package io.polarj.backup;

import io.polarj.backup.repository.BlockWriter;
import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Extent;
import io.polarj.backup.repository.ReadAhead;
import io.polarj.backup.repository.Region;
import io.polarj.backup.repository.Step;
import io.polarj.backup.repository.Workers;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.replay.BaseCopy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Stores the pages of a snapshot, and a list for each {@link Region}. It reads an unchanged extent
 * only if the repository has lost its blocks. Used once.
 */
final class PageBackup {
  /**
   * Reads of the database compete with commits. The other workers compress and upload meanwhile.
   */
  private static final int CONCURRENT_READS = 4;

  interface Source {
    byte[] read(long firstPageId, int count) throws IOException;
  }

  private final Source source;
  private final BlockWriter blocks;
  private final ReadPace pace;
  private final Optional<PreviousBackup> previous;
  private final Optional<ChangedExtents> changes;
  private final Semaphore reads = new Semaphore(CONCURRENT_READS);
  private final AtomicLong readBytes = new AtomicLong();
  private final SortedMap<Long, Region> stored = new ConcurrentSkipListMap<>();

  /** Without {@code changes}, every extent is read. */
  PageBackup(
      Source source,
      BlockWriter blocks,
      ReadPace pace,
      Optional<PreviousBackup> previous,
      Optional<ChangedExtents> changes) {
    this.source = source;
    this.blocks = blocks;
    this.pace = pace;
    this.previous = previous;
    this.changes = changes;
  }

  /** The pages of one region or one extent. */
  private record Range(long firstPageId, int pages) {
    static List<Range> split(long firstPageId, long pages, int maxPages) {
      List<Range> ranges = new ArrayList<>();
      for (long page = 0; page < pages; page += maxPages) {
        ranges.add(new Range(firstPageId + page, (int) Math.min(maxPages, pages - page)));
      }
      return ranges;
    }

    List<Range> extents() {
      return split(firstPageId, pages, Extent.PAGES);
    }

    long bytes() {
      return (long) pages * PageLayout.PAGE_BYTES;
    }
  }

  /** Returns the regions by their first page. */
  SortedMap<Long, Region> run(List<BaseCopy.DataFile> files, Step step) throws IOException {
    List<Range> regions =
        files.stream()
            .flatMap(file ->
                Range.split(PageId.of(file.spaceId(), 0), file.pages(), Region.PAGES).stream())
            .toList();
    pace.expect(
        regions.stream()
            .flatMap(region -> region.extents().stream())
            .filter(this::mayDiffer)
            .mapToLong(Range::bytes)
            .sum());
    ReadAhead<Range, List<Extent>> previousLists = new ReadAhead<>(regions, this::previousExtents);
    try (Workers workers = new Workers()) {
      for (Range region : regions) {
        submit(region, previousLists.next(), workers, step);
      }
    }
    return stored;
  }

  /** The bytes that were read from the source. */
  long readBytes() {
    return readBytes.get();
  }

  private List<Extent> previousExtents(Range range) throws IOException {
    Optional<Region> region =
        previous.map(backup -> backup.contents().regions().get(range.firstPageId));
    if (region.isEmpty()) {
      return List.of();
    }
    try {
      return region.get().read(blocks.repository());
    } catch (DamagedObjectException e) {
      blocks.reject(region.get().list(), e);
      return List.of();
    }
  }

  /** The job that finishes last stores the list. */
  private void submit(Range region, List<Extent> before, Workers workers, Step step)
      throws IOException {
    List<Range> ranges = region.extents();
    Extent[] extents = new Extent[ranges.size()];
    AtomicInteger unfinished = new AtomicInteger(extents.length);
    for (int i = 0; i < extents.length; i++) {
      int index = i;
      workers.submit(() -> {
        extents[index] = copy(ranges.get(index), index < before.size() ? before.get(index) : null);
        step.advance(ranges.get(index).bytes());
        if (unfinished.decrementAndGet() == 0) {
          String list = blocks.store(Region.encode(List.of(extents)));
          stored.put(region.firstPageId, new Region(region.firstPageId, region.pages, list, null));
        }
      });
    }
  }

  private Extent copy(Range extent, Extent before) throws IOException {
    return before != null && !mayDiffer(extent) && blocks.reusable(before)
        ? before
        : blocks.storeExtent(extent.firstPageId, read(extent), before);
  }

  private boolean mayDiffer(Range extent) {
    return changes.isEmpty() || changes.get().mayDiffer(extent.firstPageId, extent.pages);
  }

  private byte[] read(Range extent) throws IOException {
    reads.acquireUninterruptibly();
    try {
      pace.await(extent.bytes());
      readBytes.addAndGet(extent.bytes());
      return source.read(extent.firstPageId, extent.pages);
    } finally {
      reads.release();
    }
  }
}
