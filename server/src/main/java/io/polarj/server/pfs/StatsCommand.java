package io.polarj.server.pfs;

import io.polarj.pfs.fuse.MountControl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code polarj pfs stats}: request counts and latencies of a mounted volume. */
@Command(
    name = "stats",
    mixinStandardHelpOptions = true,
    description = {
      "Show the statistics of a mount, by kind of call:",
      "count, bytes, and latency in microseconds."
    })
final class StatsCommand implements Callable<Integer> {
  @Parameters(paramLabel = "MOUNTPOINT", description = "The mount point.")
  private Path mountPoint;

  @Override
  public Integer call() {
    try {
      System.out.print(MountControl.of(mountPoint).stats());
      return 0;
    } catch (IOException e) {
      throw PfsTarget.refused("stats", e);
    }
  }
}
