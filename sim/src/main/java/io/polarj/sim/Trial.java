package io.polarj.sim;

import io.polarj.sim.fault.CrashPoint;
import io.polarj.sim.fault.FaultPlan;
import io.polarj.storage.raft.InjectedBug;
import java.util.Set;

/** How much of a seed's run is carried out: all of it, or what was found to be enough. */
record Trial(
    FaultPlan faults,
    int clients,
    int chaosMillis,
    CrashPoint crash,
    Set<InjectedBug> injectedBugs) {
  static Trial ofAll(NamedScenario scenario) {
    return new Trial(
        FaultPlan.ALL, scenario.clients(), scenario.chaosMillis(), CrashPoint.NONE, Set.of());
  }

  Trial with(FaultPlan some) {
    return new Trial(some, clients, chaosMillis, crash, injectedBugs);
  }

  Trial withClients(int count) {
    return new Trial(faults, count, chaosMillis, crash, injectedBugs);
  }

  Trial withChaos(int millis) {
    return new Trial(faults, clients, millis, crash, injectedBugs);
  }

  Trial with(CrashPoint point) {
    return new Trial(faults, clients, chaosMillis, point, injectedBugs);
  }

  Trial withInjectedBugs(Set<InjectedBug> bugs) {
    return new Trial(faults, clients, chaosMillis, crash, bugs);
  }

  /** What to add to {@code replay --scenario NAME --seed N}. */
  String arguments(NamedScenario scenario) {
    Trial whole = ofAll(scenario);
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
