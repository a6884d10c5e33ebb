/**
 * Simulates the whole storage tier with production classes: PolarCtrl, three ChunkServers on tiny
 * disks, and PolarSwitch clients. Faults include crashes, pauses, partitions, torn and lost writes,
 * and bit rot. Start at {@code ClusterScenario}.
 */
package io.polarj.verify.storage.cluster;
