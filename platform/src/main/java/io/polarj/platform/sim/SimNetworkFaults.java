package io.polarj.platform.sim;

/**
 * The faults of a simulated network.
 *
 * @param loss the probability that a message is lost
 * @param duplication the probability that it is duplicated
 * @param repeatDelayNanos the maximum extra delay of a duplicate
 * @param spike the probability of a delay of up to twenty times the normal one
 */
public record SimNetworkFaults(
    long minDelayNanos,
    long maxDelayNanos,
    double loss,
    double duplication,
    long repeatDelayNanos,
    double spike) {
  public static final SimNetworkFaults NONE = new SimNetworkFaults(50_000, 200_000, 0, 0, 0, 0);
}
