package io.polarj.bench.storage;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.ConnectionChoice;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import io.polarj.platform.random.RandomStream;
import io.polarj.storage.chunkserver.PeerBundle;
import io.polarj.storage.raft.log.LogEntry;
import io.polarj.storage.raft.message.RaftMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * A network that delays some messages, as a lossy or congested link does. It opens several
 * connections to each peer and chooses among them as production does ({@link ConnectionChoice}). A
 * delayed message blocks later ones on its connection, unless overtaking is enabled. Optionally,
 * each log entry is sent as a separate message, as it would be over RDMA.
 */
final class DisturbedNetwork implements Network {
  /** Three round trips at RDMA latency. */
  private static final long STALL_THRESHOLD_NANOS = 30_000;

  private final Network real;
  private final EventLoop loop;
  private final Disturbance disturbance;
  private final RandomStream random;

  /**
   * @param connections the number of connections to each peer
   * @param latePerMille the number of delayed messages per thousand
   * @param lateNanos the delay
   * @param overtaking whether later messages may overtake a delayed one
   * @param single whether bundles are split into single messages
   */
  record Disturbance(
      int connections, int latePerMille, long lateNanos, boolean overtaking, boolean single) {}

  DisturbedNetwork(Network real, EventLoop loop, Disturbance disturbance, long seed) {
    this.real = real;
    this.loop = loop;
    this.disturbance = disturbance;
    this.random = new RandomStream(seed);
  }

  @Override
  public void listen(Address address, MessageHandler handler) {
    real.listen(address, handler);
  }

  @Override
  public Link connect(Address peer, MessageHandler answers) {
    return new Disturbed(peer, answers);
  }

  @Override
  public void close() {
    real.close();
  }

  private final class Disturbed implements Link {
    private final List<Connection> connections;
    private final ConnectionChoice choice;

    Disturbed(Address peer, MessageHandler answers) {
      connections =
          Stream.generate(() -> new Connection(real.connect(peer, answers)))
              .limit(disturbance.connections())
              .toList();
      choice =
          new ConnectionChoice(
              connections.stream().<LongSupplier>map(each -> () -> each.waitingBytes).toList(),
              STALL_THRESHOLD_NANOS);
    }

    @Override
    public Address remote() {
      return connections.getFirst().link.remote();
    }

    @Override
    public void send(Message message) {
      if (disturbance.single() && message instanceof PeerBundle bundle) {
        for (RaftMessage part : parts(bundle)) {
          sendOne(
              new PeerBundle(bundle.node(), bundle.freeBlocks(), bundle.logSpace(), List.of(part)));
        }
      } else {
        sendOne(message);
      }
    }

    private void sendOne(Message message) {
      boolean late = random.nextInt(1000) < disturbance.latePerMille();
      int bytes = bytes(message);
      connections
          .get(choice.next(message, bytes, loop.clock().nanoTime()))
          .send(message, bytes, late ? disturbance.lateNanos() : 0);
    }
  }

  /** Delivers messages in FIFO order. */
  private final class Connection {
    private final Link link;
    private final ArrayDeque<Late> queue = new ArrayDeque<>();
    private long waitingBytes;

    private record Late(Message message, int bytes, long dueNanos) {}

    Connection(Link link) {
      this.link = link;
    }

    void send(Message message, int bytes, long lateNanos) {
      if (lateNanos == 0 && queue.isEmpty()) {
        link.send(message);
        return;
      }
      if (disturbance.overtaking()) {
        loop.schedule(lateNanos, () -> link.send(message));
        return;
      }
      long due = loop.clock().nanoTime() + lateNanos;
      if (!queue.isEmpty()) {
        due = Math.max(due, queue.peekLast().dueNanos);
      }
      queue.add(new Late(message, bytes, due));
      waitingBytes += bytes;
      if (queue.size() == 1) {
        drainLater();
      }
    }

    private void drainLater() {
      long now = loop.clock().nanoTime();
      loop.schedule(Math.max(1, queue.peek().dueNanos - now), this::drain);
    }

    private void drain() {
      while (!queue.isEmpty() && queue.peek().dueNanos - loop.clock().nanoTime() <= 0) {
        Late first = queue.poll();
        waitingBytes -= first.bytes;
        link.send(first.message);
      }
      if (!queue.isEmpty()) {
        drainLater();
      }
    }
  }

  private static int bytes(Message message) {
    return message instanceof PeerBundle bundle
        ? bundle.messages().stream().mapToInt(RaftMessage::roughBytes).sum()
        : 0;
  }

  private static List<RaftMessage> parts(PeerBundle bundle) {
    List<RaftMessage> parts = new ArrayList<>();
    for (RaftMessage message : bundle.messages()) {
      switch (message) {
        case RaftMessage.Append append when append.entries().length > 1 -> {
          for (LogEntry entry : append.entries()) {
            parts.add(
                new RaftMessage.Append(
                    append.group(),
                    append.from(),
                    append.term(),
                    append.start(),
                    append.last(),
                    append.committed(),
                    append.committedBits(),
                    new LogEntry[] {entry}));
          }
        }
        default -> parts.add(message);
      }
    }
    return parts;
  }
}
