/**
 * Launches the clusters of campaigns, benchmarks and tests: one host on loopback, single roles, or
 * several hosts in network namespaces.
 */
package io.polarj.testbed.site;
