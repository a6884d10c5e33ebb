package io.polarj.server.pfs;

import io.polarj.pfs.fuse.MountControl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code polarj pfs promote}: makes a read-only mount writable. */
@Command(
    name = "promote",
    mixinStandardHelpOptions = true,
    description = {
      "Make a running read-only mount the volume's writer in place; needs root.",
      "Open files stay open."
    })
final class PromoteCommand implements Callable<Integer> {
  @Option(
      names = "--take-over",
      description = "Fence the current writer without waiting for its lease.")
  private boolean takeOver;

  @Parameters(paramLabel = "MOUNTPOINT", description = "The mount point.")
  private Path mountPoint;

  @Override
  public Integer call() {
    try {
      MountControl.of(mountPoint).promote(takeOver);
    } catch (IOException e) {
      throw PfsTarget.refused("promote", e);
    }
    System.out.println(mountPoint + " is mounted for writing now");
    return 0;
  }
}
