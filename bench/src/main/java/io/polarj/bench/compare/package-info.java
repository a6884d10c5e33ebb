/**
 * Compares servers on the same workloads. {@code Rounds} schedules the runs, {@code Comparison}
 * holds their results, and {@code HtmlReport} and {@code TextReport} present them. To add a
 * workload, implement {@link io.polarj.bench.jdbc.Workload} and list it in {@code CompareCommand}.
 */
package io.polarj.bench.compare;
