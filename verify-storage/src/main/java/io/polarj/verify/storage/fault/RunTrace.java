package io.polarj.verify.storage.fault;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * What happened during a run.
 *
 * @param faults descriptions of the faults, in order
 * @param numbers the fault numbers, as used by {@link FaultPlan}
 * @param probes how often each probe was reached, by name
 * @param requests the number of requests to the first host's disk until the clients stopped
 */
public record RunTrace(
    List<String> faults, List<Integer> numbers, SortedMap<String, Long> probes, long requests) {
  /** Creates the trace of a scenario without numbered faults. */
  public static RunTrace of(long requests) {
    return new RunTrace(List.of(), List.of(), Collections.emptySortedMap(), requests);
  }
}
