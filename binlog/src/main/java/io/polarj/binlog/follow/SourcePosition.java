package io.polarj.binlog.follow;

import io.polarj.sql.value.gtid.GtidSet;
import java.util.Comparator;

/**
 * The end of the last source transaction that has been applied.
 *
 * @param file empty for the source's oldest file
 * @param gtids the applied transactions that had a GTID
 * @param server the identity of the server to which the file belongs, or empty if unknown
 * @param ddl the {@link DdlIntent} of a statement that may have committed after this position, or
 *     empty
 */
record SourcePosition(String file, long offset, GtidSet gtids, String server, String ddl) {
  static final long FIRST_OFFSET = 4;
  static final SourcePosition START = new SourcePosition("", FIRST_OFFSET, GtidSet.EMPTY, "", "");

  /** The position that a user has chosen. */
  SourcePosition movedTo(String newFile, long newOffset) {
    return new SourcePosition(newFile, Math.max(FIRST_OFFSET, newOffset), gtids, "", "");
  }

  SourcePosition advancedTo(StreamPosition stream) {
    return new SourcePosition(stream.file(), stream.offset(), gtids, server, ddl);
  }

  SourcePosition withGtids(GtidSet value) {
    return new SourcePosition(file, offset, value, server, ddl);
  }

  SourcePosition withServer(String value) {
    return new SourcePosition(file, offset, gtids, value, ddl);
  }

  SourcePosition withDdl(String value) {
    return new SourcePosition(file, offset, gtids, server, value);
  }

  /** File numbers can outgrow their six digits, so a longer name is a later one. */
  boolean reaches(String otherFile, long otherOffset) {
    int order =
        Comparator.comparingInt(String::length)
            .thenComparing(Comparator.naturalOrder())
            .compare(file, otherFile);
    return order > 0 || (order == 0 && offset >= otherOffset);
  }

  @Override
  public String toString() {
    return (file.isEmpty() ? "the oldest file" : file) + ":" + offset;
  }
}
