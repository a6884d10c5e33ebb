package io.polarj.tools.history;

import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.tools.support.Programs;
import io.polarj.tools.support.Waits;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Replaces the primary once per round, and measures the time until the next commit. */
final class FailoverRounds {
  private static final int COMMITS_PER_ROUND = 200;
  private static final List<Fault> FAULTS = List.of(Fault.KILL, Fault.FREEZE, Fault.SWITCHOVER);

  private final TopologyConnection topology;
  private final ListAppendClients clients;
  private final Map<Fault, List<Long>> millis = new EnumMap<>(Fault.class);

  FailoverRounds(TopologyConnection topology, ListAppendClients clients) {
    this.topology = topology;
    this.clients = clients;
  }

  void run(int rounds) throws IOException, SQLException {
    long firstTerm = awaitHealthy().topology().appointment().term();
    for (int round = 0; round < rounds; round++) {
      Fault fault = FAULTS.get(round % FAULTS.size());
      Member primary = topology.view().topology().primary().orElseThrow();
      long start = System.nanoTime();
      ActiveFault active = inject(fault);
      try {
        await("no other node committed", () -> clients.takeoverNanos() > start);
      } finally {
        active.end();
      }
      long outage = TimeUnit.NANOSECONDS.toMillis(clients.takeoverNanos() - start);
      millis.computeIfAbsent(fault, _ -> new ArrayList<>()).add(outage);
      System.out.printf(
          "round %d: %s of node %s, next commit after %d ms%n",
          round + 1, fault.name(), primary.name(), outage);
      awaitHealthy();
    }
    millis.forEach(FailoverRounds::print);
    System.out.printf(
        "%d elections in %d rounds%n",
        topology.view().topology().appointment().term() - firstTerm, rounds);
  }

  /** A frozen primary continues only after another node has been appointed. */
  ActiveFault inject(Fault fault) {
    Member primary = topology.view().topology().primary().orElseThrow();
    switch (fault) {
      case KILL -> Programs.signal("KILL", primary.pid());
      case FREEZE -> Programs.signal("STOP", primary.pid());
      case SWITCHOVER -> topology.switchOver("", Waits.LIMIT);
      default -> throw new IllegalArgumentException(fault + " is not a fault of the primary");
    }
    return () -> {
      if (fault == Fault.FREEZE) {
        try {
          await(
              "the frozen primary was not replaced",
              () -> !topology.view().topology().appointment().names(primary));
        } finally {
          Programs.signal("CONT", primary.pid());
        }
      }
    };
  }

  TopologyView awaitHealthy() {
    TopologyView view =
        topology.await(FailoverRounds::allServe, Waits.LIMIT, "not all nodes rejoined");
    long target = clients.commits() + COMMITS_PER_ROUND;
    await("the writers made no progress", () -> clients.commits() >= target);
    clients.threads().awaitProgress(clients.readers());
    return view;
  }

  static boolean allServe(TopologyView view) {
    return view.servingPrimary().isPresent()
        && Collections.frequency(view.states().values(), MemberState.REPLICA)
            == view.topology().members().size() - 1;
  }

  private void await(String failure, BooleanSupplier condition) {
    Waits.until(() -> failure + "; client errors: " + clients.threads().errors(), condition);
  }

  private static void print(Fault fault, List<Long> outages) {
    List<Long> sorted = outages.stream().sorted().toList();
    System.out.printf(
        "| %s | %d rounds | median %d ms | longest %d ms |%n",
        fault.name(), sorted.size(), sorted.get(sorted.size() / 2), sorted.getLast());
  }
}
