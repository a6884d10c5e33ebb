package io.polarj.engine.lsm.level;

import io.polarj.engine.lsm.extent.Extent;

/**
 * A memtable or an extent in the manifest. Ids increase and are unique within a tree.
 *
 * @param pageNos the root of a memtable, or all pages of an extent
 * @param description an extent's {@code ExtentInfo}
 */
@SuppressWarnings("ArrayRecordComponent")
public record ManifestEntry(long id, State state, int[] pageNos, byte[] description) {
  /** The order is part of the format. A retired entry is replaced, but its pages are not free. */
  public enum State {
    LEVEL_0,
    LEVEL_1,
    LEVEL_2,
    RETIRED_EXTENT,
    MEMTABLE,
    RETIRED_MEMTABLE;

    public boolean isMemtable() {
      return this == MEMTABLE || this == RETIRED_MEMTABLE;
    }

    public boolean isRetired() {
      return this == RETIRED_EXTENT || this == RETIRED_MEMTABLE;
    }
  }

  public static ManifestEntry memtable(long id, int rootPageNo) {
    return new ManifestEntry(id, State.MEMTABLE, new int[] {rootPageNo}, new byte[0]);
  }

  public static ManifestEntry of(Extent extent, State level) {
    return new ManifestEntry(extent.id(), level, extent.pageNos(), extent.info().encode());
  }
}
