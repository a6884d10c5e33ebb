package io.polarj.engine.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.KernelFormat;
import io.polarj.engine.kernel.KernelSettings;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageId;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.RedoReader;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node stops while another thread waits for storage, as when a primary is deposed. */
@NullMarked
final class BuffersInFlightTest {
  private static final int SPACE = 10;
  private static final KernelSettings SETTINGS =
      new KernelSettings(32L << 20, 1 << 20, 4 << 20, 64 << 20, 75);

  private final FaultyFileSystem volume = new FaultyFileSystem();
  private final Kernel kernel;
  private final long page;

  BuffersInFlightTest() {
    KernelFormat.format(volume, SETTINGS, 1, 2);
    try (Kernel first = Kernel.open(volume, SETTINGS, Kernel.Environment.STANDALONE)) {
      first.spaces().create(SPACE);
      Mtr mtr = first.begin();
      page = PageId.of(SPACE, BTree.create(mtr, SPACE, 5));
      mtr.commit();
    }
    kernel = Kernel.open(volume, SETTINGS, Kernel.Environment.STANDALONE);
  }

  @AfterEach
  void stop() {
    kernel.abandon();
  }

  @Test
  void aFrameOutlivesItsRead() throws Exception {
    closeDuring(() -> kernel.pool().fix(page), kernel::abandon);
  }

  @Test
  void theBufferOfABatchOutlivesItsRead() throws Exception {
    closeDuring(
        Executors.callable(() -> kernel.pool().loadAll(new long[] {page})), kernel::abandon);
  }

  @Test
  void theBufferOfARedoReaderOutlivesItsRead() throws Exception {
    RedoReader reader = new RedoReader(volume, SETTINGS.redoFileBytes(), RedoFormat.FIRST_LSN);
    closeDuring(() -> reader.next(Long.MAX_VALUE), reader);
  }

  private void closeDuring(Callable<?> read, AutoCloseable owner) throws Exception {
    Thread reader = Thread.ofPlatform().daemon().unstarted(new FutureTask<>(read));
    CompletableFuture<MemorySegment> inFlight = new CompletableFuture<>();
    CompletableFuture<Void> answer = new CompletableFuture<>();
    volume.observeReads(target -> {
      if (Thread.currentThread() == reader && inFlight.complete(target)) {
        answer.join();
      }
    });
    reader.start();
    MemorySegment.Scope buffer = inFlight.get(1, TimeUnit.MINUTES).scope();
    try {
      owner.close();
      assertThat(buffer.isAlive()).as("allocated during the read").isTrue();
    } finally {
      answer.complete(null);
    }
    reader.join();
    assertThat(buffer.isAlive()).as("allocated after the read").isFalse();
  }
}
