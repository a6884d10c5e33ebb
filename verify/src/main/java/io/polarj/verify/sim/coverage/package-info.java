/** Measures with JaCoCo which branches of the database the simulated runs take. */
package io.polarj.verify.sim.coverage;
