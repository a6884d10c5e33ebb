package io.polarj.engine.api;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * A file of the binary log, up to the end of one of its transactions.
 *
 * @param id distinguishes the files that had the same number before and after a reset
 * @param previous the number of transactions that each source wrote before this file
 * @param source the UUID in the GTIDs of this file
 * @param lastTransaction the number in the newest GTID of that source
 * @param closed whether the file is complete and ends with a Rotate event
 */
public record BinlogFile(
    long id,
    long number,
    long sizeBytes,
    Map<UUID, Long> previous,
    UUID source,
    long lastTransaction,
    long modifiedMillis,
    boolean closed) {
  /** The first event follows the magic number. */
  public static final int FIRST_EVENT = 4;

  public BinlogFile {
    previous = Map.copyOf(previous);
  }

  public static String name(long number) {
    return String.format(Locale.ROOT, "binlog.%06d", number);
  }

  public String name() {
    return name(number);
  }

  public long firstTransaction() {
    return previous.getOrDefault(source, 0L) + 1;
  }

  /** The number of transactions that each source wrote up to the end of this file. */
  public Map<UUID, Long> executed() {
    Map<UUID, Long> executed = new HashMap<>(previous);
    if (lastTransaction > 0) {
      executed.put(source, lastTransaction);
    }
    return executed;
  }

  /** The server id in the events. It belongs to the source, so that no failover changes it. */
  public int serverId() {
    return (int) (source.getMostSignificantBits() >>> 33) | 1 << 30;
  }

  /** This file with another end. */
  public BinlogFile endingAt(long size, long transaction, long millis, boolean complete) {
    return new BinlogFile(id, number, size, previous, source, transaction, millis, complete);
  }
}
