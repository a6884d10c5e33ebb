package io.polarj.replication.shipping;

import io.polarj.engine.redo.Timelines;
import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A durable log of 16-byte groups: a random value, and a timeline id or 0. */
final class ModelLog {
  static final int GROUP_BYTES = 16;
  static final long DATABASE = 7;

  record Group(long value, long timelineId) {}

  /** By end LSN. */
  final NavigableMap<Long, Group> groups = new TreeMap<>();

  Timelines timelines = Timelines.initial(DATABASE);
  long endLsn = GROUP_BYTES;

  void append(Group group) {
    if (group.timelineId != 0) {
      timelines = timelines.fork(group.timelineId, endLsn);
    }
    endLsn += GROUP_BYTES;
    groups.put(endLsn, group);
  }

  void append(byte[] bytes) {
    for (ByteBuffer in = ByteBuffer.wrap(bytes); in.hasRemaining(); ) {
      append(new Group(in.getLong(), in.getLong()));
    }
  }

  byte[] read(long fromLsn, long toLsn) {
    ByteBuffer out = ByteBuffer.allocate((int) (toLsn - fromLsn));
    groups
        .subMap(fromLsn, false, toLsn, true)
        .values()
        .forEach(group -> out.putLong(group.value).putLong(group.timelineId));
    return out.array();
  }

  void truncate(long lsn) {
    groups.tailMap(lsn, false).clear();
    timelines = timelines.upTo(lsn);
    endLsn = lsn;
  }
}
