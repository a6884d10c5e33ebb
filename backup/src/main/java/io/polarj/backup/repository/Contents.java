package io.polarj.backup.repository;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.polarj.engine.instance.ColdReferences;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.storage.RedoTail;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The blocks of a backup. They are kept apart from the manifest, so that listing stays cheap.
 *
 * @param regions by their first page
 * @param redo blocks of whole groups, from the checkpoint to the end of the snapshot's log
 */
public record Contents(SortedMap<Long, Region> regions, List<String> redo) {
  /** Format 1 has {@code extents}, and format 2 has {@code regions}. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Stored(List<Extent> extents, List<Region> regions, List<String> redo) {}

  public static Contents read(Repository repository, Manifest backup) throws IOException {
    Stored stored = repository.readJson(Repository.blockKey(backup.contents()), Stored.class);
    SortedMap<Long, Region> regions = new TreeMap<>();
    if (stored.regions != null) {
      stored.regions.forEach(region -> regions.put(region.firstPageId(), region));
    } else {
      stored.extents.stream()
          .collect(Collectors.groupingBy(extent -> Region.startOf(extent.firstPageId())))
          .forEach((first, extents) ->
              regions.put(first, new Region(first, extents.size() * Extent.PAGES, null, extents)));
    }
    return new Contents(regions, stored.redo);
  }

  /** Uses the newest format that the level allows. */
  public byte[] encode(Repository repository, FormatLevel level) throws IOException {
    return Repository.toJson(
        level.atLeast(FormatLevel.V0_4)
            ? new Stored(null, List.copyOf(regions.values()), redo)
            : new Stored(allExtents(repository), null, redo));
  }

  /** Takes heap in proportion to the data. */
  public List<Extent> allExtents(Repository repository) throws IOException {
    List<Extent> extents = new ArrayList<>();
    forEachList(repository, extents::addAll);
    return extents;
  }

  /** Visits the extents of each region, in order. */
  public void forEachList(Repository repository, Workers.Task<List<Extent>> visitor)
      throws IOException {
    ReadAhead<Region, List<Extent>> lists =
        new ReadAhead<>(regions.values(), region -> region.read(repository));
    while (lists.hasNext()) {
      visitor.run(lists.next());
    }
  }

  /** Visits the backup's redo, which begins at the LSN. */
  public void forEachGroup(Repository repository, long startLsn, RedoTail.Sink visitor)
      throws IOException {
    ReadAhead<String, byte[]> blocks = new ReadAhead<>(redo, repository::readBlock);
    long lsn = startLsn;
    while (blocks.hasNext()) {
      for (RedoGroup group : RedoGroup.split(lsn, blocks.next())) {
        visitor.accept(group);
        lsn = group.endLsn();
      }
    }
  }

  /** The number of pages in each tablespace. */
  public Map<Integer, Long> filePages() {
    return regions.values().stream()
        .collect(Collectors.toMap(Region::spaceId, Region::endPageNo, Math::max, HashMap::new));
  }

  /** Returns no bytes if the backup lacks the extent. */
  public byte[] readExtent(Repository repository, long firstPageId) throws IOException {
    Region region = regions.get(Region.startOf(firstPageId));
    if (region == null || firstPageId >= region.firstPageId() + region.pages()) {
      return new byte[0];
    }
    int index = (int) (firstPageId - region.firstPageId()) / Extent.PAGES;
    return region.read(repository).get(index).read(repository);
  }

  /**
   * Replays the backup's redo, which begins at the LSN. Of its pages, only the metadata is read.
   */
  public ColdReferences coldReferences(Repository repository, long startLsn) throws IOException {
    ColdReferences references = new ColdReferences(first -> readExtent(repository, first));
    forEachGroup(repository, startLsn, references::apply);
    return references;
  }
}
