package io.polarj.pfs.polarswitch.ring;

import io.polarj.platform.loop.ThreadLoop;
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
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * PolarSwitch for the processes of a host. Each of their volumes is a {@link DaemonSession} with
 * shared memory and a switch of its own; all of them run on one loop. Its socket stands in a
 * directory that only its owner may enter.
 */
public final class SwitchDaemon implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SwitchDaemon.class);

  /** What a Unix socket's address has room for. */
  private static final int MOST_PATH_BYTES = 107;

  /** After a client could not be taken, because too many files are open for example. */
  private static final long ACCEPT_PAUSE_NANOS = 100_000_000L;

  /** What the sessions share. */
  record Common(
      ThreadLoop loop,
      Network network,
      PolarCtrlClient ctrl,
      DaemonSettings settings,
      Semaphore seats,
      DoorbellPoller poller) {}

  private final Common common;
  private final Path path;
  private final ServerSocketChannel socket;

  /** Of the socket's file: after this one hung for a while another may serve there. */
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
   * Serves on a socket there. The loop is the network's and the client's too; nothing else may have
   * changed what it sleeps on.
   */
  public static SwitchDaemon start(
      ThreadLoop loop, Network network, PolarCtrlClient ctrl, Path socket, DaemonSettings settings)
      throws IOException {
    DoorbellPoller poller = pollerOf(loop);
    ServerSocketChannel listener = listen(socket);
    Semaphore seats = new Semaphore(settings.mostClients());
    SwitchDaemon daemon =
        new SwitchDaemon(
            new Common(loop, network, ctrl, settings, seats, poller), socket, listener);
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
    if (path.toString().getBytes(StandardCharsets.UTF_8).length > MOST_PATH_BYTES) {
      throw new IOException(
          path + " is too long for a socket: " + MOST_PATH_BYTES + " bytes are possible");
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
      throw new BindException("another PolarSwitch daemon serves at " + path + "; stop it first");
    }
    Files.deleteIfExists(path); // one's that was killed, or hangs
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
   * Whether a daemon serves there. One that hangs does not; it may take seconds to find that out.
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
        LOG.error("PolarSwitch could not take a client at {}; it continues", path, e);
        LockSupport.parkNanos(ACCEPT_PAUSE_NANOS);
      }
    }
  }

  /** How many sessions it serves, of which volumes, and with how much memory: for people. */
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

  /** Clients notice at once, and look for the next daemon. */
  @Override
  public void close() {
    closed = true;
    try {
      socket.close();
      if (fileKey.equals(fileKey())) {
        Files.delete(path);
      }
    } catch (IOException e) {
      LOG.warn("closing {}", path, e);
    }
    sessions.forEach(DaemonSession::hangUp);
  }
}
