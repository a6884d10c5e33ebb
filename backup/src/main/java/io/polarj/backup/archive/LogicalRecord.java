package io.polarj.backup.archive;

import io.polarj.engine.lock.DdlLock;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.redo.RedoGroup;
import java.util.ArrayList;
import java.util.List;

/** A logical record of a redo group. */
public final class LogicalRecord {
  private final LogicalType type;
  private final byte[] payload;

  private LogicalRecord(LogicalType type, byte[] payload) {
    this.type = type;
    this.payload = payload;
  }

  public static List<LogicalRecord> of(RedoGroup group) {
    List<LogicalRecord> records = new ArrayList<>();
    group.visit(
        new RedoGroup.Visitor() {
          @Override
          public void logical(int code, byte[] payload) {
            records.add(new LogicalRecord(LogicalType.of(code, group.startLsn()), payload));
          }

          @Override
          public void page(long pageId, byte[] bytes, int offset, int length) {}

          @Override
          public void structureChange(long indexId) {}
        });
    return records;
  }

  public LogicalType type() {
    return type;
  }

  /** The time at which a transaction ended or the dictionary changed; 0 for other records. */
  public long millis() {
    return switch (type) {
      case TRX_COMMIT, TRX_ROLLBACK -> LogicalPayload.commitMillis(payload);
      case DICTIONARY -> LogicalPayload.dictionaryMillis(payload);
      default -> 0;
    };
  }

  /** The content of a DDL_LOCKS record. */
  public List<DdlLock> ddlLocks() {
    return DdlLock.decode(payload);
  }
}
