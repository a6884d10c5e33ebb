package io.polarj.verify.storage;

import io.polarj.verify.storage.fault.CrashPoint;
import io.polarj.verify.storage.fault.FaultPlan;

/**
 * The faults, clients and duration of a run: the scenario's defaults or a minimized subset.
 *
 * @param planted the name of the injected bug that the caller runs under, or empty
 */
record RunConfig(FaultPlan faults, int clients, int chaosMillis, CrashPoint crash, String planted) {
  static RunConfig ofAll(NamedScenario scenario) {
    return new RunConfig(
        FaultPlan.ALL, scenario.clients(), scenario.chaosMillis(), CrashPoint.NONE, "");
  }

  RunConfig with(FaultPlan some) {
    return new RunConfig(some, clients, chaosMillis, crash, planted);
  }

  RunConfig withClients(int count) {
    return new RunConfig(faults, count, chaosMillis, crash, planted);
  }

  RunConfig withChaos(int millis) {
    return new RunConfig(faults, clients, millis, crash, planted);
  }

  RunConfig with(CrashPoint point) {
    return new RunConfig(faults, clients, chaosMillis, point, planted);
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
    if (!planted.isEmpty()) {
      text.append(" --plant ").append(planted);
    }
    return text.toString();
  }
}
