/** Checkpoints, the redo scan of recovery, and redo apply on replicas. */
package io.polarj.engine.recovery;
