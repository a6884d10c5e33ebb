package io.polarj.server.check;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.BlockDevices;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.progress.Progress;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.ChunkServerRole;
import io.polarj.storage.store.DiskCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Checks the disks of a stopped host concurrently. */
record LocalDisks(Path data, ClusterIdentity cluster, Settings settings) {
  private static final int CONCURRENT_DISKS = 8;
  private static final long STALL_LIMIT_MINUTES = 60;

  /** Has either a report, or the reason why the disk cannot be opened. */
  record Result(int node, DiskCheck.Report report, String error) {}

  List<Result> check() {
    try (Progress progress = Progress.start("checking the disks", 0);
        ExecutorService threads = Executors.newFixedThreadPool(CONCURRENT_DISKS)) {
      List<CompletableFuture<Result>> results =
          cluster.localChunkServers().stream()
              .map(node -> CompletableFuture.supplyAsync(() -> check(node, progress), threads))
              .toList();
      return results.stream().map(CompletableFuture::join).toList();
    } catch (CompletionException e) {
      throw e.getCause() instanceof StartException refusal ? refusal : e;
    }
  }

  private Result check(int node, Progress progress) {
    Path file = ChunkServerRole.diskFile(cluster.diskDirectory(data, node), node);
    if (!Files.exists(file)) {
      return new Result(node, null, "there is no " + file);
    }
    Path walFile = settings.walFile(node);
    try (ThreadLoop loop = ThreadLoop.start("check-disk-" + node);
        BlockDevice device =
            BlockDevices.open(file, Files.size(file), loop, settings.deviceMode());
        BlockDevice wal =
            walFile == null ? null : BlockDevices.open(walFile, 0, loop, settings.deviceMode())) {
      CompletableFuture<Result> done = new CompletableFuture<>();
      loop.execute(() ->
          new DiskCheck(device, wal, loop)
              .run(
                  progress,
                  (report, error) ->
                      done.complete(
                          new Result(node, report, error == null ? null : error.getMessage()))));
      return await(done, progress);
    } catch (IOException | ExecutionException e) {
      throw new StartException("checking " + file + ": " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted", e);
    }
  }

  private static Result await(CompletableFuture<Result> result, Progress progress)
      throws IOException, ExecutionException, InterruptedException {
    while (true) {
      long before = progress.doneBytes();
      try {
        return result.get(STALL_LIMIT_MINUTES, TimeUnit.MINUTES);
      } catch (TimeoutException e) {
        if (progress.doneBytes() == before) {
          throw new IOException(
              "no read has completed for " + STALL_LIMIT_MINUTES + " minutes; check the device", e);
        }
      }
    }
  }
}
