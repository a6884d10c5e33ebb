package io.polarj.sql.protocol.packet;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import io.polarj.sql.error.SqlError;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** The compression that a client has chosen in its handshake. It keeps no state between blocks. */
public record Compression(Algorithm algorithm, int level) {
  /** With zlib, the client cannot choose the level. */
  public static final Compression ZLIB = new Compression(Algorithm.ZLIB, 6);

  private static final int MAX_ZSTD_LEVEL = 22;

  /** The order is part of the proxy's link protocol. */
  public enum Algorithm {
    ZLIB(1 << 5),
    ZSTD(1 << 26);

    private final int capability;

    Algorithm(int capability) {
      this.capability = capability;
    }

    /** The flag of the handshake. */
    public int capability() {
      return capability;
    }

    public String sqlName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public static Compression zstd(int level) {
    if (level < 1 || level > MAX_ZSTD_LEVEL) {
      throw SqlError.WRONG_COMPRESSION_LEVEL_CLIENT.with(Algorithm.ZSTD.sqlName());
    }
    return new Compression(Algorithm.ZSTD, level);
  }

  /** Returns null if the block does not get smaller. */
  byte[] compress(byte[] block) {
    byte[] packed = algorithm == Algorithm.ZSTD ? Zstd.compress(block, level) : deflate(block);
    return packed.length < block.length ? packed : null;
  }

  /** Stops at the size of the block. */
  private byte[] deflate(byte[] block) {
    try (Deflater deflater = new Deflater(level)) {
      deflater.setInput(block);
      deflater.finish();
      byte[] packed = new byte[block.length];
      int length = 0;
      while (!deflater.finished() && length < packed.length) {
        length += deflater.deflate(packed, length, packed.length - length);
      }
      return Arrays.copyOf(packed, length);
    }
  }

  /** Produces exactly {@code length} bytes or throws, whatever the data claims about its size. */
  byte[] decompress(byte[] packed, int length) throws DataFormatException {
    byte[] block = new byte[length];
    long produced = algorithm == Algorithm.ZSTD ? unzstd(packed, block) : inflate(packed, block);
    if (produced != length) {
      throw new DataFormatException(
          "the data does not have the " + length + " bytes of its header");
    }
    return block;
  }

  private static long unzstd(byte[] packed, byte[] block) throws DataFormatException {
    try {
      return Zstd.decompress(block, packed);
    } catch (ZstdException e) {
      throw new DataFormatException(e.getMessage());
    }
  }

  /** Returns -1 if the stream does not end within the block. */
  private static long inflate(byte[] packed, byte[] block) throws DataFormatException {
    try (Inflater inflater = new Inflater()) {
      inflater.setInput(packed);
      int produced = inflater.inflate(block);
      return inflater.finished() ? produced : -1;
    }
  }
}
