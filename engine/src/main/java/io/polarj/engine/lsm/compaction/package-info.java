/** Flushes, compactions and moves to the cold store, on the primary. */
package io.polarj.engine.lsm.compaction;
