package io.polarj.storage.chunkserver;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ReadReply;
import io.polarj.storage.protocol.ReadRequest;
import io.polarj.storage.protocol.SequencedRequest;
import io.polarj.storage.protocol.StorageMessage;
import io.polarj.storage.protocol.WriteReply;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a follower forward the requests of a client that cannot reach the leader. If only the link
 * between their hosts has failed, the leader keeps its majority, and no election would end the
 * client's wait.
 *
 * <p>The follower sees this when a request that it has redirected keeps returning, although it
 * hears from the leader. It then forwards that client's requests for that leader for a period,
 * after which the client tries the direct path again. The leader checks and answers a forwarded
 * request like any other, so forwarding is as safe as a delay. Confined to one event loop.
 */
@NullMarked
final class LeaderRelay {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderRelay.class);

  /**
   * Longer than the reply of a busy leader. A primary must reach its storage again well within
   * failover.timeout, or its clients also wait for a failover and for the successor's detection.
   */
  static final long DETECTION_NANOS = 1_000_000_000L;

  /** Applies after a period. It is below the time for which a client waits for the leader. */
  static final long RENEWAL_NANOS = 200_000_000L;

  static final long PERIOD_NANOS = 10_000_000_000L;

  /** The limit of each table. A dropped entry is like a lost message, which the client repeats. */
  private static final int MAX_ENTRIES = 4096;

  private record Path(Address client, int leader) {}

  private record Attempt(Path path, ChunkId chunk, boolean write, long id) {}

  private record Write(ChunkId chunk, long clientId, long sequence) {}

  private record Read(Link client, long requestId) {}

  private final int self;
  private final Clock clock;
  private final Peers peers;
  private final SequencedMap<Attempt, Long> redirectedNanos = new LinkedHashMap<>();
  private final SequencedMap<Path, Long> openedNanos = new LinkedHashMap<>();
  private final SequencedMap<Write, Link> writes = new LinkedHashMap<>();
  private final SequencedMap<Long, Read> reads = new LinkedHashMap<>();
  private long nextReadId;

  /** {@code firstReadId} is new in each run of this node, so a late reply matches no new read. */
  LeaderRelay(int self, Clock clock, Peers peers, long firstReadId) {
    this.self = self;
    this.clock = clock;
    this.peers = peers;
    nextReadId = firstReadId;
  }

  /** Returns false if the follower should redirect the client instead. */
  <T extends StorageMessage & SequencedRequest> boolean forwardWrite(
      Link from, T request, int leader) {
    Path path = new Path(from.remote(), leader);
    if (!isNeeded(new Attempt(path, request.chunk(), /* write= */ true, request.sequence()))) {
      return false;
    }
    put(writes, new Write(request.chunk(), request.clientId(), request.sequence()), from);
    peers.post(leader, request);
    return true;
  }

  /** The IDs of different clients collide, so the read gets one of this node's. */
  boolean forwardRead(Link from, ReadRequest request, int leader) {
    Path path = new Path(from.remote(), leader);
    if (!isNeeded(new Attempt(path, request.chunk(), /* write= */ false, request.requestId()))) {
      return false;
    }
    long id = nextReadId++;
    put(reads, id, new Read(from, request.requestId()));
    peers.post(
        leader,
        new ReadRequest(
            request.chunk(), id, request.offset(), request.length(), request.snapshot()));
    return true;
  }

  void onReply(WriteReply reply) {
    Link client = writes.remove(new Write(reply.chunk(), reply.clientId(), reply.sequence()));
    if (client != null) {
      client.send(reply);
    }
  }

  void onReply(ReadReply reply) {
    Read read = reads.remove(reply.requestId());
    if (read != null) {
      read.client()
          .send(
              new ReadReply(
                  reply.chunk(),
                  read.requestId(),
                  reply.status(),
                  reply.leaderHint(),
                  reply.payload(),
                  reply.message(),
                  reply.snapshot()));
    }
  }

  private boolean isNeeded(Attempt attempt) {
    Path path = attempt.path();
    if (peers.silent(path.leader())) {
      redirectedNanos.remove(attempt); // The client's wait has another cause.
      return false;
    }
    long now = clock.nanoTime();
    Long opened = openedNanos.get(path);
    if (opened != null && now - opened < PERIOD_NANOS) {
      return true;
    }
    Long first = redirectedNanos.get(attempt);
    if (first == null || now - first > PERIOD_NANOS) {
      put(redirectedNanos, attempt, now);
      return false;
    }
    boolean renewal = opened != null && now - opened < 2 * PERIOD_NANOS;
    if (now - first < (renewal ? RENEWAL_NANOS : DETECTION_NANOS)) {
      return false;
    }
    if (!renewal) {
      LOG.warn(
          "node {}: the client at {} gets no reply from node {}; forwarding its requests",
          self,
          path.client(),
          path.leader());
    }
    put(openedNanos, path, now);
    return true;
  }

  private static <K, V> void put(SequencedMap<K, V> table, K key, V value) {
    table.putLast(key, value);
    if (table.size() > MAX_ENTRIES) {
      table.pollFirstEntry();
    }
  }
}
