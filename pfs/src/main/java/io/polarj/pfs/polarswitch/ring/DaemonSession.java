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
 * A client's socket at the daemon, and what it holds there: a switch, shared memory, a {@link
 * ServedClient} for each of its rings. All of it goes when the socket does. One thread reads the
 * socket and answers; what it holds lives on the daemon's loop.
 */
final class DaemonSession {
  private static final Logger LOG = LoggerFactory.getLogger(DaemonSession.class);

  private final SwitchDaemon.Common common;
  private final ControlChannel channel;
  private String owner = "a client";
  private volatile String volume;

  /** Whether it counts as a client; who only says hello does not. */
  private volatile boolean seated;

  // On the loop.
  private boolean over;
  private PolarSwitch device;
  private SharedMemory memory;
  private Doorbell bell;

  /** The first one carries what writes. */
  private final List<ServedClient> rings = new ArrayList<>();

  DaemonSession(SwitchDaemon.Common common, ControlChannel channel) {
    this.common = common;
    this.channel = channel;
  }

  /** The volume's name once it is open, else null. */
  String volume() {
    return volume;
  }

  /** How much shared memory it has for data. On the loop. */
  long dataBytes() {
    return rings.size() * common.settings().bytesPerRing();
  }

  /** Serves the socket until it ends. */
  void run() {
    try (channel) {
      for (ControlMessage asked = channel.receive(); asked != null; asked = channel.receive()) {
        channel.send(answer(asked));
      }
    } catch (IOException e) {
      LOG.debug("the socket of {}: {}", owner, e.toString());
    } finally {
      common.loop().execute(this::end);
    }
  }

  /** Ends the session from any thread. */
  void hangUp() {
    channel.hangUp();
  }

  private ControlMessage answer(ControlMessage asked) throws IOException {
    return switch (asked) {
      case ControlMessage.Hello hello ->
          CompletableFuture.supplyAsync(() -> hello, common.loop()::execute).join();
      case ControlMessage.Open open -> {
        try {
          seated = seated || common.seats().tryAcquire();
          yield (seated ? open(open) : refuseFull()).join();
        } catch (CompletionException e) {
          yield new ControlMessage.Refused(text(e.getCause()));
        }
      }
      case ControlMessage.Raise raise ->
          new ControlMessage.Raised(
              raise.epoch(), outcome(() -> rings.getFirst().raiseEpoch(raise.epoch())));
      case ControlMessage.Refresh refresh ->
          new ControlMessage.Refreshed(outcome(() -> rings.getFirst().refreshSize()));
      default -> throw new IOException("it sent " + asked);
    };
  }

  private CompletableFuture<ControlMessage> refuseFull() {
    return CompletableFuture.failedFuture(
        new PfsException(
            Errno.EMFILE,
            "the PolarSwitch daemon has "
                + common.settings().mostClients()
                + " clients already; close some, or raise polarswitch.clients"));
  }

  private static String text(Throwable why) {
    return why instanceof PfsException known
        ? known.errno() + " " + known.reason()
        : Errno.EIO + " " + why.getMessage();
  }

  /** What became of a step with the client's volume, on the loop: nothing, or an error's text. */
  private String outcome(Supplier<CompletableFuture<Void>> step) {
    try {
      CompletableFuture.supplyAsync(
              () -> {
                if (rings.isEmpty() || over) {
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
                new PfsException(Errno.ESTALE, "volume " + open.volume() + " was rebuilt"));
          }
          return PolarSwitch.open(
              common.loop(),
              common.network(),
              RouteSource.of(common.ctrl()),
              new VolumeOpener.Request(info, open.epoch(), open.snapshot(), open.clientId()),
              common.settings().io());
        })
        .thenApplyAsync(made -> opened(open, made), common.loop()::execute);
  }

  private ControlMessage opened(ControlMessage.Open open, PolarSwitch made) {
    if (over || device != null || open.rings() < 0 || open.rings() > DaemonSettings.MOST_RINGS) {
      made.close();
      throw new BrokenPeerException("a session that is over, has its volume, or too many rings");
    }
    device = made;
    try {
      bell = Doorbell.open(open.bell());
      int count = open.rings() == 0 ? common.settings().ringsPerClient() : open.rings();
      long each = RingArea.bytesFor(common.settings().bytesPerRing());
      memory = SharedMemory.create("switch", count * each);
      for (int i = 0; i < count; i++) {
        RingArea area = RingArea.create(memory.segment().asSlice(i * each, each), made.size());
        long epoch = i == 0 ? open.epoch() : ServedClient.READS_ALONE;
        rings.add(new ServedClient(made, epoch, area, bell::ring, this::broken));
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
    LOG.warn("the session of {} is ended: {}", owner, why);
    common.loop().execute(this::end);
    hangUp();
  }

  private void end() {
    if (over) {
      return;
    }
    over = true;
    if (!rings.isEmpty()) {
      int open = rings.stream().mapToInt(ServedClient::open).sum();
      LOG.info("{} left volume {} with {} requests in progress", owner, volume, open);
      rings.forEach(common.poller()::remove);
      rings.forEach(ServedClient::close); // all, before the device ends their requests
    }
    if (device != null) {
      device.close();
    }
    volume = null;
    if (seated) {
      common.seats().release();
    }
    if (memory != null) {
      memory.close();
    }
    if (bell != null) {
      bell.close();
    }
  }
}
