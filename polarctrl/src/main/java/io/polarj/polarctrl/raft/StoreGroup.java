package io.polarj.polarctrl.raft;

import java.util.List;

/**
 * The Raft group of a store, as it was created.
 *
 * @param id random, so that a store created after a total loss never mixes with its predecessor
 * @param founders the member IDs of the first configuration
 * @param awaitsImport whether the state may still be in the external database
 */
record StoreGroup(long id, List<String> founders, boolean awaitsImport) {
  StoreGroup {
    founders = List.copyOf(founders);
  }

  StoreGroup imported() {
    return new StoreGroup(id, founders, false);
  }
}
