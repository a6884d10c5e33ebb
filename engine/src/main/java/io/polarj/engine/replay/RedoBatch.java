package io.polarj.engine.replay;

import io.polarj.engine.buffer.PendingRedo;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.page.PageId;
import io.polarj.engine.redo.GroupSections;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.platform.spill.SpillSpace;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A range of redo, indexed by page as on a replica and in recovery, with the files that it creates
 * and drops.
 */
public final class RedoBatch implements AutoCloseable {
  /** The size of a batch is limited, so it never spills. */
  final PendingRedo pages = new PendingRedo(Long.MAX_VALUE, SpillSpace.inSystemDirectory());

  final Set<Integer> changed = new HashSet<>();
  final Set<Integer> created = new HashSet<>();
  final Set<Integer> dropped = new HashSet<>();

  public Set<Integer> droppedSpaces() {
    return Collections.unmodifiableSet(dropped);
  }

  /** The tablespaces that this batch changes, but neither creates nor drops. */
  Set<Integer> requiredSpaces() {
    Set<Integer> spaces = new HashSet<>(changed);
    spaces.removeAll(created);
    spaces.removeAll(dropped);
    return spaces;
  }

  /** Adds the next group. Throws {@code Corruption} for an unknown record. */
  public void add(RedoGroup group) {
    GroupSections sections = new GroupSections();
    sections.add(group);
    pages.add(sections);
    for (int i = 0; i < sections.pages(); i++) {
      changed.add(PageId.space(sections.pageId(i)));
    }
    created.addAll(files(sections, LogicalType.FILE_CREATE));
    dropped.addAll(files(sections, LogicalType.FILE_DROP));
  }

  static List<Integer> droppedBy(RedoGroup group) {
    GroupSections sections = new GroupSections();
    sections.add(group);
    return files(sections, LogicalType.FILE_DROP);
  }

  /** The tablespaces that one group's records of that type name. */
  private static List<Integer> files(GroupSections sections, LogicalType type) {
    long lsn = sections.groups().getFirst().startLsn();
    return IntStream.range(0, sections.records())
        .filter(i -> LogicalType.of(sections.type(i), lsn) == type)
        .mapToObj(i -> LogicalPayload.spaceId(sections.payload(i)))
        .toList();
  }

  @Override
  public void close() {
    pages.close();
  }
}
