/** Measures with JaCoCo which branches of the database the simulated runs take. */
package io.polarj.tools.sim.coverage;
