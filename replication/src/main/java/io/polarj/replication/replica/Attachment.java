package io.polarj.replication.replica;

/**
 * A replica's registration with its primary.
 *
 * @param generation the generation of the serving gate; unchanged if the attachment is continuous
 * @param continuous whether the primary has respected this replica's bounds since the previous
 *     attachment
 * @param serveLsn pages are consistent from this LSN on
 * @param checkpointLsn redo from this LSN on is retained
 */
record Attachment(
    long epoch,
    long replicaId,
    long generation,
    boolean continuous,
    long serveLsn,
    long checkpointLsn) {

  /**
   * Merges this attachment with an unprocessed earlier one. The result is continuous only if both
   * are.
   */
  Attachment after(Attachment unprocessed) {
    return continuous && !unprocessed.continuous
        ? new Attachment(epoch, replicaId, generation, false, serveLsn, unprocessed.checkpointLsn)
        : this;
  }
}
