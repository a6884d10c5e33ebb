package io.polarj.server.pfs;

import io.polarj.pfs.volume.Mkfs;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.platform.disk.ByteSize;
import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.protocol.VolumeReply;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.command.SizeArgument;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code polarj pfs growfs}: asks PolarCtrl to grow a volume of a running cluster. The writer is
 * notified and adds the new chunks to the file system, and read-only mounts follow. If the volume
 * has no writer, this command mounts it read-write briefly.
 */
@Command(
    name = "growfs",
    mixinStandardHelpOptions = true,
    description = "Grow a volume of a running cluster. Volumes cannot shrink.")
final class GrowCommand implements Callable<Integer> {
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(30).toNanos();
  private static final long POLL_NANOS = Duration.ofMillis(100).toNanos();

  @Mixin private PfsTarget target;

  @Parameters(
      paramLabel = "SIZE",
      converter = SizeArgument.class,
      description = "The new size, for instance 20G. It is rounded up to whole chunks.")
  private long bytes;

  @Override
  public Integer call() {
    int status =
        target.mountedForReading(
            new ViewOptions(), opened -> Mkfs.checkGrowth(opened.device(), bytes));
    if (status != 0) {
      return status;
    }
    VolumeInfo grown = grow();
    System.out.println(grown.name() + " has " + ByteSize.format(grown.sizeBytes()));
    if (grown.writer().isEmpty() && target.isInstance()) {
      System.out.println("its file system grows when the instance starts");
      return 0;
    }
    return grown.writer().isEmpty()
        ? target.writing(GrowCommand::printSpace)
        : target.reading(files -> await(files, grown));
  }

  private VolumeInfo grow() {
    try (RemoteCtrl remote = RemoteCtrl.open(target.dataDirectory())) {
      BlockingPolarCtrl ctrl = remote.ctrl();
      VolumeInfo before = ctrl.findVolume(target.volume());
      if (bytes <= before.sizeBytes()) {
        throw new StartException(
            "growfs: "
                + before.name()
                + " has "
                + ByteSize.format(before.sizeBytes())
                + " already; volumes can only grow");
      }
      VolumeReply grown = ctrl.growVolume(before.name(), bytes);
      target.warn(grown.warning());
      return grown.volume();
    } catch (IOException e) {
      throw new StartException("growfs: volume " + target.volume() + ": " + e.getMessage(), e);
    }
  }

  private static void await(PfsVolume files, VolumeInfo grown) throws IOException {
    long begun = System.nanoTime();
    while (files.volumeBytes() < grown.sizeBytes()) {
      if (System.nanoTime() - begun > TIMEOUT_NANOS) {
        throw new IOException(
            "its writer, '"
                + grown.writer()
                + "', has not added the new space yet, and will when it needs it");
      }
      LockSupport.parkNanos(POLL_NANOS);
      files.refresh();
    }
    printSpace(files);
  }

  private static void printSpace(PfsVolume files) throws IOException {
    System.out.println(
        "its file system has "
            + ByteSize.format(files.space().totalBytes())
            + ", "
            + ByteSize.format(files.space().freeBytes())
            + " free");
  }
}
