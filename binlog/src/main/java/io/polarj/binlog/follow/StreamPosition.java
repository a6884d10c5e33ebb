package io.polarj.binlog.follow;

import io.polarj.binlog.codec.LogEvent;

/** The place in the source's files at which the last received event ends. Not thread-safe. */
final class StreamPosition {
  private String file;
  private long offset;

  StreamPosition(SourcePosition start) {
    file = start.file();
    offset = start.offset();
  }

  String file() {
    return file;
  }

  long offset() {
    return offset;
  }

  void advance(LogEvent event) {
    if (event.kind() == LogEvent.Kind.ROTATE) {
      file = event.nextFile();
      offset = event.nextOffset();
    } else if (event.endOffset() != 0) {
      // A header holds 32 bits of the offset, and one transaction can make a file larger.
      long end = (offset & ~0xffff_ffffL) | event.endOffset();
      offset = Math.max(offset, end < offset - Integer.MAX_VALUE ? end + (1L << 32) : end);
    }
  }
}
