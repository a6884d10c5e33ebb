package io.polarj.sim;

import io.polarj.sim.fault.CrashPoint;
import io.polarj.sim.fault.FaultPlan;
import io.polarj.storage.raft.InjectedBug;
import java.util.Set;

/** The faults, clients and duration of a run: the scenario's defaults or a minimized subset. */
record RunConfig(
    FaultPlan faults,
    int clients,
    int chaosMillis,
    CrashPoint crash,
    Set<InjectedBug> injectedBugs) {
  static RunConfig ofAll(NamedScenario scenario) {
    return new RunConfig(
        FaultPlan.ALL, scenario.clients(), scenario.chaosMillis(), CrashPoint.NONE, Set.of());
  }

  RunConfig with(FaultPlan some) {
    return new RunConfig(some, clients, chaosMillis, crash, injectedBugs);
  }

  RunConfig withClients(int count) {
    return new RunConfig(faults, count, chaosMillis, crash, injectedBugs);
  }

  RunConfig withChaos(int millis) {
    return new RunConfig(faults, clients, millis, crash, injectedBugs);
  }

  RunConfig with(CrashPoint point) {
    return new RunConfig(faults, clients, chaosMillis, point, injectedBugs);
  }

  RunConfig withInjectedBugs(Set<InjectedBug> bugs) {
    return new RunConfig(faults, clients, chaosMillis, crash, bugs);
  }

  /** Returns the arguments to append to {@code replay --scenario NAME --seed N}. */
  String arguments(NamedScenario scenario) {
    RunConfig whole = ofAll(scenario);
    StringBuilder text = new StringBuilder();
    if (!faults.toString().equals("all")) {
      text.append(" --faults ").append(faults);
    }
    if (clients != whole.clients) {
      text.append(" --clients ").append(clients);
    }
    if (chaosMillis != whole.chaosMillis) {
      text.append(" --chaos ").append(chaosMillis);
    }
    if (crash.request() > 0) {
      text.append(" --crash ").append(crash.request()).append(crash.all() ? ",all," : ",one,");
      text.append(crash.again());
    }
    for (InjectedBug bug : injectedBugs) {
      text.append(" --plant ").append(bug);
    }
    return text.toString();
  }
}
