/**
 * The calls that rewritten classes make. A simulation's JVM loads this package as a part of {@code
 * java.base}, and uses it while it boots. It must therefore use no other module and no lambda.
 */
package io.polarj.verify.sim.hooks;
