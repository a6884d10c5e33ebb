package io.polarj.engine.lsm.cold;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * Where a node finds cold extents.
 *
 * @param store opens the store without accessing it
 * @param cacheBytes the limit of the cache on the local disk
 * @param timeout how long a caller waits for one request
 */
public record ColdSettings(Supplier<ColdStore> store, long cacheBytes, Duration timeout) {
  public static final ColdSettings NONE = new ColdSettings(() -> ColdStore.NONE, 0);

  public ColdSettings(Supplier<ColdStore> store, long cacheBytes) {
    this(store, cacheBytes, ColdRequests.DEFAULT_TIMEOUT);
  }
}
