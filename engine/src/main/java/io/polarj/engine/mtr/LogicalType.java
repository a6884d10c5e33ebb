package io.polarj.engine.mtr;

import io.polarj.engine.error.EngineException;

/** Kinds of logical redo records. Codes are part of the format. */
public enum LogicalType {
  /** u64 transaction id, u64 epoch milliseconds: it committed at this group's end LSN. */
  TRX_COMMIT(1),
  /** u64 transaction id, u64 epoch milliseconds: it was rolled back completely. */
  TRX_ROLLBACK(2),
  /** State of the transaction table, so that a replica can start here: next id, active ids. */
  TRX_STATE(3),
  /** u64 table id, u64 catalog version, u64 Unix milliseconds: the dictionary changed. */
  DICTIONARY(4),
  /** Reserved for other engines, whose WAL would travel in the same redo. */
  FOREIGN(5),
  /** u64 LSN: the new purge horizon. Snapshots below it have expired. */
  PURGE(6),
  /** u64 tablespace id: its file was created. Precedes all redo for its pages. */
  FILE_CREATE(7),
  /** u64 tablespace id: its file is removed. Durable before the removal. */
  FILE_DROP(8),
  /** u64 timeline id: a primary started, and its timeline forks at this group's start LSN. */
  TIMELINE(9),
  /** All exclusive metadata locks that the primary holds for DDL; see {@code DdlLock}. */
  DDL_LOCKS(10),
  /** u64 table id: its stored statistics were replaced or removed. */
  STATISTICS(11),
  /** u64 index id, u64 tree id of a released memtable or 0: an LSM tree's manifest changed. */
  LSM_SHAPE(20),
  /** u64 page number: the change buffer was created with this root. */
  CHANGE_BUFFER(12),
  /** u64 session, u64 command, content: the receipt of this group's commit. */
  RECEIPT(13),
  /** All receipts that the primary keeps at a checkpoint; see {@code ReceiptTable}. */
  RECEIPT_STATE(14);

  private static final LogicalType[] ALL = values();

  private final int code;

  LogicalType(int code) {
    this.code = code;
  }

  /** The type of the record at an LSN. Throws {@code Corruption} for an unknown code. */
  public static LogicalType of(int code, long lsn) {
    for (LogicalType type : ALL) {
      if (type.code == code) {
        return type;
      }
    }
    throw new EngineException.Corruption(
        "the redo record at LSN %d has the unknown type %d; use the PolarJ version that wrote it"
            .formatted(lsn, code));
  }

  public int code() {
    return code;
  }
}
