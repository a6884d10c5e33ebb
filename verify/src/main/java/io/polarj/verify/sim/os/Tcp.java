package io.polarj.verify.sim.os;

import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The network between machines: their listening ports, and the packet loss on each path. */
@NullMarked
public final class Tcp {
  /**
   * The socket options of both ends of a connection.
   *
   * @param firstResend the retransmission timeout, which doubles with each attempt
   * @param stallLimit how long data may stay unacknowledged before the connection is closed
   * @param keepAlive whether an idle connection also notices that
   */
  public record Options(
      Duration connectLimit, Duration firstResend, Duration stallLimit, boolean keepAlive) {}

  /** Called on the loop of the socket's process. */
  public interface Receiver {
    /** Gets the bytes of one {@link SimSocket#send}. */
    void received(byte[] bytes);

    /** The peer has closed the connection, or it has failed. */
    void closed();
  }

  private record Loss(Machine from, Machine to, IntPredicate ports, double share) {}

  record Listener(SimProcess process, Function<SimSocket, Receiver> accept) {}

  private final SimScheduler scheduler;
  private final RandomStream random;
  private final Map<String, Machine> machines = new HashMap<>();
  private final Map<Address, Listener> listeners = new HashMap<>();
  private final List<Loss> losses = new ArrayList<>();
  private final CRC32C checksum = new CRC32C();

  public Tcp(SimScheduler scheduler, RandomStream random) {
    this.scheduler = scheduler;
    this.random = random;
  }

  public Machine attach(Machine machine) {
    machines.put(machine.address(), machine);
    return machine;
  }

  /**
   * {@code accept} runs in the kernel, even if the process is frozen. The result ends listening.
   */
  public Runnable listen(SimProcess process, int port, Function<SimSocket, Receiver> accept) {
    Address address = new Address(process.machine().address(), port);
    Listener listener = new Listener(process, accept);
    listeners.put(address, listener);
    Runnable stop = () -> listeners.remove(address, listener);
    process.onKill(stop);
    return stop;
  }

  /** Data may be sent at once. The receiver learns of a failure to connect. */
  public SimSocket connect(SimProcess process, Address peer, Options options, Receiver receiver) {
    Machine machine = Objects.requireNonNull(machines.get(peer.host()), peer.host());
    return SimSocket.connect(this, process, machine, peer, options, receiver);
  }

  /**
   * Drops a share of the packets in one direction, on the connections to some listening ports. A
   * share of 1 is a one-way partition.
   */
  public void lose(Machine from, Machine to, IntPredicate ports, double share) {
    losses.add(new Loss(from, to, ports, share));
  }

  public void heal() {
    losses.clear();
  }

  /** Decides the fate of one packet. */
  boolean carries(Machine from, Machine to, int port) {
    for (Loss loss : losses) {
      if (loss.from == from
          && loss.to == to
          && loss.ports.test(port)
          && random.chance(loss.share)) {
        return false;
      }
    }
    return from.hasPower() && to.hasPower();
  }

  long latencyNanos() {
    return 30_000 + random.nextLong(random.chance(0.01) ? 3_000_000 : 200_000);
  }

  @Nullable Listener listener(Address address) {
    return listeners.get(address);
  }

  /** Makes the trace hash cover every byte that any process receives. */
  void delivered(byte[] bytes) {
    checksum.reset();
    checksum.update(bytes);
    scheduler.trace(checksum.getValue());
  }
}
