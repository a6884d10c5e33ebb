/**
 * Runs the production volume lock and file system on a simulated shared device. Faults include
 * kills at every I/O, pauses longer than the lease, partitions, late and torn writes, and duplicate
 * host IDs. Start at {@code PaxosScenario}.
 */
package io.polarj.verify.storage.paxos;
