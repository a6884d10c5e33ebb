package io.polarj.storage.raft.log;

import java.util.List;

/**
 * The content of a log when it was opened.
 *
 * @param entries headers in index order, all above the snapshot's index; holes are allowed
 * @param applied the entries known to be in the blocks; they are committed and are not reapplied
 */
public record RecoveredLog(
    HardState hardState, Snapshot snapshot, List<EntryHeader> entries, AppliedEntries applied) {
  public static final RecoveredLog EMPTY =
      new RecoveredLog(HardState.INITIAL, Snapshot.EMPTY, List.of(), AppliedEntries.NONE);
}
