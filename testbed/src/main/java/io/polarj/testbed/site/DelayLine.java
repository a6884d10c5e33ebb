package io.polarj.testbed.site;

import io.polarj.platform.linux.TunDevice;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * Delays the packets between the hosts of a {@link Site}, on kernels without {@code tc netem} too.
 * Each host routes them into a TUN device, from which this process passes them on. Clients and
 * commands still reach every host through the bridge at once, as if they ran there. Thread-safe.
 */
@NullMarked
public final class DelayLine {
  /** Large packets save forwarding, which costs two system calls each. */
  private static final int MTU = 60_000;

  /** The offset of the last byte of an IPv4 packet's destination, which is the host's ID. */
  private static final int DESTINATION_HOST = 19;

  private record Packet(TunDevice to, byte[] bytes, long dueNanos) {}

  private interface Loop {
    void run(MemorySegment buffer) throws IOException, InterruptedException;
  }

  private final Map<Integer, TunDevice> devices = new HashMap<>();
  private final BlockingQueue<Packet> packets = new LinkedBlockingQueue<>();
  private volatile long oneWayNanos;

  /** Starts without a delay. Call it before the hosts start. */
  public DelayLine(Site site) throws IOException {
    for (SiteHost host : site.hosts()) {
      String device = "delay" + host.id();
      devices.put(host.id(), TunDevice.create(device));
      SiteHost.ip("link set %s netns %s".formatted(device, host.name()));
      SiteHost.ip("-n %s link set %s mtu %d up".formatted(host.name(), device, MTU));
      for (SiteHost other : site.others(host)) {
        SiteHost.ip(
            "-n %s route add %s dev %s src %s"
                .formatted(host.name(), other.address(), device, host.address()));
      }
    }
    devices.values().forEach(device -> start(buffer -> receive(device, buffer)));
    start(this::deliver);
  }

  public void roundTrip(Duration time) {
    oneWayNanos = time.toNanos() / 2;
  }

  /** A failure cuts the hosts apart, and the thread's stack trace shows why. */
  private static void start(Loop step) {
    Thread.ofPlatform()
        .daemon()
        .name("delay-line")
        .start(() -> {
          MemorySegment buffer = Arena.ofAuto().allocate(TunDevice.MAX_PACKET_BYTES);
          try {
            while (true) {
              step.run(buffer);
            }
          } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("packets are no longer forwarded", e);
          }
        });
  }

  private void receive(TunDevice from, MemorySegment buffer) throws IOException {
    byte[] bytes = buffer.asSlice(0, from.read(buffer)).toArray(ValueLayout.JAVA_BYTE);
    boolean ipv4 = (bytes[0] >> 4) == 4;
    TunDevice to = ipv4 ? devices.get(Byte.toUnsignedInt(bytes[DESTINATION_HOST])) : null;
    if (to != null) {
      packets.add(new Packet(to, bytes, System.nanoTime() + oneWayNanos));
    }
  }

  private void deliver(MemorySegment buffer) throws IOException, InterruptedException {
    Packet packet = packets.take();
    for (long left; (left = packet.dueNanos - System.nanoTime()) > 0; ) {
      LockSupport.parkNanos(left);
    }
    packet.to.write(
        buffer.asSlice(0, packet.bytes.length).copyFrom(MemorySegment.ofArray(packet.bytes)));
  }
}
