/**
 * Compares servers on the same workloads. {@code Rounds} and {@code TimedRounds} schedule the runs,
 * {@code Comparison} holds their results, and {@code HtmlReport} and {@code TextReport} present
 * them. To add a workload, implement {@link io.polarj.bench.jdbc.Workload} or {@link
 * io.polarj.bench.jdbc.TimedWorkload} and list it in {@code CompareCommand}.
 */
package io.polarj.bench.compare;
