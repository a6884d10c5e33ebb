package io.polarj.pfs.polarswitch.ring;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.pfs.polarswitch.RouteSource;
import io.polarj.pfs.polarswitch.VolumeOpener;
import io.polarj.platform.shm.Doorbell;
import io.polarj.platform.shm.SharedMemory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The daemon's side of a client connection. Owns a switch, shared memory and one {@link
 * ServedClient} per ring, and releases them when the socket closes. A dedicated thread serves the
 * socket; the resources are confined to the daemon's loop.
 */
final class DaemonSession {
  private static final Logger LOG = LoggerFactory.getLogger(DaemonSession.class);

  private final SwitchDaemon.Common common;
  private final ControlChannel channel;
  private String owner = "a client";
  private volatile String volume;

  /** Whether the session holds a client permit. A connection that only handshakes does not. */
  private volatile boolean hasPermit;

  // Confined to the loop.
  private boolean ended;
  private PolarSwitch device;
  private SharedMemory memory;
  private Doorbell bell;

  /** The first ring carries all writes. */
  private final List<ServedClient> rings = new ArrayList<>();

  DaemonSession(SwitchDaemon.Common common, ControlChannel channel) {
    this.common = common;
    this.channel = channel;
  }

  /** Returns the volume name, or null until the volume is open. */
  String volume() {
    return volume;
  }

  /** Returns the size of the shared data buffers. Must be called on the loop. */
  long dataBytes() {
    return rings.size() * common.settings().bytesPerRing();
  }

  /** Serves the socket until it closes. */
  void run() {
    try (channel) {
      for (ControlMessage request = channel.receive();
          request != null;
          request = channel.receive()) {
        channel.send(answer(request));
      }
    } catch (IOException e) {
      LOG.debug("Connection to {} failed: {}", owner, e.toString());
    } finally {
      common.loop().execute(this::end);
    }
  }

  /** Ends the session. Thread-safe. */
  void hangUp() {
    channel.hangUp();
  }

  private ControlMessage answer(ControlMessage request) throws IOException {
    return switch (request) {
      case ControlMessage.Hello hello ->
          CompletableFuture.supplyAsync(() -> hello, common.loop()::execute).join();
      case ControlMessage.Open open -> {
        try {
          hasPermit = hasPermit || common.permits().tryAcquire();
          yield (hasPermit ? open(open) : refuseFull()).join();
        } catch (CompletionException e) {
          yield new ControlMessage.Refused(text(e.getCause()));
        }
      }
      case ControlMessage.Raise raise ->
          new ControlMessage.Raised(
              raise.epoch(), outcome(() -> rings.getFirst().raiseEpoch(raise.epoch())));
      case ControlMessage.Refresh refresh ->
          new ControlMessage.Refreshed(outcome(() -> rings.getFirst().refreshSize()));
      default -> throw new IOException("unexpected message from the client: " + request);
    };
  }

  private CompletableFuture<ControlMessage> refuseFull() {
    return CompletableFuture.failedFuture(
        new PfsException(
            Errno.EMFILE,
            "the PolarSwitch daemon has "
                + common.settings().maxClients()
                + " clients, which is the limit; close some or raise polarswitch.clients"));
  }

  private static String text(Throwable why) {
    return why instanceof PfsException known
        ? known.errno() + " " + known.reason()
        : Errno.EIO + " " + why.getMessage();
  }

  /** Runs {@code step} on the loop and returns its error text, or an empty string on success. */
  @SuppressWarnings("FutureReturnValueIgnored") // The inner future is composed.
  private String outcome(Supplier<CompletableFuture<Void>> step) {
    try {
      CompletableFuture.supplyAsync(
              () -> {
                if (rings.isEmpty() || ended) {
                  throw new CompletionException(new PfsException(Errno.EBADF, "no volume is open"));
                }
                return step.get();
              },
              common.loop()::execute)
          .thenCompose(done -> done)
          .join();
      return "";
    } catch (CompletionException e) {
      return text(e.getCause());
    }
  }

  private CompletableFuture<ControlMessage> open(ControlMessage.Open open) {
    owner = open.owner() + " (process " + open.bell().pid() + ")";
    return common
        .ctrl()
        .findVolume(open.volume())
        .thenCompose(info -> {
          if (info.id() != open.volumeId()) {
            throw new CompletionException(
                new PfsException(Errno.ESTALE, "volume " + open.volume() + " was recreated"));
          }
          return PolarSwitch.open(
              common.loop(),
              common.network(),
              RouteSource.of(common.ctrl()),
              new VolumeOpener.Request(info, open.epoch(), open.snapshot(), open.clientId()),
              common.settings().io());
        })
        .thenApplyAsync(opened -> opened(open, opened), common.loop()::execute);
  }

  private ControlMessage opened(ControlMessage.Open open, PolarSwitch opened) {
    if (ended || device != null || open.rings() < 0 || open.rings() > DaemonSettings.MAX_RINGS) {
      opened.close();
      throw new BrokenPeerException(
          "the session is closed, already has a volume, or requested too many rings");
    }
    device = opened;
    try {
      bell = Doorbell.open(open.bell());
      int count = open.rings() == 0 ? common.settings().ringsPerClient() : open.rings();
      long each = RingArea.bytesFor(common.settings().bytesPerRing());
      memory = SharedMemory.create("switch", count * each);
      for (int i = 0; i < count; i++) {
        RingArea area = RingArea.create(memory.segment().asSlice(i * each, each), opened.size());
        long epoch = i == 0 ? open.epoch() : ServedClient.READ_ONLY_RING;
        rings.add(new ServedClient(opened, epoch, area, bell::ring, this::broken));
      }
      rings.forEach(common.poller()::add);
      volume = open.volume();
      LOG.info("{} opened volume {} under epoch {}", owner, volume, open.epoch());
      return new ControlMessage.Opened(memory.name(), common.poller().name());
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  private void broken(String why) {
    LOG.warn("Terminating the session of {}: {}", owner, why);
    common.loop().execute(this::end);
    hangUp();
  }

  private void end() {
    if (ended) {
      return;
    }
    ended = true;
    if (!rings.isEmpty()) {
      int open = rings.stream().mapToInt(ServedClient::open).sum();
      LOG.info("{} closed volume {} with {} requests in progress", owner, volume, open);
      rings.forEach(common.poller()::remove);
      rings.forEach(ServedClient::close); // before the device fails their requests
    }
    if (device != null) {
      device.close();
    }
    volume = null;
    if (hasPermit) {
      common.permits().release();
    }
    if (memory != null) {
      memory.close();
    }
    if (bell != null) {
      bell.close();
    }
  }
}
