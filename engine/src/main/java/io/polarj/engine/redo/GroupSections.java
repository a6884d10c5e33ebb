package io.polarj.engine.redo;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.NullMarked;

/** The sections of the group that was parsed last, in reused lists. Not thread-safe. */
@NullMarked
public final class GroupSections implements RedoGroup.Visitor {
  private final LongArrayList pageIds = new LongArrayList();
  private final IntArrayList offsets = new IntArrayList();
  private final IntArrayList lengths = new IntArrayList();
  private final IntArrayList types = new IntArrayList();
  private final List<byte[]> payloads = new ArrayList<>();

  /** Throws {@code Corruption} for a malformed group. */
  public void parse(RedoGroup group) {
    pageIds.clear();
    offsets.clear();
    lengths.clear();
    types.clear();
    payloads.clear();
    group.visit(this);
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

  public int pages() {
    return pageIds.size();
  }

  public long pageId(int index) {
    return pageIds.getLong(index);
  }

  /** Where the page's operations begin in the group. */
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
