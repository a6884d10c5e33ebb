package io.polarj.engine.redo;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.NullMarked;

/** The sections of consecutive groups, in lists that are reused. Not thread-safe. */
@NullMarked
public final class GroupSections implements RedoGroup.Visitor {
  private final List<RedoGroup> groups = new ArrayList<>();

  /** For each group, the number of page sections up to its end. */
  private final IntArrayList pageEnds = new IntArrayList();

  private final LongArrayList pageIds = new LongArrayList();
  private final IntArrayList offsets = new IntArrayList();
  private final IntArrayList lengths = new IntArrayList();
  private final IntArrayList types = new IntArrayList();
  private final List<byte[]> payloads = new ArrayList<>();

  /**
   * Only the last group may have logical records. Throws {@code Corruption} for a malformed group.
   */
  public void add(RedoGroup group) {
    if (records() > 0) {
      throw new IllegalStateException("a group follows one with logical records");
    }
    group.visit(this);
    groups.add(group);
    pageEnds.addInt(pageIds.size());
  }

  public void clear() {
    groups.clear();
    pageEnds.clear();
    pageIds.clear();
    offsets.clear();
    lengths.clear();
    types.clear();
    payloads.clear();
  }

  @Override
  public void page(long pageId, byte[] bytes, int offset, int length) {
    pageIds.addLong(pageId);
    offsets.addInt(offset);
    lengths.addInt(length);
  }

  @Override
  public void logical(int type, byte[] payload) {
    types.addInt(type);
    payloads.add(payload);
  }

  @Override
  public void structureChange(long indexId) {
    // Only replicas before release 0.7 latch the tree.
  }

  public List<RedoGroup> groups() {
    return groups;
  }

  /** The index of a group's first page section. For one past the last group, that of none. */
  public int firstPage(int group) {
    return group == 0 ? 0 : pageEnds.getInt(group - 1);
  }

  /** The number of page sections. */
  public int pages() {
    return pageIds.size();
  }

  public long pageId(int index) {
    return pageIds.getLong(index);
  }

  /** Where the page's operations begin in their group. */
  public int offset(int index) {
    return offsets.getInt(index);
  }

  public int length(int index) {
    return lengths.getInt(index);
  }

  /** The number of logical records. */
  public int records() {
    return types.size();
  }

  public int type(int index) {
    return types.getInt(index);
  }

  public byte[] payload(int index) {
    return payloads.get(index);
  }
}
