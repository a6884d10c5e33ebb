package io.polarj.backup.restore;

import io.polarj.backup.archive.ArchivedRedo;
import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.LogicalRecord;
import io.polarj.backup.archive.TimelineHead;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.lock.DdlLock;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.redo.RedoGroup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A DDL statement in the archive, as its exclusive metadata locks describe it.
 *
 * @param lsnBefore the restore point just before the statement took those locks
 * @param statement its kind, such as DROP TABLE; empty if the redo does not record it
 */
public record SchemaChange(
    String timeline, long millis, long lsnBefore, List<String> objects, String statement) {
  /** Reads the redo of every restorable window. */
  public static List<SchemaChange> find(Inventory inventory) throws IOException {
    List<SchemaChange> changes = new ArrayList<>();
    for (Inventory.Window window : inventory.windows()) {
      TimelineHead head = RestorePlan.named(inventory, window.timeline());
      ArchivedRedo redo = new ArchivedRedo(inventory, head, window.fromLsn());
      Set<Long> reported = new HashSet<>();
      List<DdlLock> held = List.of();
      for (long lsn = window.fromLsn(); lsn < window.toLsn(); ) {
        RedoGroup group = redo.next();
        lsn = group.endLsn();
        for (LogicalRecord record : LogicalRecord.of(group)) {
          if (record.type() == LogicalType.DDL_LOCKS) {
            held = record.ddlLocks();
          } else if (record.type() == LogicalType.TIMELINE) {
            held = List.of();
          } else if (record.type() == LogicalType.DICTIONARY) {
            held.stream()
                .filter(lock -> reported.add(lock.id()))
                .forEach(lock -> changes.add(of(head, record.millis(), lock)));
          }
        }
      }
    }
    return changes;
  }

  /** A lock's id is the end of the log when the lock was taken. */
  private static SchemaChange of(TimelineHead head, long millis, DdlLock lock) {
    return new SchemaChange(
        head.name(),
        millis,
        lock.id(),
        lock.names().stream().map(ObjectName::toString).sorted().toList(),
        lock.statement());
  }
}
