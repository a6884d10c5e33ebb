package io.polarj.replication.replica;

/** Events from the link to the applier. Called on the loop, so they must not block. */
interface LinkEvents {
  /** A new attachment has begun. Earlier announcements and copies of redo are void. */
  void attached(Attachment attachment);

  /** The primary has sent durable redo. Copies may be missing, repeated or out of order. */
  void redoCopied(long fromLsn, byte[] redo);

  /**
   * Redo is durable up to {@code durableLsn}, which never decreases within an attachment. Stored
   * pages contain all changes up to {@code releaseLsn}.
   */
  void announced(long durableLsn, long commitLsn, long releaseLsn);
}
