package io.polarj.engine.lsm.extent;

import io.polarj.engine.page.PageSet;
import java.util.Collection;

/** What the LSM trees of a primary need from its transactions and its page maintenance. */
public interface LsmHost {
  /** Whether that transaction ended at or below the purge horizon. */
  boolean isSeenByAll(long trxId);

  /** Logs the purge horizon, so that older snapshots on replicas expire (R5). */
  void logPurgeHorizon();

  /** Every replica has applied the redo up to this LSN. */
  long replicasAppliedLsn();

  /** Frees pages that refer to others. It may finish later if storage is out of space. */
  void freeNodes(int spaceId, Collection<Integer> pageNos);

  /** Like {@link #freeNodes}, for pages without references. They are not read. */
  void freeData(int spaceId, Collection<Integer> pageNos);

  /** Like {@link #freeData}, but a large set is freed in the background. */
  void freeDataSoon(int spaceId, PageSet extentPages);
}
