package io.polarj.logstore.node;

import io.polarj.platform.disk.AlignedBuffers;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The two copies of the {@link NodeState} at the start of the device. An update writes one and then
 * the other, so neither a torn write nor later damage to one copy can undo a completed update. One
 * operation runs at a time.
 *
 * <pre>
 * u32 crc32c of the rest | u32 magic | u32 version | u32 length of the state | u64 sequence | state
 * </pre>
 */
final class StateSlots {
  static final int SLOT_BYTES = 32 << 10;
  static final int BYTES = 2 * SLOT_BYTES;
  private static final int MAGIC = 0x4e4c4a50; // "PJLN"
  private static final int VERSION = 1;
  private static final int MAGIC_AT = 4;
  private static final int VERSION_AT = 8;
  private static final int LENGTH_AT = 12;
  private static final int SEQUENCE_AT = 16;
  private static final int HEADER_BYTES = 24;

  private record Copy(int version, long sequence, byte[] state) {}

  private final BlockDevice device;
  private final ByteBuffer buffer = AlignedBuffers.allocate(SLOT_BYTES);
  private long sequence;

  /** The slot that is written first. It is never the only valid one. */
  private int firstSlot;

  StateSlots(BlockDevice device) {
    this.device = device;
  }

  /** Passes on the newest valid state, or nothing if neither slot is valid. */
  void load(Consumer<Optional<NodeState>> loaded, Consumer<IOException> failed) {
    read(
        0,
        failed,
        first ->
            read(
                1,
                failed,
                second -> {
                  boolean useSecond =
                      first == null || (second != null && second.sequence > first.sequence);
                  Copy newest = useSecond ? second : first;
                  firstSlot = useSecond ? 0 : 1;
                  if (newest == null) {
                    loaded.accept(Optional.empty());
                  } else if (newest.version > VERSION) {
                    failed.accept(
                        new IOException(
                            "the device has log format %d, but this version of PolarJ reads format %d; upgrade PolarJ"
                                .formatted(newest.version, VERSION)));
                  } else {
                    sequence = newest.sequence;
                    loaded.accept(Optional.of(NodeState.readFrom(new MessageReader(newest.state))));
                  }
                }));
  }

  private void read(int slot, Consumer<IOException> failed, Consumer<Copy> done) {
    device.read(
        (long) slot * SLOT_BYTES,
        buffer.clear(),
        error -> {
          if (error != null) {
            failed.accept(error);
          } else {
            done.accept(parse());
          }
        });
  }

  /** Returns null if the slot is not valid. */
  private Copy parse() {
    int length = buffer.clear().getInt(LENGTH_AT);
    if (buffer.getInt(MAGIC_AT) != MAGIC
        || length < 0
        || length > SLOT_BYTES - HEADER_BYTES
        || buffer.getInt(0) != checksum(length)) {
      return null;
    }
    byte[] state = new byte[length];
    buffer.get(HEADER_BYTES, state);
    return new Copy(buffer.getInt(VERSION_AT), buffer.getLong(SEQUENCE_AT), state);
  }

  void store(NodeState state, IoCallback done) {
    MessageWriter out = new MessageWriter();
    state.writeTo(out);
    buffer.clear().putInt(MAGIC_AT, MAGIC).putInt(VERSION_AT, VERSION);
    buffer.putInt(LENGTH_AT, out.length()).putLong(SEQUENCE_AT, ++sequence);
    buffer.put(HEADER_BYTES, out.array(), 0, out.length()).putInt(0, checksum(out.length()));
    int bytes = Frame.align(HEADER_BYTES + out.length());
    write(
        firstSlot,
        bytes,
        error -> {
          if (error != null) {
            done.completed(error);
          } else {
            write(1 - firstSlot, bytes, done);
          }
        });
  }

  private void write(int slot, int bytes, IoCallback done) {
    device.writeDurably((long) slot * SLOT_BYTES, buffer.slice(0, bytes), done);
  }

  private int checksum(int length) {
    return Frame.checksum(buffer, MAGIC_AT, HEADER_BYTES - MAGIC_AT + length);
  }
}
