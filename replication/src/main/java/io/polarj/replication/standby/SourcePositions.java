package io.polarj.replication.standby;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.replication.shipping.DatabasePosition;
import io.polarj.replication.shipping.ShippingMessage.Inquire;
import io.polarj.replication.shipping.ShippingMessage.SourceInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Fetches the source's commit position for strict reads on a standby. Requests share a round trip,
 * but only one that started after they arrived. If the source is unreachable or is no primary, they
 * get no answer and the readers time out. Runs on the announcer's loop.
 */
final class SourcePositions {
  private final Link link;
  private final List<LongConsumer> queued = new ArrayList<>();
  private List<LongConsumer> inFlight = List.of();
  private DatabasePosition position;

  SourcePositions(Address source, SourceConnection connection, EventLoop loop) {
    link = new ConnectionLink(source, connection, loop, (_, reply) -> answered(reply));
  }

  /** The source answers only if {@code received} is part of its history. */
  void request(DatabasePosition received, LongConsumer reply) {
    position = received;
    queued.add(reply);
    sendIfIdle();
  }

  private void sendIfIdle() {
    if (inFlight.isEmpty() && !queued.isEmpty()) {
      inFlight = List.copyOf(queued);
      queued.clear();
      link.send(new Inquire(0, position));
    }
  }

  private void answered(Message reply) {
    if (reply instanceof SourceInfo info && info.writable()) {
      inFlight.forEach(waiting -> waiting.accept(info.commitLsn()));
    }
    inFlight = List.of();
    sendIfIdle();
  }

  /** Thread-safe. */
  void close() {
    link.close();
  }
}
