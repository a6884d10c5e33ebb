package io.polarj.engine.instance;

import io.polarj.engine.lsm.extent.LsmHost;
import io.polarj.engine.page.PageSet;
import io.polarj.engine.reclaim.FreeQueue;
import io.polarj.engine.reclaim.UnusedPages;
import io.polarj.engine.trx.Purge;
import java.util.Collection;

/** The primary's purge and page maintenance, as its LSM trees see them. */
record PrimaryLsmHost(Purge purge, FreeQueue pages) implements LsmHost {
  @Override
  public boolean isSeenByAll(long trxId) {
    return purge.hasPassed(trxId);
  }

  @Override
  public void logPurgeHorizon() {
    purge.logBound();
  }

  @Override
  public long replicasAppliedLsn() {
    return purge.remoteBound();
  }

  @Override
  public void freeNodes(int spaceId, Collection<Integer> pageNos) {
    pages.freeNow(UnusedPages.ofNodes(spaceId, PageSet.of(spaceId, pageNos)));
  }

  @Override
  public void freeData(int spaceId, Collection<Integer> pageNos) {
    pages.freeNow(UnusedPages.ofData(spaceId, PageSet.of(spaceId, pageNos)));
  }

  @Override
  public void freeDataSoon(int spaceId, PageSet extentPages) {
    pages.freeSoon(UnusedPages.ofData(spaceId, extentPages));
  }
}
