/**
 * Reads what processes and the machine consume from {@code /proc}, and lets processes take turns.
 */
package io.polarj.bench.process;
