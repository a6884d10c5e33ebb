package io.polarj.pfs.polarswitch.ring;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;

/**
 * A reply in the ring: the request number, followed on failure by the errno name, a space and the
 * reason in UTF-8. Read data is in shared memory before the reply is published.
 *
 * @param error null on success
 */
record RingReply(long number, PfsException error) {
  private static final int TYPE = 1;
  private static final int MAX_TEXT_BYTES = 440;
  private static final byte[] NOTHING = new byte[0];

  static RingReply of(long number, IOException error) {
    return switch (error) {
      case null -> new RingReply(number, null);
      case PfsException known -> new RingReply(number, known);
      default -> new RingReply(number, new PfsException(Errno.EIO, error.toString(), error));
    };
  }

  /** Returns false if the ring is full, which cannot happen with a well-behaved client. */
  boolean put(OneToOneRingBuffer ring) {
    byte[] text = error == null ? NOTHING : text();
    int at = ring.tryClaim(TYPE, Long.BYTES + text.length);
    if (at < 0) {
      return false;
    }
    ring.buffer().putLong(at, number);
    ring.buffer().putBytes(at + Long.BYTES, text);
    ring.commit(at);
    return true;
  }

  private byte[] text() {
    byte[] all = (error.errno() + " " + error.reason()).getBytes(StandardCharsets.UTF_8);
    return all.length > MAX_TEXT_BYTES ? Arrays.copyOf(all, MAX_TEXT_BYTES) : all;
  }

  static RingReply take(int type, DirectBuffer ring, int at, int length) {
    if (type != TYPE || length < Long.BYTES || length > Long.BYTES + MAX_TEXT_BYTES) {
      throw new BrokenPeerException("invalid reply of type " + type + " and " + length + " bytes");
    }
    long number = ring.getLong(at);
    if (length == Long.BYTES) {
      return new RingReply(number, null);
    }
    byte[] bytes = new byte[length - Long.BYTES];
    ring.getBytes(at + Long.BYTES, bytes);
    return new RingReply(number, error(new String(bytes, StandardCharsets.UTF_8)));
  }

  static PfsException error(String text) {
    int blank = text.indexOf(' ');
    for (Errno errno : Errno.values()) {
      if (blank > 0 && text.substring(0, blank).equals(errno.name())) {
        return new PfsException(errno, text.substring(blank + 1));
      }
    }
    return new PfsException(Errno.EIO, text);
  }
}
