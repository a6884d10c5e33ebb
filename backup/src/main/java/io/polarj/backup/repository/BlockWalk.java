package io.polarj.backup.repository;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Visits each block that some backups need, once. One thread. */
public final class BlockWalk {
  private final Repository repository;
  private final Workers.Task<String> visitor;
  private final BlockSet visited = new BlockSet();
  private final List<DamagedObjectException> damagedLists = new ArrayList<>();

  private BlockWalk(Repository repository, Workers.Task<String> visitor) {
    this.repository = repository;
    this.visitor = visitor;
  }

  /** Throws after the walk if a damaged list has hidden some blocks. */
  public static void all(
      Repository repository, List<Manifest> backups, Workers.Task<String> visitor)
      throws IOException {
    List<DamagedObjectException> damage = reachable(repository, backups, visitor);
    if (!damage.isEmpty()) {
      throw damage.getFirst();
    }
  }

  /** Visits a damaged list, but not the blocks that it names. Returns the damage to lists. */
  public static List<DamagedObjectException> reachable(
      Repository repository, List<Manifest> backups, Workers.Task<String> visitor)
      throws IOException {
    BlockWalk walk = new BlockWalk(repository, visitor);
    for (Manifest backup : backups) {
      walk.visitCold(backup);
      walk.visitContents(backup);
    }
    return walk.damagedLists;
  }

  /** The number of reachable blocks. */
  public static long count(Repository repository, List<Manifest> backups) throws IOException {
    AtomicLong count = new AtomicLong();
    reachable(repository, backups, _ -> count.incrementAndGet());
    return count.get();
  }

  /** Returns the repository's other blocks. Throws if one that the backups need is not listed. */
  public static BlockSet requirePresent(
      Repository repository, List<Manifest> backups, String defect) throws IOException {
    BlockSet others = BlockSet.list(repository);
    all(
        repository,
        backups,
        hash -> {
          if (!others.remove(hash)) {
            throw new DamagedObjectException(repository, Repository.blockKey(hash), defect);
          }
        });
    return others;
  }

  private void visitCold(Manifest backup) throws IOException {
    if (backup.cold() != null) {
      visit(backup.cold().names());
      for (String name : readList(() -> backup.includedObjects(repository)).orElse(Set.of())) {
        visit(Manifest.blockOf(name));
      }
    }
  }

  private void visitContents(Manifest backup) throws IOException {
    visit(backup.contents());
    Optional<Contents> contents = readList(() -> Contents.read(repository, backup));
    if (contents.isEmpty()) {
      return;
    }
    for (String block : contents.get().redo()) {
      visit(block);
    }
    List<Region> unvisited = new ArrayList<>();
    for (Region region : contents.get().regions().values()) {
      if (region.list() == null || visit(region.list())) {
        unvisited.add(region);
      }
    }
    ReadAhead<Region, List<Extent>> lists =
        new ReadAhead<>(unvisited, region -> region.read(repository));
    while (lists.hasNext()) {
      for (Extent extent : readList(lists::next).orElse(List.of())) {
        visit(extent.base());
        if (extent.delta() != null) {
          visit(extent.delta());
        }
      }
    }
  }

  /** Returns false if the block was visited before. */
  private boolean visit(String hash) throws IOException {
    boolean first = visited.add(hash);
    if (first) {
      visitor.run(hash);
    }
    return first;
  }

  private interface ListRead<T> {
    T run() throws IOException;
  }

  private <T> Optional<T> readList(ListRead<T> read) throws IOException {
    try {
      return Optional.of(read.run());
    } catch (DamagedObjectException e) {
      damagedLists.add(e);
      return Optional.empty();
    }
  }
}
