package io.polarj.engine.lsm.level;

import io.polarj.engine.lsm.level.ManifestPage.Stored;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A manifest as of one moment, with its records still encoded. Successive contents share their
 * unchanged pages. The chain only grows at its end, and a record never moves to another page.
 */
public record ManifestContent(List<Page> pages, long nextId, WriteTotals totals) {
  static final ManifestContent EMPTY = new ManifestContent(List.of(), 0, WriteTotals.NONE);

  /** A copy of one page of the chain. */
  static final class Page {
    final int pageNo;
    final int nextPageNo;
    final int freeBytes;

    /** Whether the stored page is known to equal this copy. */
    volatile boolean current;

    private final List<Stored> records;
    private final long[] sortedIds;

    Page(PageRef page) {
      pageNo = PageId.pageNo(page.pageId());
      nextPageNo = page.getInt(PageLayout.NEXT);
      freeBytes = ManifestPage.freeBytes(page);
      records = ManifestPage.records(page);
      sortedIds = records.stream().mapToLong(Stored::id).sorted().toArray();
    }

    /** The cost follows the number of ids or of records, whichever is smaller. */
    List<Stored> recordsOf(Set<Long> ids) {
      if (ids.size() < records.size()
          && ids.stream().allMatch(id -> Arrays.binarySearch(sortedIds, id) < 0)) {
        return List.of();
      }
      return records.stream().filter(record -> ids.contains(record.id())).toList();
    }
  }

  /** Identifies the content of a record, of which only the state can change. */
  private record Version(long id, int part, ManifestEntry.State state) {}

  /** The manifest's own pages. */
  public List<Integer> pageNos() {
    return pages.stream().map(page -> page.pageNo).toList();
  }

  /** Decodes all entries, in the order of their ids. */
  public List<ManifestEntry> entries() {
    return decode(pages.stream().flatMap(page -> page.records.stream()));
  }

  /** Decodes those of the entries that exist. */
  List<ManifestEntry> entries(Set<Long> ids) {
    return decode(pages.stream().flatMap(page -> page.recordsOf(ids).stream()));
  }

  /** The ids of the entries that were added, removed or moved to another state. */
  Set<Long> changedSince(ManifestContent earlier) {
    Set<Long> ids = new HashSet<>();
    for (int i = 0; i < Math.max(pages.size(), earlier.pages.size()); i++) {
      if (recordsAt(i) != earlier.recordsAt(i)) {
        Set<Version> unmatched = new HashSet<>(earlier.versionsAt(i));
        for (Version version : versionsAt(i)) {
          if (!unmatched.remove(version)) {
            ids.add(version.id);
          }
        }
        unmatched.forEach(version -> ids.add(version.id));
      }
    }
    return ids;
  }

  private List<Stored> recordsAt(int position) {
    return position < pages.size() ? pages.get(position).records : List.of();
  }

  private List<Version> versionsAt(int position) {
    return recordsAt(position).stream()
        .map(record -> new Version(record.id(), record.part(), record.state()))
        .toList();
  }

  private static List<ManifestEntry> decode(Stream<Stored> records) {
    Map<Long, ManifestEntry> entries = new TreeMap<>();
    records
        .sorted(Comparator.comparingInt(Stored::part))
        .forEach(record -> entries.merge(record.id(), record.entry(), ManifestContent::join));
    return List.copyOf(entries.values());
  }

  private static ManifestEntry join(ManifestEntry head, ManifestEntry tail) {
    int[] pages =
        IntStream.concat(Arrays.stream(head.pageNos()), Arrays.stream(tail.pageNos())).toArray();
    return new ManifestEntry(head.id(), head.state(), pages, head.description());
  }
}
