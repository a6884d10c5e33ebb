package io.polarj.sql.protocol.reply;

import io.polarj.sql.protocol.packet.PacketWriter;
import io.polarj.sql.value.type.ResultColumn;
import java.util.List;

/** Writes rows in one of the protocol's two forms. */
sealed interface RowWriter permits TextRowWriter, BinaryRowWriter {
  /** Writes one row as one packet. */
  void write(PacketWriter out, List<ResultColumn> columns, Object[] values);
}
