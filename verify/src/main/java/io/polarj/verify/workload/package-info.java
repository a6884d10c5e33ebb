/**
 * The campaigns on a database: their commands, their SQL workloads, and the checker of list-append
 * histories.
 */
package io.polarj.verify.workload;
