package io.polarj.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.polarj.platform.spill.SpillException;
import io.polarj.platform.spill.SpillFile;
import io.polarj.platform.spill.SpillSpace;
import io.polarj.proxy.routing.SessionIo;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps pieces of a client's large rows in temporary files, and keeps the client's output in order
 * while they are read back. Confined to the client's loop. Only jobs access the files, one at a
 * time and on other threads, so a slow disk delays no other client.
 */
@NullMarked
final class OutputSpool {
  private static final Logger LOG = LoggerFactory.getLogger(OutputSpool.class);

  /** A file is freed with its last piece, so a long result needs little more space than one row. */
  private static final int SEGMENT_BYTES = 16 << 20;

  private sealed interface Output {}

  private record Action(Runnable body) implements Output {}

  private final Channel client;
  private final SpillSpace space;
  private final Executor disk;
  private final Executor loop;
  private final Runnable onReady;
  private final ArrayDeque<Output> queue = new ArrayDeque<>();
  private CompletableFuture<?> lastJob = CompletableFuture.completedFuture(null);
  private int jobs;
  private boolean advancing;
  private @Nullable Segment newest;

  /** {@code onReady} runs when {@link #ready} may have become true. */
  OutputSpool(Channel client, SpillSpace space, Executor disk, Executor loop, Runnable onReady) {
    this.client = client;
    this.space = space;
    this.disk = disk;
    this.loop = loop;
    this.onReady = onReady;
  }

  /** Whether the client and the disk have kept up, so that the node may send more. */
  boolean ready() {
    return jobs == 0 && queue.isEmpty() && client.isWritable();
  }

  /** Runs an action on the channel, after all earlier output. */
  void inOrder(Runnable action) {
    if (queue.isEmpty()) {
      action.run();
    } else {
      queue.add(new Action(action));
    }
  }

  /** See {@link SessionIo#spill}. */
  Optional<SessionIo.Held> spill(ByteBuf bytes) {
    if (newest != null && newest.failed) {
      return Optional.empty();
    }
    if (newest == null || newest.bytes >= SEGMENT_BYTES) {
      newest = new Segment(space.newFile());
    }
    Piece piece = new Piece(newest, ByteBufUtil.getBytes(bytes));
    bytes.release();
    submit(piece::write);
    return Optional.of(piece);
  }

  /** Call when the client has become writable, and when it has closed. */
  void advance() {
    if (advancing) {
      return; // A write has changed the channel's state, and may still be inside its pipeline.
    }
    advancing = true;
    try {
      sendQueued();
    } finally {
      advancing = false;
    }
    if (ready()) {
      onReady.run();
    }
  }

  private void sendQueued() {
    while (!queue.isEmpty()) {
      if (queue.element() instanceof Piece piece && client.isActive() && !piece.load()) {
        return;
      }
      switch (queue.remove()) {
        case Action action -> action.body().run();
        case Piece piece -> piece.deliver();
      }
    }
  }

  private void submit(Runnable job) {
    jobs++;
    lastJob =
        lastJob
            .thenRunAsync(job, disk)
            .handle((_, failure) -> {
              loop.execute(() -> finished(failure));
              return null;
            });
  }

  private void finished(@Nullable Throwable failure) {
    jobs--;
    if (failure != null) {
      ClientHandler.closeAfter(failure, client);
    }
    advance();
  }

  private static final class Segment {
    final SpillFile file;
    long bytes;
    int pieces;
    volatile boolean failed;

    Segment(SpillFile file) {
      this.file = file;
    }
  }

  private final class Piece implements Output, SessionIo.Held {
    private final Segment segment;

    /** Null while only the file has them. The loop reads it only while no job runs. */
    private byte @Nullable [] bytes;

    private long from;
    private long to;

    Piece(Segment segment, byte[] bytes) {
      this.segment = segment;
      this.bytes = bytes;
      segment.bytes += bytes.length;
      segment.pieces++;
    }

    /** A piece that cannot be written stays in memory, and the spool refuses further ones. */
    void write() {
      if (segment.failed) {
        return;
      }
      try {
        from = segment.file.size();
        segment.file.writeBytes(Objects.requireNonNull(bytes));
        to = segment.file.size();
        bytes = null;
      } catch (SpillException e) {
        segment.failed = true;
        LOG.warn(
            "a failover during this large row would disconnect {}: {}", client, e.getMessage());
      }
    }

    /** Returns whether the piece can be delivered now. */
    boolean load() {
      if (jobs == 0 && bytes == null) {
        submit(() -> bytes = segment.file.reader(from, to).readBytes());
      }
      return jobs == 0 && client.isWritable();
    }

    void deliver() {
      discard();
      if (client.isActive()) {
        ByteBuf buffer = Unpooled.wrappedBuffer(Objects.requireNonNull(bytes));
        var _ = client.writeAndFlush(buffer, client.voidPromise());
      }
    }

    @Override
    public void send() {
      queue.add(this);
      advance();
    }

    @Override
    public void discard() {
      if (--segment.pieces == 0) {
        newest = newest == segment ? null : newest;
        submit(segment.file::close);
      }
    }
  }
}
