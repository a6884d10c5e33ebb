package io.polarj.verify.sim.os;

import io.polarj.platform.net.Address;
import io.polarj.platform.sim.SimLoop;
import java.util.ArrayDeque;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One end of a TCP connection. It delivers in order, and retransmits with exponential back-off.
 * Data moves only while acknowledgements return, so a one-way partition soon stops both directions.
 * The buffers have no limit.
 */
@NullMarked
public final class SimSocket {
  private static final byte[] FIN = {};
  private static final long FIRST_SYN_RESEND_NANOS = 1_000_000_000L;
  private static final long KEEPALIVE_NANOS = 1_000_000_000L;

  private final Tcp tcp;
  private final SimProcess process;
  private final SimLoop kernel;
  private final Machine peerMachine;
  private final Address peerAddress;
  private final Tcp.Options options;
  private final Runnable forgetCleanup;
  private final ArrayDeque<byte[]> unsent = new ArrayDeque<>();

  /** Null once this end is closed. */
  private Tcp.@Nullable Receiver receiver;

  /** Null until the connection is established. */
  private @Nullable SimSocket peer;

  private boolean transmitting;
  private int resends;
  private long stalledNanos;

  private SimSocket(
      Tcp tcp, SimProcess process, Machine peerMachine, Address peerAddress, Tcp.Options options) {
    this.tcp = tcp;
    this.process = process;
    this.peerMachine = peerMachine;
    this.peerAddress = peerAddress;
    this.options = options;
    kernel = process.machine().kernel();
    forgetCleanup = process.onKill(this::close);
    if (options.keepAlive()) {
      kernel.schedule(KEEPALIVE_NANOS, this::keepAlive);
    }
  }

  static SimSocket connect(
      Tcp tcp,
      SimProcess process,
      Machine machine,
      Address address,
      Tcp.Options options,
      Tcp.Receiver receiver) {
    SimSocket socket = new SimSocket(tcp, process, machine, address, options);
    socket.receiver = receiver;
    socket.transmitSoon();
    return socket;
  }

  /** The other machine, with the port of the listening end. */
  public Address peerAddress() {
    return peerAddress;
  }

  public boolean isEstablished() {
    return peer != null;
  }

  /** Takes over the array. Does nothing once the socket is closed. */
  public void send(byte[] bytes) {
    if (receiver != null) {
      unsent.add(bytes);
      transmitSoon();
    }
  }

  /** The peer still gets the data that was sent. */
  public void close() {
    send(FIN);
    receiver = null;
    forgetCleanup.run();
  }

  private void keepAlive() {
    if (receiver != null) {
      transmitSoon();
      kernel.schedule(KEEPALIVE_NANOS, this::keepAlive);
    }
  }

  private void transmitSoon() {
    if (!transmitting) {
      transmitting = true;
      kernel.schedule(tcp.latencyNanos(), this::transmit);
    }
  }

  private void transmit() {
    boolean arrives = tcp.carries(process.machine(), peerMachine, peerAddress.port());
    boolean acknowledged =
        arrives && tcp.carries(peerMachine, process.machine(), peerAddress.port());
    if (acknowledged && peer == null) {
      establish();
    }
    boolean peerOpen = peer != null && peer.receiver != null;
    if (peer != null && (acknowledged || (arrives && resends == 0))) {
      for (byte[] bytes; (bytes = unsent.poll()) != null; ) {
        peer.arrive(bytes);
      }
    }
    if (!acknowledged) {
      resendLater();
    } else if (peerOpen) {
      transmitting = false;
      resends = 0;
      stalledNanos = 0;
    } else {
      reset();
    }
  }

  private void establish() {
    Tcp.Listener listener = tcp.listener(peerAddress);
    if (listener != null) {
      Machine own = process.machine();
      Address caller = new Address(own.address(), peerAddress.port());
      peer = new SimSocket(tcp, listener.process(), own, caller, options);
      peer.peer = this;
      peer.receiver = listener.accept().apply(peer);
    }
  }

  private void resendLater() {
    long limit = (peer == null ? options.connectLimit() : options.stallLimit()).toNanos();
    long first = peer == null ? FIRST_SYN_RESEND_NANOS : options.firstResend().toNanos();
    long delay = first << resends++;
    if (stalledNanos + delay < limit) {
      kernel.schedule(delay, this::transmit);
    } else {
      kernel.schedule(limit - stalledNanos, this::reset);
    }
    stalledNanos += delay;
  }

  /** Data that a peer sent before it closed its end precedes the reset. */
  private void reset() {
    unsent.clear();
    if (peer != null && !peer.kernel.dead() && peer.receiver == null && resends == 0) {
      peer.unsent.forEach(this::arrive);
      peer.unsent.clear();
    }
    arrive(FIN);
  }

  private void arrive(byte[] bytes) {
    tcp.delivered(bytes);
    process
        .loop()
        .execute(() -> {
          Tcp.Receiver open = receiver;
          if (open != null && bytes == FIN) {
            receiver = null;
            forgetCleanup.run();
            open.closed();
          } else if (open != null) {
            open.received(bytes);
          }
        });
  }
}
