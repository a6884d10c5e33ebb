package io.polarj.binlog.dump;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.polarj.binlog.codec.LogEvent;
import io.polarj.engine.api.Binlog;
import io.polarj.engine.api.BinlogEvent;
import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.EventReader;
import io.polarj.engine.api.StoredEvent;
import io.polarj.sql.session.BinlogFormat;
import io.polarj.sql.session.binlog.DumpRequest;
import io.polarj.sql.value.gtid.GtidSet;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * The events for one consumer, across files. Besides the stored events, it has those that tell the
 * consumer its position. It does no network I/O and never waits. Not thread-safe.
 */
public final class DumpStream implements BinlogFormat.EventStream {
  private static final int ARTIFICIAL_FLAG = 0x20;

  private final Binlog binlog;
  private final GtidSet executed;
  private final Queue<byte[]> pending = new ArrayDeque<>();
  private EventReader events;

  /** The consumer's position, after the events that it was given. */
  private String fileName;

  private long offset;

  public DumpStream(
      Binlog binlog, List<BinlogFile> files, DumpRequest request, boolean expectsChecksum) {
    this.binlog = binlog;
    this.executed = request.executed();
    open(request.start(files), request.startOffset(), expectsChecksum);
  }

  private void open(BinlogFile file, long start, boolean withChecksum) {
    byte[] rotate =
        BinlogEvent.rotate(file.name(), start, ARTIFICIAL_FLAG).encode(file.serverId(), 0, 0);
    pending.add(withChecksum ? rotate : LogEvent.withoutChecksum(rotate));
    if (start > BinlogFile.FIRST_EVENT) {
      // Position 0 keeps the consumer from taking this event's position for its own.
      StoredEvent format = new EventReader(file, BinlogFile.FIRST_EVENT, binlog::read).next();
      pending.add(format.unpositioned().encode(file.serverId(), 0, 0));
    }
    seek(file, start);
  }

  private void seek(BinlogFile file, long start) {
    events = new EventReader(file, start, binlog::read);
    fileName = file.name();
    offset = start;
  }

  @Override
  public byte[] next() {
    while (pending.isEmpty()) {
      StoredEvent event = events.next();
      if (event != null) {
        return isExecuted(event) ? skipFrom(event.transaction()) : deliver(event);
      }
      if (!(events.file().closed() ? openNextFile() : extend())) {
        return null;
      }
    }
    return pending.remove();
  }

  private byte[] deliver(StoredEvent event) {
    offset = event.end();
    if (event.type() == BinlogEvent.ROTATE) {
      LogEvent rotate = LogEvent.of(event);
      offset = rotate.nextOffset();
      fileName = rotate.nextFile();
    }
    return event.bytes();
  }

  private boolean isExecuted(StoredEvent event) {
    return executed != null
        && event.type() == BinlogEvent.GTID
        && executed.contains(source(), event.transaction());
  }

  private GtidSet.Source source() {
    return new GtidSet.Source(events.file().source());
  }

  /** Passes over the transactions that the consumer has, and tells it the new position. */
  private byte[] skipFrom(long transaction) {
    BinlogFile file = events.file();
    long missing = executed.nextMissing(source(), transaction);
    long start =
        missing > file.lastTransaction() ? file.sizeBytes() : binlog.offsetOf(file, missing);
    if (start < 0) {
      throw EventReader.removed(file);
    }
    seek(file, start);
    return heartbeat();
  }

  private boolean extend() {
    BinlogFile known = events.file();
    BinlogFile current = binlog.file(known.number());
    if (current == null || current.id() != known.id()) {
      throw EventReader.removed(known);
    }
    events.extendTo(current);
    return current.sizeBytes() > known.sizeBytes();
  }

  private boolean openNextFile() {
    BinlogFile finished = events.file();
    List<BinlogFile> files = binlog.files();
    BinlogFile next =
        files.stream().filter(file -> file.id() > finished.id()).findFirst().orElse(null);
    if (files.isEmpty() || (next != null && !next.previous().equals(finished.executed()))) {
      throw EventReader.removed(finished);
    }
    if (next != null) {
      open(next, BinlogFile.FIRST_EVENT, true);
    }
    return next != null;
  }

  @Override
  public byte[] heartbeat() {
    return new BinlogEvent(BinlogEvent.HEARTBEAT, fileName.getBytes(US_ASCII))
        .encode(events.file().serverId(), offset, 0);
  }
}
