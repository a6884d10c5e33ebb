package io.polarj.server.cluster;

import io.polarj.platform.net.Address;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Starts and stops the database nodes of branches. */
@NullMarked
public interface BranchLauncher {
  /** Returns the branch's SQL address once it serves. */
  Address start(Branch branch, int port) throws IOException;

  /** Shuts down those that run. */
  void stop(List<Branch> branches);

  /** Ends the node, if it runs. It need not shut down cleanly. */
  void kill(Branch branch);

  /** Returns a line per branch. A branch that cannot start does not fail the cluster's start. */
  default List<String> startAll(List<Branch> branches, Consumer<String> progress) {
    List<String> lines = new ArrayList<>();
    for (Branch branch : branches) {
      progress.accept("branch " + branch.name());
      String state;
      try {
        kill(branch); // Its process may not have noticed yet that the previous cluster crashed.
        state = "jdbc:mysql://" + start(branch, branch.requirePort()) + "/";
      } catch (IOException | StartException e) {
        state = "not started: " + e.getMessage();
      }
      lines.add("%-20s %s".formatted("branch " + branch.name(), state));
    }
    return lines;
  }
}
