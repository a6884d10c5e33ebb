package io.polarj.tools.history;

import io.polarj.server.config.StartException;
import io.polarj.server.role.ChunkServerRole;
import io.polarj.tools.support.Programs;
import io.polarj.tools.support.Waits;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Slows, stops and kills the ChunkServers of a cluster that this process runs, and fills their
 * disks.
 */
final class ServerFaults implements AutoCloseable {
  private static final int SERVERS = 3;
  private static final long DISK_BYTES = 2L << 30;
  private static final long SHRINK_MARGIN_BYTES = 32 << 20;
  private static final Duration SLOW_STOP = Duration.ofMillis(450);
  private static final Duration SLOW_RUN = Duration.ofMillis(50);

  private final Path data;
  private final List<Path> mounts = new ArrayList<>();

  ServerFaults(Path data) {
    this.data = data;
  }

  /** Gives each ChunkServer a file system of its own, in memory, before the cluster is created. */
  void mountDisks() throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "unmount")); // For Ctrl-C.
    for (int server = 1; server <= SERVERS; server++) {
      Path directory = Files.createDirectories(directory(server));
      try {
        Programs.run(
            "mount",
            "-t",
            "tmpfs",
            "-o",
            "mode=700,size=" + DISK_BYTES,
            "tmpfs",
            directory.toString());
      } catch (StartException e) {
        throw new StartException(
            e.getMessage() + "; run as root, or leave full-disk and full-disks out of --faults", e);
      }
      mounts.add(directory);
    }
  }

  ActiveFault kill(int server) {
    Programs.signal("KILL", pid(server));
    return () -> {};
  }

  ActiveFault pause(int server) {
    long pid = pid(server);
    Programs.signal("STOP", pid);
    return () -> Programs.signal("CONT", pid);
  }

  ActiveFault slow(int server) {
    long pid = pid(server);
    AtomicBoolean ended = new AtomicBoolean();
    CompletableFuture<Void> throttle =
        CompletableFuture.runAsync(
            () -> {
              while (!ended.get()) {
                Programs.signal("STOP", pid);
                Waits.pause(SLOW_STOP);
                Programs.signal("CONT", pid);
                Waits.pause(SLOW_RUN);
              }
            },
            Thread::startVirtualThread);
    return () -> {
      ended.set(true);
      throttle.join();
    };
  }

  ActiveFault fillAllDisks() throws IOException {
    List<ActiveFault> disks = new ArrayList<>();
    for (int server = 1; server <= SERVERS; server++) {
      disks.add(fillDisk(server));
    }
    return () -> {
      for (ActiveFault disk : disks) {
        disk.end();
      }
    };
  }

  /** Shrinks the file system first, so that little ballast is needed. */
  ActiveFault fillDisk(int server) throws IOException {
    Path directory = directory(server);
    FileStore disk = Files.getFileStore(directory);
    resize(directory, disk.getTotalSpace() - disk.getUsableSpace() + SHRINK_MARGIN_BYTES);
    Path ballast = Files.createTempFile(directory, "ballast", null);
    byte[] block = new byte[1 << 20];
    try (OutputStream out = Files.newOutputStream(ballast)) {
      while (disk.getUsableSpace() > 0) {
        out.write(block);
      }
    } catch (IOException e) {
      if (!String.valueOf(e.getMessage()).contains("No space")) {
        throw e;
      }
    }
    return () -> {
      Files.delete(ballast);
      resize(directory, DISK_BYTES);
    };
  }

  private static void resize(Path mount, long bytes) {
    Programs.run("mount", "-o", "remount,size=" + bytes, mount.toString());
  }

  private Path directory(int server) {
    return ChunkServerRole.diskFile(data, server).getParent();
  }

  private long pid(int server) {
    List<String> role =
        List.of("chunkserver", "--node", String.valueOf(server), "--data", data.toString());
    return ProcessHandle.current()
        .children()
        .filter(child -> Collections.indexOfSubList(Programs.arguments(child), role) >= 0)
        .findFirst()
        .orElseThrow(() -> new StartException("ChunkServer " + server + " is not running"))
        .pid();
  }

  @Override
  public synchronized void close() {
    while (!mounts.isEmpty()) {
      Programs.run("umount", "--lazy", mounts.removeLast().toString());
    }
  }
}
