/**
 * Benchmarks and fault injection on a multi-process storage cluster under verified I/O, such as
 * {@code polarj bench faults}. Faults are signals and destroyed disks.
 */
package io.polarj.tools.trial;
