package io.polarj.engine.lsm;

import java.util.function.Supplier;

/**
 * Where a node finds cold extents.
 *
 * @param store opens the store without accessing it
 * @param cacheBytes the limit of the cache on the local disk
 */
public record ColdSettings(Supplier<ColdStore> store, long cacheBytes) {
  public static final ColdSettings NONE = new ColdSettings(() -> ColdStore.NONE, 0);
}
