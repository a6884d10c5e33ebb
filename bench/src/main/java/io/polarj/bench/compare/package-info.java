/**
 * Compares servers on the same workloads. {@code Harness} prepares the servers for both commands.
 * {@code Rounds} and {@code TimedRounds} schedule the runs, {@code Comparison} holds their results,
 * and {@code HtmlReport} and {@code TextReport} present them. To add a workload, implement {@link
 * io.polarj.bench.jdbc.Workload} or {@link io.polarj.bench.jdbc.TimedWorkload} and list it in
 * {@code CompareCommand}.
 *
 * <p>{@code CostCommand} runs the C sysbench instead, and counts what the servers' processes
 * consume. {@code CostRuns} schedules its runs, and {@code CostReport} presents them.
 */
package io.polarj.bench.compare;
