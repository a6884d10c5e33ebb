package io.polarj.verify.storage;

import io.polarj.verify.storage.fault.RunTrace;

/** The result of a run, common to all scenarios. */
record Run(String violation, long traceHash, String line, RunTrace trace) {
  boolean passed() {
    return violation == null;
  }

  boolean livenessOnly() {
    return violation != null && violation.startsWith("liveness");
  }

  int code() {
    if (violation == null) {
      return SimCommand.PASSED;
    }
    return livenessOnly() ? SimCommand.NOT_RECOVERED : SimCommand.INVARIANT_VIOLATED;
  }

  /** Returns the violated invariant without the details. */
  String invariant() {
    if (violation == null) {
      return "";
    }
    int end = violation.indexOf(':');
    return end < 0 ? violation : violation.substring(0, end);
  }
}
