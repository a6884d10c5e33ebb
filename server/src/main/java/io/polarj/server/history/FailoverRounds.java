package io.polarj.server.history;

import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Replaces the primary once per round, and measures the time until the next commit. */
final class FailoverRounds {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final int COMMITS_PER_ROUND = 200;

  private enum Fault {
    KILL,
    FREEZE,
    SWITCHOVER
  }

  private final TopologyConnection topology;
  private final ListAppendClients clients;
  private final Map<Fault, List<Long>> millis = new EnumMap<>(Fault.class);

  FailoverRounds(TopologyConnection topology, ListAppendClients clients) {
    this.topology = topology;
    this.clients = clients;
  }

  void run(int rounds) throws IOException, InterruptedException {
    long firstTerm = awaitHealthy().topology().appointment().term();
    for (int round = 0; round < rounds; round++) {
      Fault fault = Fault.values()[round % Fault.values().length];
      Member primary = topology.view().topology().primary().orElseThrow();
      long start = System.nanoTime();
      inject(fault, primary, start);
      long outage = TimeUnit.NANOSECONDS.toMillis(clients.takeoverNanos() - start);
      millis.computeIfAbsent(fault, _ -> new ArrayList<>()).add(outage);
      System.out.printf(
          "round %d: %s of node %s, next commit after %d ms%n",
          round + 1, fault, primary.name(), outage);
      awaitHealthy();
    }
    millis.forEach(FailoverRounds::print);
    System.out.printf(
        "%d elections in %d rounds%n",
        topology.view().topology().appointment().term() - firstTerm, rounds);
  }

  private void inject(Fault fault, Member primary, long start)
      throws IOException, InterruptedException {
    switch (fault) {
      case KILL -> signal("KILL", primary);
      case FREEZE -> signal("STOP", primary);
      case SWITCHOVER -> topology.switchOver("", LIMIT);
    }
    try {
      await("no other node committed", () -> clients.takeoverNanos() > start);
    } finally {
      if (fault == Fault.FREEZE) {
        signal("CONT", primary);
      }
    }
  }

  private static void signal(String signal, Member node) throws IOException, InterruptedException {
    boolean ours =
        ProcessHandle.of(node.pid())
            .flatMap(ProcessHandle::parent)
            .filter(ProcessHandle.current()::equals)
            .isPresent();
    if (!ours || new ProcessBuilder("kill", "-" + signal, "" + node.pid()).start().waitFor() != 0) {
      throw new StartException("cannot send SIG" + signal + " to node " + node.name());
    }
  }

  private TopologyView awaitHealthy() {
    TopologyView view = topology.await(FailoverRounds::allServe, LIMIT, "not all nodes rejoined");
    long since = System.nanoTime();
    long target = clients.commits() + COMMITS_PER_ROUND;
    await("the writers made no progress", () -> clients.commits() >= target);
    await("not every port answered a strict read", () -> clients.readEverywhereSince(since));
    return view;
  }

  private static boolean allServe(TopologyView view) {
    return view.servingPrimary().isPresent()
        && Collections.frequency(view.states().values(), MemberState.REPLICA)
            == view.topology().members().size() - 1;
  }

  private void await(String failure, BooleanSupplier condition) {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline || Thread.currentThread().isInterrupted()) {
        throw new StartException(failure + "; client errors: " + clients.errors());
      }
      LockSupport.parkNanos(10_000_000L);
    }
  }

  private static void print(Fault fault, List<Long> outages) {
    List<Long> sorted = outages.stream().sorted().toList();
    System.out.printf(
        "| %s | %d rounds | median %d ms | longest %d ms |%n",
        fault, sorted.size(), sorted.get(sorted.size() / 2), sorted.getLast());
  }
}
