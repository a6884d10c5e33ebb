package io.polarj.engine.api;

import java.util.HexFormat;

/**
 * The identifier of an XA transaction branch. The global transaction id and the branch qualifier
 * are byte strings, held in upper-case hexadecimal.
 */
public record Xid(long formatId, String gtridHex, String bqualHex) {
  /** The maximum length of each byte string. */
  public static final int MAX_PART_BYTES = 64;

  public static Xid of(long formatId, byte[] gtrid, byte[] bqual) {
    HexFormat hex = HexFormat.of().withUpperCase();
    return new Xid(formatId, hex.formatHex(gtrid), hex.formatHex(bqual));
  }

  /** The form that XA statements accept. */
  @Override
  public String toString() {
    return "X'" + gtridHex + "',X'" + bqualHex + "'," + formatId;
  }
}
