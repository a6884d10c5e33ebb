/**
 * A database cluster on the simulated operating system, with its clients, faults and checks. Start
 * at {@link io.polarj.verify.sim.cluster.Scenario}.
 */
package io.polarj.verify.sim.cluster;
