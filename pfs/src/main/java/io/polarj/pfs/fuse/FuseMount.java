package io.polarj.pfs.fuse;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.fuse.FuseDevice;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A volume mounted as a directory of the host: threads that take requests from the kernel, do them
 * and answer, each from beginning to end. Unless {@link MountOptions#cached} says otherwise files
 * are opened for direct I/O: nothing of them is in the page cache, so a write is durable when it
 * returns and a reader sees it at once. A request that fails unexpectedly is answered with EIO; the
 * mount goes on.
 */
public final class FuseMount implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FuseMount.class);

  /** Each waits for storage most of the time. */
  private static final int THREADS = 8;

  private static final int PAGE = 4096;
  private static final int BEFORE_WRITTEN_BYTES = 80;
  private static final int FORGET = 2;
  private static final int INTERRUPT = 36;
  private static final int BATCH_FORGET = 42;
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final FuseDevice device;
  private final Clock clock;
  private final CallStats stats = new CallStats();
  private final Promotion promotion;
  private final Operations operations;
  private final RootAttributes attributes;
  private final MountOptions options;
  private final List<Thread> threads = new ArrayList<>();

  private FuseMount(FuseDevice device, PfsVolume files, Clock clock, MountOptions options) {
    this.device = device;
    this.clock = clock;
    this.promotion = new Promotion(files);
    this.operations = new Operations(files, clock, options.cached());
    this.attributes = new RootAttributes(promotion, stats);
    this.options = options;
  }

  /** Mounts on an existing directory, under that name in the mount table. */
  public static FuseMount mount(
      PfsVolume files, Clock clock, String name, Path mountPoint, MountOptions options)
      throws IOException {
    if (options.cached() && files.readOnly()) {
      throw new PfsException(
          Errno.EINVAL, mountPoint + ": a read-only mount keeps no pages, for others change them");
    }
    FuseDevice device = FuseDevice.mount(mountPoint, name, files.readOnly());
    FuseMount mount = new FuseMount(device, files, clock, options);
    for (int i = 0; i < THREADS; i++) {
      mount.threads.add(
          Thread.ofPlatform().daemon().name("fuse-" + name + "-" + i).start(mount::serve));
    }
    return mount;
  }

  /** How a mount for reading becomes the volume's writer when {@link MountControl} asks for it. */
  public void promoteBy(Promoter promoter) {
    promotion.by(promoter);
  }

  private void serve() {
    try (Arena arena = Arena.ofShared()) {
      // placed so that the bytes of a write begin at a page and need no copy
      MemorySegment memory =
          arena
              .allocate(2L * PAGE + Operations.MAX_TRANSFER_BYTES, PAGE)
              .asSlice(PAGE - BEFORE_WRITTEN_BYTES);
      Answer answer = new Answer(arena, Operations.MAX_TRANSFER_BYTES, options);
      while (true) {
        long bytes = device.read(memory);
        if (bytes < 0) {
          return;
        }
        serve(new Request(memory.asSlice(0, bytes)), answer);
      }
    } catch (IOException | RuntimeException e) {
      LOG.error("a thread of the FUSE mount ends", e);
    }
  }

  private void serve(Request request, Answer answer) {
    int opcode = request.opcode();
    if (opcode == INTERRUPT) {
      return; // requests are short, and done to their end
    }
    if (opcode == FORGET || opcode == BATCH_FORGET) {
      forget(request, opcode == BATCH_FORGET);
      return;
    }
    answer.clear();
    long begun = clock.nanoTime();
    int errno;
    try {
      errno =
          RootAttributes.concerns(request)
              ? attributes.run(request, answer)
              : operations.run(request, answer);
    } catch (PfsException e) {
      LOG.debug("FUSE request {}: {}", opcode, e.getMessage());
      errno = ErrorNumbers.of(e.errno());
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      LOG.error("FUSE request {} failed", opcode, e);
      errno = ErrorNumbers.EIO;
    }
    long nanos = clock.nanoTime() - begun;
    send(opcode, answer.message(request.unique(), errno));
    stats.ended(Call.of(request), nanos, errno != 0, answer.transferred());
  }

  /** An answer that the kernel rejects ends its request with EIO there, and nothing else. */
  private void send(int opcode, MemorySegment message) {
    try {
      device.write(message);
    } catch (IOException e) {
      LOG.error("the kernel rejected the answer to FUSE request {}", opcode, e);
    }
  }

  /** Has no answer, not even when it fails. */
  private void forget(Request request, boolean many) {
    try {
      operations.forget(request, many);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      LOG.error("unlinked files keep their space until the next mount", e);
    }
  }

  /** Returns when the mount has ended, by {@link #close} or by umount(8). */
  public void awaitEnd() throws InterruptedException {
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /**
   * Takes the mount away and returns without waiting for programs that have files open; {@link
   * #awaitEnd} returns when its threads ended.
   */
  public void unmount() throws IOException {
    if (options.cached() && threads.stream().anyMatch(Thread::isAlive)) {
      writeBack();
    }
    device.unmount();
  }

  /** Of files that are open; others were written back when they were closed. */
  private void writeBack() {
    try {
      device.writeBack();
    } catch (IOException e) {
      LOG.error("what programs wrote last to files that are open may be lost", e);
    }
  }

  /**
   * Takes the mount away, waits a bounded time for the requests under way, and closes what programs
   * have open. A program that stands in the mount keeps the kernel's end of it alive until it
   * leaves.
   */
  @Override
  public void close() throws IOException {
    unmount();
    boolean ended = true;
    boolean interrupted = false;
    for (Thread thread : threads) {
      try {
        ended &= thread.join(PATIENCE);
      } catch (InterruptedException e) {
        interrupted = true;
        ended = false;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (ended) {
      device.close();
      operations.closeAll();
    } else {
      LOG.warn("programs still use the mount; it ends when they do");
    }
  }
}
