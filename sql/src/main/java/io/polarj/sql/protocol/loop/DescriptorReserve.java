package io.polarj.sql.protocol.loop;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.Native;
import io.netty.channel.unix.FileDescriptor;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps connections from taking the last descriptors of the process. During a failover, clients
 * wait with all their descriptors for a primary, whose promotion needs some too. Thread-safe.
 */
@NullMarked
public final class DescriptorReserve {
  private static final int MAX_RESERVED = 256;
  private static final int MAX_SHARE_OF_LIMIT = 8;

  private DescriptorReserve() {}

  /**
   * Throws a {@link ChannelException} unless that many descriptors are free outside the reserve.
   */
  public static void requireFree(int count) {
    if (Epoll.isAvailable()
        && ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean os) {
      long limit = os.getMaxFileDescriptorCount();
      long reserved = Math.min(MAX_RESERVED, limit / MAX_SHARE_OF_LIMIT);
      try {
        if (highestOfNext(count) >= limit - reserved) {
          throw new IOException(
              "the last %d of %d open files are reserved for the server"
                  .formatted(reserved, limit));
        }
      } catch (IOException e) {
        throw new ChannelException(e);
      }
    }
  }

  /** The kernel assigns the lowest free number, so no list of all open files is needed. */
  private static int highestOfNext(int count) throws IOException {
    FileDescriptor probe = Native.newEventFd();
    try {
      return count == 1 ? probe.intValue() : Math.max(probe.intValue(), highestOfNext(count - 1));
    } finally {
      probe.close();
    }
  }
}
