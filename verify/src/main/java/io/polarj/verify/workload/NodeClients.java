package io.polarj.verify.workload;

import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Workload;
import io.polarj.testbed.site.SqlPort;
import io.polarj.testbed.support.ProcessorUse;
import io.polarj.testbed.support.Waits;
import io.polarj.verify.workload.ClientThreads.Client;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** List-append clients on the nodes' own ports. At the end, all nodes must have the same lists. */
@NullMarked
record NodeClients(ListAppendClients lists) implements Workload {
  private static final int COMMITS_PER_ROUND = 200;

  @Override
  public void awaitProgress() {
    long target = lists.commits() + COMMITS_PER_ROUND;
    await("the writers made no progress", () -> lists.commits() >= target);
    lists.threads().awaitProgress(lists.readers());
  }

  void await(String failure, BooleanSupplier condition) {
    Waits.until(() -> failure + "; client errors: " + lists.threads().errors(), condition);
  }

  @Override
  public void close() {
    lists.close();
  }

  @Override
  public void finish() {
    System.out.printf(
        "%d commits, %d reads; %s%n",
        lists.commits(), lists.history().reads().size(), ProcessorUse.loadAverage());
    lists.printErrors();
    Map<Long, List<Long>> expected = lists.check();
    for (SqlPort other : lists.readers().stream().map(Client::port).distinct().toList()) {
      if (!ListAppendClients.contents(other).equals(expected)) {
        throw new StartException("the node at " + other + " differs from the primary");
      }
    }
  }
}
