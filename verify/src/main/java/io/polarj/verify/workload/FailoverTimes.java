package io.polarj.verify.workload;

import io.polarj.server.cluster.TopologyConnection;
import io.polarj.testbed.campaign.PauseTable;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.Workload;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Measures the time from a fault of the primary to the first commit of another node. */
@NullMarked
final class FailoverTimes implements Workload {
  private final TopologyConnection topology;
  private final NodeClients clients;
  private final PauseTable pauses = new PauseTable();
  private final long firstTerm;
  private long startNanos;
  private int rounds;

  FailoverTimes(TopologyConnection topology, NodeClients clients) {
    this.topology = topology;
    this.clients = clients;
    firstTerm = term();
  }

  private long term() {
    return topology.view().topology().appointment().term();
  }

  @Override
  public void beforeFaults(Round round) {
    rounds++;
    startNanos = System.nanoTime();
  }

  @Override
  public void duringFaults(Round round) {
    clients.await("no other node committed", () -> clients.lists().takeoverNanos() > startNanos);
    long millis = TimeUnit.NANOSECONDS.toMillis(clients.lists().takeoverNanos() - startNanos);
    pauses.add(round.faults().getFirst().name(), millis);
    System.out.printf("  next commit after %d ms%n", millis);
  }

  @Override
  public void finish() {
    pauses.print();
    System.out.printf("%d elections in %d rounds%n", term() - firstTerm, rounds);
  }
}
