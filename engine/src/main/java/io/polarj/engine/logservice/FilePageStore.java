package io.polarj.engine.logservice;

import io.polarj.engine.recovery.Checkpoint;
import io.polarj.logstore.page.PageStore;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.PfsException;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.disk.NoSpaceException;
import io.polarj.platform.loop.EventLoop;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs the I/O of {@link PageFiles} off a page server's loop. */
public final class FilePageStore implements PageStore, AutoCloseable {
  private static final int READ_THREADS = 4;

  private final EventLoop loop;
  private final PageFiles files;
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("page-store").factory());
  private final ExecutorService readers =
      Executors.newFixedThreadPool(
          READ_THREADS, Thread.ofPlatform().daemon().name("page-read-", 1).factory());

  /**
   * Opens the store in a directory of its own, or creates an empty one with that checkpoint.
   * Blocks.
   */
  public FilePageStore(EventLoop loop, FileSystem directory, PageQuota quota, Checkpoint ifNew)
      throws IOException {
    this.loop = loop;
    this.files = new PageFiles(directory, quota, ifNew);
  }

  @Override
  public Checkpoint lastCheckpoint() {
    return files.checkpoint();
  }

  @Override
  public void read(long pageId, Completion<Optional<byte[]>> done) {
    run(readers, () -> files.read(pageId), done);
  }

  @Override
  public void write(long pageId, byte[] page, IoCallback done) {
    change(() -> files.write(pageId, page), done);
  }

  @Override
  public void list(long firstPageId, long lastPageId, int maxCount, Completion<List<Long>> done) {
    loop.execute(() -> done.completed(files.list(firstPageId, lastPageId, maxCount), null));
  }

  @Override
  public void checkpoint(Checkpoint checkpoint, Set<Integer> droppedSpaceIds, IoCallback done) {
    change(() -> files.checkpoint(checkpoint, droppedSpaceIds), done);
  }

  @Override
  public void discard(Set<Integer> droppedSpaceIds, IoCallback done) {
    change(() -> files.discard(droppedSpaceIds), done);
  }

  @Override
  public long pageCount() {
    return files.pageCount();
  }

  @Override
  public long lastPageId() {
    return files.lastPageId();
  }

  private void change(PageFiles.Step step, IoCallback done) {
    run(
        writer,
        () -> {
          step.run();
          return null;
        },
        (_, error) -> done.completed(error));
  }

  private <T> void run(ExecutorService threads, Callable<T> task, Completion<T> done) {
    threads.execute(() -> {
      try {
        T result = task.call();
        loop.execute(() -> done.completed(result, null));
      } catch (Exception e) {
        loop.execute(() -> done.completed(null, asIoError(e)));
      }
    });
  }

  private static IOException asIoError(Exception e) {
    if (e instanceof PfsException refused && refused.errno() == Errno.ENOSPC) {
      return new NoSpaceException(e.getMessage(), e);
    }
    return e instanceof IOException error ? error : new IOException(e);
  }

  /** Waits for the I/O in progress. The server must have stopped. */
  @Override
  public void close() throws IOException {
    try (files;
        writer;
        readers) {
      writer.shutdown();
    }
  }
}
