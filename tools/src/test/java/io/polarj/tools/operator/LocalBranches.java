package io.polarj.tools.operator;

import io.polarj.platform.net.Address;
import io.polarj.server.branch.BranchNode;
import io.polarj.server.cluster.Branch;
import io.polarj.server.cluster.BranchLauncher;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Runs branches in this JVM. A process for each would cost more than the rest of a history. */
@NullMarked
final class LocalBranches implements BranchLauncher {
  private final Map<Branch, BranchNode> nodes = new HashMap<>();

  @Override
  public Address start(Branch branch, int port) throws IOException {
    branch.requireFreePort(port);
    BranchNode node = new BranchNode(branch, port);
    nodes.put(branch, node);
    return node.announce();
  }

  @Override
  public void stop(List<Branch> branches) {
    branches.forEach(this::kill);
  }

  @Override
  public void kill(Branch branch) {
    Optional.ofNullable(nodes.remove(branch)).ifPresent(BranchNode::close);
  }
}
