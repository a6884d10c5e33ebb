package io.polarj.pfs.polarswitch.ring;

import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.ConnectionFailures;
import io.polarj.platform.net.Network;
import io.polarj.platform.shm.DoorbellPoller;
import io.polarj.polarctrl.client.PolarCtrlClient;
import java.io.IOException;
import java.net.BindException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves PolarSwitch to the processes of a host. Each open volume is a {@link DaemonSession} with
 * its own shared memory and switch, and all sessions share one event loop. The socket is in a
 * directory accessible only to its owner.
 */
public final class SwitchDaemon implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SwitchDaemon.class);

  /** The maximum length of a Unix domain socket path. */
  private static final int MAX_PATH_BYTES = 107;

  /** State shared by all sessions. */
  record Common(
      ThreadLoop loop,
      Network network,
      PolarCtrlClient ctrl,
      DaemonSettings settings,
      Semaphore permits,
      DoorbellPoller poller) {}

  private final Common common;
  private final Path path;
  private final ServerSocketChannel socket;

  /** Identifies our socket file. Another daemon may have replaced it while this one was hung. */
  private final Object fileKey;

  private final Set<DaemonSession> sessions = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  private SwitchDaemon(Common common, Path path, ServerSocketChannel socket) throws IOException {
    this.common = common;
    this.path = path;
    this.socket = socket;
    this.fileKey = fileKey();
  }

  private Object fileKey() throws IOException {
    return Files.exists(path)
        ? Files.readAttributes(path, BasicFileAttributes.class).fileKey()
        : null;
  }

  /**
   * Starts serving at {@code socket}. The network and the PolarCtrl client must use the same loop,
   * and the loop must not have a custom idle strategy.
   */
  public static SwitchDaemon start(
      ThreadLoop loop, Network network, PolarCtrlClient ctrl, Path socket, DaemonSettings settings)
      throws IOException {
    DoorbellPoller poller = pollerOf(loop);
    ServerSocketChannel listener = listen(socket);
    Semaphore permits = new Semaphore(settings.maxClients());
    SwitchDaemon daemon =
        new SwitchDaemon(
            new Common(loop, network, ctrl, settings, permits, poller), socket, listener);
    Thread.ofPlatform().daemon().name("polarswitch-accept").start(daemon::accept);
    return daemon;
  }

  private static DoorbellPoller pollerOf(ThreadLoop loop) throws IOException {
    CompletableFuture<DoorbellPoller> poller = new CompletableFuture<>();
    loop.execute(() -> {
      try {
        poller.complete(DoorbellPoller.of(loop));
      } catch (IOException e) {
        poller.completeExceptionally(e);
      }
    });
    try {
      return poller.join();
    } catch (CompletionException e) {
      throw new IOException(e.getCause().getMessage(), e);
    }
  }

  private static ServerSocketChannel listen(Path path) throws IOException {
    if (path.toString().getBytes(StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
      throw new IOException(
          path + " is too long for a socket path; the limit is " + MAX_PATH_BYTES + " bytes");
    }
    Path directory = path.toAbsolutePath().getParent();
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory.getParent());
      Files.createDirectory(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    if (alive(path)) {
      throw new BindException(
          "another PolarSwitch daemon is running at " + path + "; stop it first");
    }
    Files.deleteIfExists(path); // left by a killed or hung daemon
    ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      listener.bind(UnixDomainSocketAddress.of(path));
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
      return listener;
    } catch (IOException e) {
      listener.close();
      throw e;
    }
  }

  /**
   * Returns whether a responsive daemon listens at {@code socket}. May block for seconds if it is
   * hung.
   */
  public static boolean alive(Path socket) {
    if (!Files.exists(socket)) {
      return false;
    }
    try (ControlChannel probe = ControlChannel.connect(socket)) {
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  private void accept() {
    ConnectionFailures failures = new ConnectionFailures("accept a PolarSwitch client at " + path);
    while (!closed) {
      try {
        SocketChannel accepted = socket.accept();
        DaemonSession session = new DaemonSession(common, new ControlChannel(accepted));
        sessions.add(session);
        Thread.ofVirtual()
            .start(() -> {
              session.run();
              sessions.remove(session);
            });
      } catch (ClosedChannelException e) {
        break;
      } catch (IOException | RuntimeException e) {
        failures.reportAndPause(e);
      }
    }
  }

  /** Returns a human-readable summary of the sessions, volumes and shared memory. */
  public CompletableFuture<String> describe() {
    CompletableFuture<String> text = new CompletableFuture<>();
    common
        .loop()
        .execute(() -> {
          TreeSet<String> volumes = new TreeSet<>();
          int clients = 0;
          long bytes = 0;
          for (DaemonSession session : sessions) {
            if (session.volume() != null) {
              volumes.add(session.volume());
              clients++;
              bytes += session.dataBytes();
            }
          }
          text.complete(
              "serving "
                  + clients
                  + " clients of "
                  + (volumes.isEmpty() ? "no volume" : String.join(", ", volumes))
                  + ", "
                  + (bytes >> 20)
                  + " MiB shared");
        });
    return text;
  }

  /** Clients notice immediately and start reconnecting. */
  @Override
  public void close() {
    closed = true;
    try {
      socket.close();
      if (fileKey.equals(fileKey())) {
        Files.delete(path);
      }
    } catch (IOException e) {
      LOG.warn("Could not close {}", path, e);
    }
    sessions.forEach(DaemonSession::hangUp);
  }
}
