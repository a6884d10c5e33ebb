package io.polarj.bench.jdbc;

/**
 * The concurrency and duration of one run.
 *
 * @param seconds the measured time, which follows the warm-up
 * @param intervalSeconds the time between progress lines, or 0 for none
 */
public record RunPlan(
    int threads, int warmupSeconds, int seconds, int intervalSeconds, long seed) {}
