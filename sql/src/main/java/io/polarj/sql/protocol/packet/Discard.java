package io.polarj.sql.protocol.packet;

import io.polarj.sql.error.SqlError;
import org.jspecify.annotations.NullMarked;

/**
 * Why only the first bytes of a packet were kept. The order is part of the proxy's link protocol.
 * Release 0.4 takes every reason for {@link #TOO_LARGE}.
 */
@NullMarked
public enum Discard {
  NONE,
  TOO_LARGE,
  NO_MEMORY;

  /** Throws the error for the client, unless the packet is complete. */
  public void requireNone() {
    if (this != NONE) {
      throw (this == TOO_LARGE ? SqlError.PACKET_TOO_LARGE : SqlError.NO_MEMORY_FOR_PACKET).with();
    }
  }
}
