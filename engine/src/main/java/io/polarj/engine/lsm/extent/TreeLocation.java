package io.polarj.engine.lsm.extent;

import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lsm.block.BlockCache;
import io.polarj.engine.lsm.block.IndexCache;
import io.polarj.engine.lsm.cold.ColdObjects;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.PageWatches;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.page.PageId;
import java.util.concurrent.atomic.LongAdder;

/** Where an LSM tree is stored, and the services of the node that reads it. */
public record TreeLocation(
    MtrSource mtrs,
    TreeLatches latches,
    PageWatches watches,
    LongAdder tombstonesRead,
    BlockCache cache,
    IndexCache indexes,
    ColdObjects cold,
    int spaceId,
    int rootPageNo,
    long indexId) {
  public long page(int pageNo) {
    return PageId.of(spaceId, pageNo);
  }

  public EngineException.Corruption corrupt(String what) {
    return new EngineException.Corruption(
        "LSM tree of index " + indexId + " in " + Tablespaces.path(spaceId) + ": " + what);
  }
}
