package io.polarj.polarctrl.raft;

import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.CtrlStoreContract;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The contract on the built-in store, which restarts from its log for every open. With one member,
 * a slow machine causes no election. {@link ReplicatedStoreTest} covers several.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("heavy")
final class RaftCtrlStoreTest extends CtrlStoreContract {
  private StoreCluster cluster;
  private StoreOwners owners;

  @BeforeEach
  void create(@TempDir Path root) {
    cluster = new StoreCluster(root, "a");
    owners = new StoreOwners(cluster);
  }

  @AfterEach
  void stop() {
    try (StoreCluster _ = cluster) {
      owners.close();
    }
  }

  @Override
  protected CtrlStore open() {
    owners.close();
    owners.start("a");
    return owners.store();
  }
}
