/**
 * The harness of all fault campaigns on real processes. A {@code Campaign} plays rounds of faults
 * on a {@code Testbed}, while each {@code Workload} loads and checks the cluster.
 */
package io.polarj.testbed.campaign;
