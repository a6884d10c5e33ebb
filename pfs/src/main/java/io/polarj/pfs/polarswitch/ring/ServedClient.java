package io.polarj.pfs.polarswitch.ring;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.pfs.polarswitch.WriteTicket;
import io.polarj.platform.shm.DoorbellPoller;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.agrona.DirectBuffer;

/**
 * The sans-I/O daemon side of one ring. Dequeues requests, executes them on the switch directly in
 * shared memory, and enqueues the replies. A protocol violation ends only the offending client's
 * session. Confined to the daemon's loop.
 */
final class ServedClient implements DoorbellPoller.Source {
  /** The epoch value of a ring that carries only reads and receives no volume size updates. */
  static final long READ_ONLY_RING = -1;

  private static final int BATCH = 64;

  private final PolarSwitch device;
  private final RingArea area;
  private final IntConsumer bell;
  private final Consumer<String> onBroken;
  private long epoch;
  private long lastNumber;
  private int open;

  /** A bit set of the sleepers that have a reply and have not been woken yet. */
  private long toWake;

  private boolean polling;
  private boolean closed;

  /**
   * Creates the daemon side of a ring.
   *
   * @param device shared by all rings of the client
   * @param bell wakes the given sleeper of the client, or its loop for 0
   * @param onBroken receives the reason for a protocol violation; must end the session soon, but
   *     not within the call
   */
  ServedClient(
      PolarSwitch device, long epoch, RingArea area, IntConsumer bell, Consumer<String> onBroken) {
    this.device = device;
    this.epoch = epoch;
    this.area = area;
    this.bell = bell;
    this.onBroken = onBroken;
    area.publishRestores(device.restores());
    if (epoch != READ_ONLY_RING) {
      device.whenGrown(this::publishSize);
    }
  }

  private void publishSize() {
    if (!closed) {
      area.publishVolumeBytes(device.size());
      bell.accept(0);
    }
  }

  /** Returns the number of requests in flight. */
  int open() {
    return open;
  }

  @Override
  public boolean pending() {
    return !closed && (area.pingPending() || RingArea.holds(area.requests()));
  }

  @Override
  public int poll() {
    if (closed) {
      return 0;
    }
    polling = true;
    if (area.pingPending()) {
      area.ackPing();
    }
    try {
      return area.requests().read(this::take, BATCH);
    } catch (BrokenPeerException | IndexOutOfBoundsException | IllegalArgumentException e) {
      broken(e.getMessage());
      return 1;
    } finally {
      polling = false;
      wakeSleepers();
    }
  }

  private void take(int kind, DirectBuffer ring, int at, int length) {
    RingRequest request = RingRequest.take(kind, ring, at, length, area.dataBytes());
    if (request.number() <= lastNumber) {
      throw new BrokenPeerException("number " + request.number() + " after " + lastNumber);
    }
    if (open >= RingArea.MAX_REQUESTS) {
      throw new BrokenPeerException("more requests than " + RingArea.MAX_REQUESTS);
    }
    lastNumber = request.number();
    open++;
    if (kind == RingRequest.READ) {
      device.read(
          request.offset(),
          area.data(request.place(), request.bytes()),
          request.timeoutNanos(),
          error -> answer(request, error));
    } else if (epoch == READ_ONLY_RING) {
      throw new BrokenPeerException("a write on a read-only ring");
    } else if (request.epoch() < epoch) {
      answer(
          request,
          new PfsException(
              Errno.ESTALE, "the epoch was raised to " + epoch + " after the write was submitted"));
    } else {
      write(request, new WriteTicket(request.number(), request.timeoutNanos()));
    }
  }

  private void write(RingRequest request, WriteTicket ticket) {
    if (request.kind() == RingRequest.DISCARD) {
      device.discard(request.offset(), request.bytes(), ticket, error -> answer(request, error));
    } else {
      device.write(
          request.offset(),
          area.data(request.place(), request.bytes()),
          ticket,
          error -> answer(request, error));
    }
  }

  private void answer(RingRequest request, IOException error) {
    open--;
    if (closed) {
      return;
    }
    area.publishRestores(device.restores()); // first, because the reply may reflect a restore
    if (!RingReply.of(request.number(), error).put(area.answers())) {
      broken("it does not read its replies"); // a reply must not be dropped silently
      return;
    }
    toWake |= 1L << request.sleeper();
    if (!polling) {
      wakeSleepers();
    }
  }

  /** The caller may still be using the area, so it is unmapped later. */
  private void broken(String why) {
    closed = true;
    onBroken.accept(why);
  }

  private void wakeSleepers() {
    long sleepers = closed ? 0 : toWake;
    toWake = 0;
    for (; sleepers != 0; sleepers &= sleepers - 1) {
      bell.accept(Long.numberOfTrailingZeros(sleepers));
    }
  }

  /** Completes when the epoch is in effect. */
  CompletableFuture<Void> raiseEpoch(long to) {
    epoch = Math.max(epoch, to);
    return device.raiseEpoch(to);
  }

  /** Completes when the current volume size from PolarCtrl is in shared memory. */
  CompletableFuture<Void> refreshSize() {
    return device.refreshSize().thenAccept(bytes -> publishSize());
  }

  /** The area can be unmapped once the device has been closed too. */
  void close() {
    closed = true;
  }
}
