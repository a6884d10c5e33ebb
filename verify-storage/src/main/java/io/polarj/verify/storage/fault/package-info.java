/**
 * Simulated hosts and fault injection. Faults are drawn from the seed and numbered, so that they
 * can be omitted individually.
 */
package io.polarj.verify.storage.fault;
