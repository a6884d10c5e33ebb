package io.polarj.engine.api;

import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/** Receives the row events of one transaction of the binary log. */
@NullMarked
@FunctionalInterface
public interface RowEvents {
  /** See {@link Transaction#logRow}. */
  void logRow(BinlogEvent tableMap, BinlogEvent rows, ByteBuffer images);
}
