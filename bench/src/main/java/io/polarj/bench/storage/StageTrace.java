package io.polarj.bench.storage;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.ForwardingDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import io.polarj.storage.chunkserver.PeerBundle;
import io.polarj.storage.protocol.ReadReply;
import io.polarj.storage.protocol.ReadRequest;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.protocol.WriteRequest;
import io.polarj.storage.raft.message.RaftMessage;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;

/**
 * Records when a ChunkServer receives, sends and writes its log, with the CPU time of its loop.
 * Wraps the network and the device, so the server's classes need no instrumentation. {@code
 * System.nanoTime} has the same origin in all processes of a machine. Confined to the server's
 * loop.
 */
final class StageTrace {
  private static final int MAX_EVENTS = 1 << 20;

  /** The traced events of a request. */
  enum Event {
    REQUEST_IN,
    APPEND_OUT,
    APPEND_IN,
    LOG_WRITE,
    LOG_DURABLE,
    ACK_OUT,
    ACK_IN,
    REPLY_OUT
  }

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final long[] times = new long[MAX_EVENTS];
  private final long[] cpu = new long[MAX_EVENTS];
  private final byte[] events = new byte[MAX_EVENTS];
  private int count;
  private boolean running;

  /** Starts tracing until {@link #writeTo}, so that other measurements do not pay for it. */
  void begin() {
    count = 0;
    running = true;
  }

  void writeTo(DataOutputStream out) throws IOException {
    running = false;
    out.writeInt(count);
    for (int i = 0; i < count; i++) {
      out.writeLong(times[i]);
      out.writeLong(cpu[i]);
      out.writeByte(events[i]);
    }
  }

  private void addEvent(Event event) {
    if (running && count < MAX_EVENTS) {
      times[count] = System.nanoTime();
      cpu[count] = threads.getCurrentThreadCpuTime();
      events[count++] = (byte) event.ordinal();
    }
  }

  Network watch(Network network) {
    return new Network() {
      @Override
      public void listen(Address address, MessageHandler handler) {
        network.listen(address, watch(handler));
      }

      @Override
      public Link connect(Address peer, MessageHandler answers) {
        return watch(network.connect(peer, watch(answers)));
      }

      @Override
      public void close() {
        network.close();
      }
    };
  }

  private MessageHandler watch(MessageHandler handler) {
    return (from, message) -> {
      switch (message) {
        case WriteRequest request -> addEvent(Event.REQUEST_IN);
        case ReadRequest request -> addEvent(Event.REQUEST_IN);
        case PeerBundle bundle -> {
          if (has(bundle, RaftMessage.Append.class)) {
            addEvent(Event.APPEND_IN);
          }
          if (has(bundle, RaftMessage.AppendAck.class)) {
            addEvent(Event.ACK_IN);
          }
        }
        default -> {}
      }
      handler.onMessage(watch(from), message);
    };
  }

  private Link watch(Link link) {
    return new Link() {
      @Override
      public Address remote() {
        return link.remote();
      }

      @Override
      public void send(Message message) {
        switch (message) {
          case WriteReply reply -> addEvent(Event.REPLY_OUT);
          case ReadReply reply -> addEvent(Event.REPLY_OUT);
          case PeerBundle bundle -> {
            if (has(bundle, RaftMessage.Append.class)) {
              addEvent(Event.APPEND_OUT);
            }
            if (has(bundle, RaftMessage.AppendAck.class)) {
              addEvent(Event.ACK_OUT);
            }
          }
          default -> {}
        }
        link.send(message);
      }
    };
  }

  private static boolean has(PeerBundle bundle, Class<? extends RaftMessage> type) {
    return bundle.messages().stream().anyMatch(type::isInstance);
  }

  BlockDevice watch(BlockDevice real) {
    return new ForwardingDevice(real) {
      // Only the log uses durable writes.
      @Override
      public void writeDurably(long offset, ByteBuffer source, IoCallback done) {
        addEvent(Event.LOG_WRITE);
        device.writeDurably(
            offset,
            source,
            error -> {
              addEvent(Event.LOG_DURABLE);
              done.completed(error);
            });
      }
    };
  }
}
