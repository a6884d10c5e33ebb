package io.polarj.polarctrl.raft;

import io.polarj.platform.net.Address;
import java.nio.file.Path;
import java.util.Map;

/**
 * Describes one instance of the built-in store.
 *
 * @param host this instance's host name
 * @param instances the store address of every PolarCtrl host, by name; no other is contacted
 * @param externalDatabase whether this instance is configured with an external database. The store
 *     is then created only by a migration.
 * @param snapshotInterval the number of log entries between snapshots
 */
public record StoreSettings(
    String host,
    Map<String, Address> instances,
    Path directory,
    boolean externalDatabase,
    int snapshotInterval) {
  private static final int DEFAULT_SNAPSHOT_INTERVAL = 4096;

  public StoreSettings {
    instances = Map.copyOf(instances);
    if (!instances.containsKey(host) || snapshotInterval < 1) {
      throw new IllegalArgumentException(
          "invalid store settings for " + host + ": " + instances + ", " + snapshotInterval);
    }
  }

  public StoreSettings(
      String host, Map<String, Address> instances, Path directory, boolean externalDatabase) {
    this(host, instances, directory, externalDatabase, DEFAULT_SNAPSHOT_INTERVAL);
  }
}
