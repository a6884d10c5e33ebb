/** The commands that simulate a whole database cluster, with one JVM for each seed. */
package io.polarj.verify.sim;
