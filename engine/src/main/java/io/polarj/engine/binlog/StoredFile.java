package io.polarj.engine.binlog;

import io.polarj.engine.api.BinlogFile;

/**
 * A file of the binary log with its place in the redo log. Its id is that of its tablespace.
 *
 * @param createdMillis in database time
 * @param startLsn the commits up to this LSN are in earlier files
 * @param endLsn the commits up to this LSN are in this file or in earlier ones
 */
record StoredFile(BinlogFile file, long createdMillis, long startLsn, long endLsn) {
  int spaceId() {
    return Math.toIntExact(file.id());
  }
}
