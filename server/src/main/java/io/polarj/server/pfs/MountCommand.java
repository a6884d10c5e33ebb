// polarj pfs mount: mounts a volume on a host directory until it is unmounted or the process exits.
package io.polarj.server.pfs;

import io.polarj.pfs.fuse.FuseMount;
import io.polarj.pfs.fuse.MountOptions;
import io.polarj.pfs.mount.RemoteVolume;
import io.polarj.platform.clock.SystemClock;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "mount",
    mixinStandardHelpOptions = true,
    description = {
      "Mount a volume on a directory through FUSE; needs root on Linux.",
      "`polarj pfs promote` makes a read-only mount writable.",
      "Stays in the foreground; ends with umount, or with Ctrl-C."
    })
final class MountCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(MountCommand.class);
  private static final long RELEASE_TIMEOUT_SECONDS = 30;

  @Mixin private PfsTarget target;
  @Mixin private ViewOptions view;

  @Option(names = "--rw", description = "Mount read-write; the volume must have no other writer.")
  private boolean writable;

  @Option(
      names = "--take-over",
      description = "With --rw: fence the current writer without waiting for its lease.")
  private boolean takeOver;

  @Option(
      names = "--soft",
      description =
          "Give programs an I/O error when storage has not answered for 30 s, instead of waiting.")
  private boolean soft;

  @Option(
      names = "--cached",
      description = {
        "With --rw: keep files in the page cache, as for a local disk.",
        "Much faster for most programs; writes are durable and visible to other hosts after fsync or close."
      })
  private boolean cached;

  @Option(
      names = "--uid",
      defaultValue = "0",
      paramLabel = "ID",
      description = "User ID for files without a stored owner (default: ${DEFAULT-VALUE}).")
  private int owner;

  @Option(
      names = "--gid",
      defaultValue = "0",
      paramLabel = "ID",
      description = "Group ID for files without a stored group (default: ${DEFAULT-VALUE}).")
  private int group;

  @Parameters(paramLabel = "DIR", description = "An existing directory.")
  private Path directory;

  @Override
  public Integer call() {
    if (writable) {
      target.requireWritable(view);
    } else if (cached) {
      throw new StartException(
          "mount: --cached requires --rw; a read-only mount must see the writer's changes");
    }
    CountDownLatch done = new CountDownLatch(1);
    try {
      return writable
          ? target.mountedForWriting(takeOver, volume -> serve(volume, done))
          : target.mountedForReading(view, volume -> serve(volume, done));
    } finally {
      done.countDown();
    }
  }

  private void serve(RemoteVolume volume, CountDownLatch done) throws IOException {
    String name = "pfs:" + target.volume();
    if (!soft) {
      volume.device().waitForStorage();
    }
    try (FuseMount mount =
        FuseMount.mount(
            volume.fileSystem(),
            SystemClock.INSTANCE,
            name,
            directory,
            new MountOptions(owner, group, cached))) {
      mount.promoteBy(force -> volume.promote(PfsTarget.owner(), force));
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> shutDown(volume, mount, done), "unmount"));
      System.out.println(target.volume() + " is mounted on " + directory);
      mount.awaitEnd();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /** The shutdown hook: unmounts, then waits for the volume to be released. */
  private static void shutDown(RemoteVolume volume, FuseMount mount, CountDownLatch done) {
    volume.device().restoreTimeout();
    try {
      mount.unmount();
      if (!done.await(RELEASE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("the volume was not released in time; its lease will expire");
      }
    } catch (IOException e) {
      LOG.error("unmounting failed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
