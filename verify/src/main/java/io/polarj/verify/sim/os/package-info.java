/**
 * A simulated operating system for rewritten classes: machines, processes, threads and TCP, all on
 * one real thread and in virtual time.
 */
package io.polarj.verify.sim.os;
