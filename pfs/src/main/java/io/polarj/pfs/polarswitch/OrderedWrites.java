package io.polarj.pfs.polarswitch;

import io.polarj.platform.disk.IoCallback;
import io.polarj.polarctrl.protocol.VolumeInfo;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets overlapping writes be in flight together, and yet take effect in the order of their calls
 * (S11). A chunk logs them in the order of their arrival, which retries and parallel connections
 * can change. A write therefore completes only when the log indexes show that it follows the
 * earlier ones. Otherwise it is sent again, as a new write, after they have completed.
 *
 * <p>{@link #add} is thread-safe. Everything else is confined to the switch's loop.
 */
@NullMarked
final class OrderedWrites {
  private static final class Write {
    final long offset;
    final MemorySegment content;
    final IoCallback done;

    /** The overlapping writes that had not completed when this one was last sent. */
    List<Write> earlier = List.of();

    @Nullable VolumeIo io;
    @Nullable IOException error;

    Write(long offset, MemorySegment content, IoCallback done) {
      this.offset = offset;
      this.content = content;
      this.done = done;
    }

    VolumeIo io() {
      return Objects.requireNonNull(io);
    }

    boolean overlaps(Write other) {
      return offset < other.offset + other.content.byteSize()
          && other.offset < offset + content.byteSize();
    }
  }

  private final Consumer<VolumeIo> submit;
  private final VolumeInfo volume;
  private final LongSupplier deadline;
  private final Queue<Write> unsent = new ConcurrentLinkedQueue<>();
  private final Queue<Write> sent = new ArrayDeque<>();

  /** A repeated write overtakes the later ones, so new writes wait until all have completed. */
  private boolean repeating;

  /** {@code deadline} returns that of a request that starts now. */
  OrderedWrites(Consumer<VolumeIo> submit, VolumeInfo volume, LongSupplier deadline) {
    this.deadline = deadline;
    this.submit = submit;
    this.volume = volume;
  }

  /** Copies the source and fixes the write's place in the order. {@link #advance} must follow. */
  void add(long offset, MemorySegment source, IoCallback done) {
    MemorySegment content = MemorySegment.ofArray(source.toArray(ValueLayout.JAVA_BYTE));
    unsent.add(new Write(offset, content, done));
  }

  /** Completes and sends whatever is ready. Callbacks may enter it again. */
  void advance() {
    while (!sent.isEmpty() && sent.element().io().ended()) {
      settle(sent.element());
    }
    repeating &= !sent.isEmpty();
    for (Write next; !repeating && (next = unsent.poll()) != null; ) {
      next.earlier = sent.stream().filter(next::overlaps).toList();
      sent.add(next);
      send(next);
    }
  }

  private void settle(Write oldest) {
    boolean inOrder = true;
    for (Write earlier : oldest.earlier) {
      if (oldest.error == null) {
        oldest.error = earlier.error; // A write that has failed may still take effect.
      }
      inOrder &= oldest.io().follows(earlier.io());
    }
    oldest.earlier = List.of();
    if (inOrder || oldest.error != null) {
      sent.remove();
      oldest.done.completed(oldest.error);
    } else {
      repeating = true;
      send(oldest);
    }
  }

  private void send(Write write) {
    IoCallback ended =
        error -> {
          write.error = error;
          advance();
        };
    write.io =
        new VolumeIo(
            true,
            0,
            write.offset,
            write.content,
            volume.id(),
            volume.chunkBytes(),
            deadline.getAsLong(),
            ended);
    submit.accept(write.io);
  }
}
