package io.polarj.server.role;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.polarctrl.jdbc.JdbcCtrlStore;
import io.polarj.polarctrl.raft.ReplicatedStore;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides where this host's PolarCtrl looks for its state. Existing state always wins over the
 * defaults, so a change of the topology never starts PolarCtrl on an empty store.
 *
 * @param url the setting {@code ctrl.database}
 */
record CtrlStoreChoice(Path data, ClusterIdentity cluster, String url) {
  private static final Logger LOG = LoggerFactory.getLogger(CtrlStoreChoice.class);

  Path builtInDirectory() {
    return data.resolve("polarctrl-store");
  }

  Path h2Directory() {
    return data.resolve("polarctrl");
  }

  /** Whether this PolarCtrl owns a database without competition. */
  boolean single() {
    try {
      return cluster.polarCtrlInstances().size() == 1
          && !ReplicatedStore.holdsState(builtInDirectory());
    } catch (IOException e) {
      throw new StartException(
          "polarctrl: cannot use %s: %s".formatted(builtInDirectory(), e.getMessage()), e);
    }
  }

  /**
   * The database of one of several instances, unless its state is in the built-in store. A host
   * that was the only instance keeps serving from its H2 file until the migration.
   */
  Optional<String> database() {
    if (builtInHoldsState()) {
      if (!url.isEmpty()) {
        LOG.warn("PolarCtrl's state is in the built-in store; remove the setting ctrl.database");
      }
      retireH2();
      return Optional.empty();
    }
    if (!url.isEmpty()) {
      return Optional.of(url);
    }
    Optional<String> h2 = JdbcCtrlStore.existingFile(h2Directory());
    if (h2.isPresent()) {
      LOG.warn("PolarCtrl's state is only on this host until `polarj ctl store migrate`");
    }
    return h2;
  }

  private boolean builtInHoldsState() {
    try {
      return ReplicatedStore.holdsState(builtInDirectory());
    } catch (IOException e) {
      LOG.debug("the instance reports this when it starts", e);
      return false;
    }
  }

  /** The outdated file would be used again if the built-in store were lost. */
  private void retireH2() {
    try {
      if (Files.exists(h2Directory())) {
        PrivateFiles.rename(h2Directory(), data.resolve("polarctrl.migrated"));
      }
    } catch (IOException e) {
      LOG.warn("{} is no longer used; remove it ({})", h2Directory(), e.toString());
    }
  }
}
