package io.polarj.platform.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.ref.Reference;
import org.jspecify.annotations.NullMarked;

/**
 * A network interface whose IP packets this process receives and sends. Creating one needs root,
 * and it exists until the process ends. Thread-safe.
 */
@NullMarked
public final class TunDevice {
  public static final int MAX_PACKET_BYTES = 1 << 16;

  private static final int O_RDWR_CLOEXEC = 2 | 0x80000;
  private static final long TUNSETIFF = 0x400454CA;
  private static final short IFF_TUN = 0x1;
  private static final short IFF_NO_PI = 0x1000;
  private static final int IFNAMSIZ = 16;
  private static final int IFREQ_BYTES = 40;

  private final String name;
  private final long descriptor;

  private TunDevice(String name, long descriptor) {
    this.name = name;
    this.descriptor = descriptor;
  }

  /** Creates the interface in this thread's network namespace. It may be moved to another. */
  public static TunDevice create(String name) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment request = arena.allocate(IFREQ_BYTES, Long.BYTES);
      request.asSlice(0, IFNAMSIZ).setString(0, name);
      request.set(ValueLayout.JAVA_SHORT, IFNAMSIZ, (short) (IFF_TUN | IFF_NO_PI));
      long path = arena.allocateFrom("/dev/net/tun").address();
      long descriptor = Syscall.OPENAT.call(Syscall.AT_FDCWD, path, O_RDWR_CLOEXEC);
      if (descriptor < 0) {
        throw new IOException("cannot open /dev/net/tun: " + SystemError.message(-descriptor));
      }
      long result = Syscall.IOCTL.call(descriptor, TUNSETIFF, request.address());
      if (result < 0) {
        Syscall.CLOSE.call(descriptor);
        throw new IOException("cannot create " + name + ": " + SystemError.message(-result));
      }
      return new TunDevice(name, descriptor);
    }
  }

  /** Waits for a packet that the kernel sends through the interface, and returns its length. */
  public int read(MemorySegment target) throws IOException {
    return transfer(Syscall.READ, target);
  }

  /** Makes the packet arrive on the interface. */
  public void write(MemorySegment packet) throws IOException {
    transfer(Syscall.WRITE, packet);
  }

  private int transfer(Syscall call, MemorySegment memory) throws IOException {
    long result;
    try {
      do {
        result = call.call(descriptor, memory.address(), memory.byteSize());
      } while (result == -SystemError.EINTR);
    } finally {
      Reference.reachabilityFence(memory);
    }
    if (result < 0) {
      throw new IOException(name + ": " + SystemError.message(-result));
    }
    return (int) result;
  }
}
