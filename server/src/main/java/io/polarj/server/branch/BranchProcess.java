package io.polarj.server.branch;

import io.polarj.server.cluster.Branch;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** The main routine of a branch's process. */
final class BranchProcess {
  private BranchProcess() {}

  /** Serves until the process is stopped or the cluster's process ends. */
  static void run(Branch branch, int port) throws IOException {
    // Without storage, a clean shutdown would only wait for timeouts.
    CompletableFuture<Void> orphaned =
        DataDirectory.holder(branch.data())
            .orElseThrow(
                () -> new StartException("the cluster has stopped, or runs in another container"))
            .onExit()
            .thenRun(() -> Runtime.getRuntime().halt(1));
    BranchNode node = new BranchNode(branch, port);
    Runtime.getRuntime().addShutdownHook(new Thread(node::close, "stop"));
    node.announce();
    orphaned.join();
  }
}
