package io.polarj.server.role;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.polarctrl.jdbc.JdbcCtrlStore;
import io.polarj.polarctrl.raft.ReplicatedStore;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.CtrlKeys;
import io.polarj.server.config.Host;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides where this host's PolarCtrl keeps its state. The first rule that applies wins, so a
 * change of the topology never starts PolarCtrl on an empty store:
 *
 * <ol>
 *   <li>The built-in store, if it holds the state.
 *   <li>The database that {@code ctrl.database} names.
 *   <li>An H2 file, if it exists or the cluster has a single instance.
 *   <li>A new built-in store.
 * </ol>
 */
public record CtrlStoreChoice(Path data, ClusterIdentity cluster, Settings settings) {
  private static final Logger LOG = LoggerFactory.getLogger(CtrlStoreChoice.class);

  public Path builtInDirectory() {
    return data.resolve("polarctrl-store");
  }

  private String url() {
    return settings.get(CtrlKeys.CTRL_DATABASE);
  }

  private Path h2Directory() {
    return data.resolve("polarctrl");
  }

  /** Whether this PolarCtrl owns a database without competition. */
  public boolean single() {
    try {
      return cluster.polarCtrlInstances().size() == 1
          && !ReplicatedStore.holdsState(builtInDirectory());
    } catch (IOException e) {
      throw new StartException(
          "polarctrl: cannot use %s: %s".formatted(builtInDirectory(), e.getMessage()), e);
    }
  }

  /** Warns of a topology without a standby instance, and refuses one where all would be active. */
  public void checkFailover() {
    if (cluster.polarCtrlInstances().size() == 1) {
      LOG.warn("only one host has the role polarctrl: no failover is possible while it is down");
    } else if (cluster.hosts().self().runs(Host.Role.POLARCTRL)
        && url().matches("(?i)jdbc:h2:(?!tcp:|ssl:).*")) {
      throw new StartException(
          "several hosts with the role polarctrl cannot share an H2 file: remove ctrl.database"
              + " to use the built-in store, or name a PostgreSQL or MariaDB database");
    }
  }

  /** Opens the store of a {@link #single} instance. */
  JdbcCtrlStore open() {
    try {
      return url().isEmpty() ? openH2() : JdbcCtrlStore.open(url(), cluster.clusterId());
    } catch (IOException e) {
      throw new StartException("polarctrl: cannot create " + h2Directory() + ": " + e, e);
    } catch (StoreException | IllegalStateException e) {
      throw new StartException("polarctrl: " + e.getMessage(), e);
    }
  }

  private JdbcCtrlStore openH2() throws IOException {
    Path directory = PrivateFiles.createDirectories(h2Directory());
    JdbcCtrlStore store = JdbcCtrlStore.openDirectory(directory, cluster.clusterId());
    try {
      PrivateFiles.sync(directory); // H2 syncs its file, but not the directory entry
      return store;
    } catch (IOException e) {
      store.close();
      throw e;
    }
  }

  /**
   * The database of one of several instances, unless its state is in the built-in store. A host
   * that was the only instance keeps serving from its H2 file until the migration.
   */
  Optional<String> database() {
    if (builtInHoldsState()) {
      if (!url().isEmpty()) {
        LOG.warn("PolarCtrl's state is in the built-in store; remove the setting ctrl.database");
      }
      retireH2();
      return Optional.empty();
    }
    if (!url().isEmpty()) {
      return Optional.of(url());
    }
    Optional<String> h2 = JdbcCtrlStore.existingFile(h2Directory());
    if (h2.isPresent()) {
      LOG.warn("PolarCtrl's state is only on this host until `polarj ctl store migrate`");
    }
    return h2;
  }

  public boolean builtInHoldsState() {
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
