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
 * A volume mounted as a host directory. Each worker thread reads a request from the kernel,
 * executes it and replies.
 *
 * <p>Unless {@link MountOptions#cached} is set, files use direct I/O and bypass the page cache, so
 * a write is durable and visible to readers when it returns. An unexpected failure returns EIO and
 * leaves the mount running.
 */
public final class FuseMount implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FuseMount.class);

  /** The workers spend most of their time waiting for storage. */
  private static final int THREADS = 8;

  private static final int PAGE = 4096;
  private static final int WRITE_HEADER_BYTES = 80;
  private static final int FORGET = 2;
  private static final int INTERRUPT = 36;
  private static final int BATCH_FORGET = 42;
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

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

  /** Mounts on an existing directory. {@code name} appears in the mount table. */
  public static FuseMount mount(
      PfsVolume files, Clock clock, String name, Path mountPoint, MountOptions options)
      throws IOException {
    if (options.cached() && files.readOnly()) {
      throw new PfsException(
          Errno.EINVAL,
          mountPoint
              + ": a read-only mount cannot use the page cache, because other hosts change the files");
    }
    FuseDevice device = FuseDevice.mount(mountPoint, name, files.readOnly());
    FuseMount mount = new FuseMount(device, files, clock, options);
    for (int i = 0; i < THREADS; i++) {
      mount.threads.add(
          Thread.ofPlatform().daemon().name("fuse-" + name + "-" + i).start(mount::serve));
    }
    return mount;
  }

  /** Sets how a read-only mount becomes the writer when {@link MountControl} requests it. */
  public void promoteBy(Promoter promoter) {
    promotion.setPromoter(promoter);
  }

  private void serve() {
    try (Arena arena = Arena.ofShared()) {
      // Offset the buffer so that write data is page-aligned and needs no copy.
      MemorySegment memory =
          arena
              .allocate(2L * PAGE + Operations.MAX_TRANSFER_BYTES, PAGE)
              .asSlice(PAGE - WRITE_HEADER_BYTES);
      Reply reply = new Reply(arena, Operations.MAX_TRANSFER_BYTES, options);
      while (true) {
        long bytes = device.read(memory);
        if (bytes < 0) {
          return;
        }
        serve(new Request(memory.asSlice(0, bytes)), reply);
      }
    } catch (IOException | RuntimeException e) {
      LOG.error("FUSE worker thread failed", e);
    }
  }

  private void serve(Request request, Reply reply) {
    int opcode = request.opcode();
    if (opcode == INTERRUPT) {
      return; // requests are short and always run to completion
    }
    if (opcode == FORGET || opcode == BATCH_FORGET) {
      forget(request, opcode == BATCH_FORGET);
      return;
    }
    reply.clear();
    long start = clock.nanoTime();
    int errno;
    try {
      errno =
          RootAttributes.concerns(request)
              ? attributes.run(request, reply)
              : operations.run(request, reply);
    } catch (PfsException e) {
      LOG.debug("FUSE request {}: {}", opcode, e.getMessage());
      errno = ErrorNumbers.of(e.errno());
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      LOG.error("FUSE request {} failed", opcode, e);
      errno = ErrorNumbers.EIO;
    }
    long nanos = clock.nanoTime() - start;
    MemorySegment message = reply.message(request.unique(), errno);
    // Counted first, because the caller may read the counters as soon as it has its reply.
    stats.ended(Call.of(request), nanos, errno != 0, reply.transferred());
    send(opcode, message);
  }

  /** If the kernel rejects a reply, only that request fails, with EIO. */
  private void send(int opcode, MemorySegment message) {
    try {
      device.write(message);
    } catch (IOException e) {
      LOG.error("The kernel rejected the reply to FUSE request {}", opcode, e);
    }
  }

  /** FORGET has no reply, even on failure. */
  private void forget(Request request, boolean many) {
    try {
      operations.forget(request, many);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      LOG.error("FORGET failed; unlinked files keep their space until the next mount", e);
    }
  }

  /** Waits until the volume is unmounted by {@link #close} or umount(8). */
  public void awaitEnd() throws InterruptedException {
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /**
   * Unmounts lazily, without waiting for programs that have files open. Use {@link #awaitEnd} to
   * wait for the workers.
   */
  public void unmount() throws IOException {
    if (options.cached() && threads.stream().anyMatch(Thread::isAlive)) {
      writeBack();
    }
    device.unmount();
  }

  /** Writes back the dirty pages of open files. Other files were written back on close. */
  private void writeBack() {
    try {
      device.writeBack();
    } catch (IOException e) {
      LOG.error("Writeback failed; recent writes to open files may be lost", e);
    }
  }

  /**
   * Unmounts, waits a bounded time for requests in progress, and closes the open files. A process
   * whose working directory is in the mount keeps the kernel side alive until it leaves.
   */
  @Override
  public void close() throws IOException {
    unmount();
    boolean ended = true;
    boolean interrupted = false;
    for (Thread thread : threads) {
      try {
        ended &= thread.join(CLOSE_TIMEOUT);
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
      LOG.warn("The mount is still in use and will be removed when the last program releases it");
    }
  }
}
