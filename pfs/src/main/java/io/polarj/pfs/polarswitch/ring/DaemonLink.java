package io.polarj.pfs.polarswitch.ring;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.platform.shm.Doorbell;
import io.polarj.platform.shm.SharedMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection to the daemon: the socket, doorbell and shared memory used by all of the
 * client's rings. {@link #run} reads the socket on a dedicated thread. Any thread may send.
 */
final class DaemonLink {
  private static final Logger LOG = LoggerFactory.getLogger(DaemonLink.class);

  /** Called on the thread that executes {@link #run}. */
  interface Listener {
    /** {@code areas} has one element per ring. */
    void opened(DaemonLink link, List<RingArea> areas) throws IOException;

    /** The daemon refused to open the volume, and the connection ends. */
    void refused(PfsException why);

    /** {@code error} is null on success. */
    void raised(long epoch, PfsException error);

    /** Unless there is an error, the volume size in shared memory is up to date. */
    void refreshed(PfsException error);
  }

  private final Path socket;
  private final ControlChannel channel;
  private SharedMemory memory;
  private volatile Doorbell bell;
  private volatile String abandoned;

  /** The reference count of the shared memory: one for the connection and one per endpoint. */
  private final AtomicInteger users = new AtomicInteger(1);

  private DaemonLink(Path socket, ControlChannel channel) {
    this.socket = socket;
    this.channel = channel;
  }

  static DaemonLink connect(Path socket) throws IOException {
    return new DaemonLink(socket, ControlChannel.connect(socket));
  }

  /** Runs until the connection ends and returns the reason. */
  String run(ControlMessage.Open request, Listener listener) {
    try (channel) {
      channel.send(request);
      for (ControlMessage message = channel.receive();
          message != null;
          message = channel.receive()) {
        switch (message) {
          case ControlMessage.Opened yes -> {
            memory = SharedMemory.open(yes.memory());
            bell = Doorbell.open(yes.bell());
            listener.opened(this, RingArea.split(memory.segment()));
          }
          case ControlMessage.Raised raised ->
              listener.raised(raised.epoch(), errorOf(raised.error()));
          case ControlMessage.Refreshed refreshed -> listener.refreshed(errorOf(refreshed.error()));
          case ControlMessage.Refused no -> {
            PfsException why = RingReply.error(no.error());
            listener.refused(why);
            return why.getMessage();
          }
          default -> throw new IOException("unexpected message from the daemon: " + message);
        }
      }
      return "its process ended";
    } catch (IOException e) {
      return abandoned == null ? e.getMessage() : abandoned;
    }
  }

  private static PfsException errorOf(String text) {
    return text.isEmpty() ? null : RingReply.error(text);
  }

  /** Returns whether the daemon has opened the volume. */
  boolean served() {
    return bell != null;
  }

  /** Drops a reference. The last one unmaps the shared memory. */
  void release() {
    if (users.decrementAndGet() > 0) {
      return;
    }
    if (memory != null) {
      memory.close();
    }
    if (bell != null) {
      bell.close();
    }
  }

  private void ask(ControlMessage request) {
    try {
      channel.send(request);
    } catch (IOException e) {
      abandon(e.getMessage());
    }
  }

  private void abandon(String why) {
    LOG.warn("Disconnecting from the PolarSwitch daemon at {}: {}", socket, why);
    abandoned = why;
    hangUp();
  }

  void hangUp() {
    channel.hangUp();
  }

  static PfsException gone(Path socket, String why) {
    return new PfsException(
        Errno.EIO,
        "no PolarSwitch daemon is running at "
            + socket
            + " ("
            + why
            + "); start one with `polarj role polarswitch`");
  }

  Endpoint newEndpoint() {
    users.incrementAndGet();
    return new Endpoint();
  }

  /** One ring's handle on the connection. Guarded by that ring's lock. */
  final class Endpoint implements RingClient.Daemon {
    /** Whether a request was enqueued and the doorbell has not been rung yet. */
    private boolean toRing;

    /** The number of copies in progress outside the lock. */
    private int copies;

    private boolean ended;

    /** Releases the shared memory once the copies in progress have finished. */
    void release() {
      ended = true;
      if (copies == 0) {
        DaemonLink.this.release();
      }
    }

    @Override
    public void copying() {
      copies++;
    }

    @Override
    public void copied() {
      copies--;
      if (ended) {
        release();
      }
    }

    @Override
    public void ring() {
      toRing = true;
    }

    /** Returns the doorbell to ring after releasing the ring's lock, or null. */
    Doorbell takeRing() {
      boolean due = toRing;
      toRing = false;
      return due ? bell : null;
    }

    @Override
    public void raise(long to) {
      ask(new ControlMessage.Raise(to));
    }

    void refresh() {
      ask(new ControlMessage.Refresh());
    }

    /** Closes the connection, which also ends the sessions of the other rings. */
    @Override
    public void abandon(String why) {
      DaemonLink.this.abandon(why);
    }
  }
}
