package io.polarj.replication.protocol;

import io.polarj.engine.lock.ReplicaMetadataLocks.Blocked;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * The readers of a replica that hold the primary back.
 *
 * @param oldestConnectionId the connection with the oldest snapshot, or 0
 * @param blockedLocks the DDL locks that wait for readers; every other lock that was logged below
 *     the acknowledged LSN is granted
 */
public record ReaderReport(long oldestConnectionId, List<Blocked> blockedLocks) {
  public static final ReaderReport NONE = new ReaderReport(0, List.of());

  public ReaderReport {
    blockedLocks = List.copyOf(blockedLocks);
  }

  void encode(MessageWriter out) {
    out.putLong(oldestConnectionId).putInt(blockedLocks.size());
    blockedLocks.forEach(blocked -> out.putLong(blocked.lockId()).putLong(blocked.connectionId()));
  }

  static ReaderReport decode(MessageReader in) {
    long oldestConnectionId = in.getLong();
    int count = in.getInt();
    if (count < 0) {
      throw new MalformedMessageException(count + " blocked locks");
    }
    List<Blocked> blocked = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      blocked.add(new Blocked(in.getLong(), in.getLong()));
    }
    return new ReaderReport(oldestConnectionId, blocked);
  }
}
