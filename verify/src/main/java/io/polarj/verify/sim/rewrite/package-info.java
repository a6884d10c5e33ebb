/** Rewrites the bytecode of PolarJ, its libraries and parts of the JDK for a simulation. */
package io.polarj.verify.sim.rewrite;
