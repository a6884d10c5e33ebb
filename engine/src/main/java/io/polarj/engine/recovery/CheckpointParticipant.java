package io.polarj.engine.recovery;

import io.polarj.engine.mtr.Mtr;

/** The transaction system's contribution to a checkpoint. */
public interface CheckpointParticipant {
  /** For tests and tools without transactions. */
  CheckpointParticipant NONE =
      new CheckpointParticipant() {
        @Override
        public void writeState(Mtr mtr) {
          mtr.commit();
        }

        @Override
        public byte[] payload() {
          return new byte[0];
        }
      };

  /**
   * Adds a TRX_STATE record to the mini-transaction and commits it. Both happen in the critical
   * section in which commits get their LSNs, so the state is exact at the record's LSN.
   */
  void writeState(Mtr mtr);

  /** A few bytes to store in the checkpoint, such as the next transaction id. */
  byte[] payload();
}
