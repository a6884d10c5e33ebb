package io.polarj.engine.instance;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.schema.Recycled;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The entries that one removal has put into the recycle bin. They are purged together, unless they
 * are {@linkplain #byTable split}.
 *
 * @param fileBytes the sizes of their files, by table id
 */
@NullMarked
record Deletion(List<BinEntry> entries, Map<Long, Long> fileBytes) {
  static final int MAX_PER_ORIGIN = 16;
  static final int MAX_FILES = 10_000;

  static Deletion of(List<BinEntry> entries, LongUnaryOperator fileBytes) {
    return new Deletion(
        entries,
        entries.stream()
            .flatMap(entry -> entry.tableIds().stream())
            .collect(Collectors.toMap(id -> id, fileBytes::applyAsLong)));
  }

  long bytes() {
    return fileBytes.values().stream().mapToLong(Long::longValue).sum();
  }

  Recycled origin() {
    return entries.getFirst().origin();
  }

  /**
   * One deletion for each table. Each includes the entry of a dropped schema, because a restore of
   * that entry would silently lack the purged table.
   */
  Stream<Deletion> byTable() {
    List<BinEntry> schema = entries.stream().filter(entry -> entry.table() == null).toList();
    if (schema.size() == entries.size()) {
      return Stream.of(this);
    }
    return entries.stream()
        .filter(entry -> entry.table() != null)
        .map(table ->
            of(
                Stream.concat(Stream.of(table), schema.stream()).toList(),
                id -> fileBytes.getOrDefault(id, 0L)));
  }

  private int files() {
    return entries.stream().mapToInt(entry -> Math.max(1, entry.tableIds().size())).sum();
  }

  /**
   * Selects the deletions that exceed the bin's bounds, from all in order of time. Each bound
   * spares the largest, so that routine statements do not displace the worst accident.
   */
  static List<Deletion> surplus(List<Deletion> all) {
    Set<Deletion> surplus = Collections.newSetFromMap(new IdentityHashMap<>());
    all.stream()
        .collect(
            Collectors.groupingBy(each ->
                List.of(
                    each.origin().schema(),
                    each.origin().table(),
                    each.entries.getFirst().partitions())))
        .values()
        .forEach(same -> surplus.addAll(beyond(same, _ -> 1, MAX_PER_ORIGIN)));
    surplus.addAll(
        beyond(
            all.stream().filter(each -> !surplus.contains(each)).toList(),
            Deletion::files,
            MAX_FILES));
    return all.stream().filter(surplus::contains).toList();
  }

  /** The deletions whose successors reach the limit, apart from the largest. */
  private static List<Deletion> beyond(
      List<Deletion> deletions, ToIntFunction<Deletion> weight, int limit) {
    List<Deletion> others = new ArrayList<>(deletions);
    deletions.stream().max(Comparator.comparingLong(Deletion::bytes)).ifPresent(others::remove);
    for (int kept = 0; kept < limit && !others.isEmpty(); ) {
      kept += weight.applyAsInt(others.removeLast());
    }
    return others;
  }
}
