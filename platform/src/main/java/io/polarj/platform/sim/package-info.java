/**
 * Simulated loops, clocks, networks and disks. They run on one thread in virtual time, and draw
 * every choice from a seed. Only tests and the modules {@code sim} and {@code bench} may import
 * this package.
 */
package io.polarj.platform.sim;
