package io.polarj.pfs.polarswitch;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.FollowerRead;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.ReadIndexReply;
import io.polarj.storage.protocol.ReadIndexRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Obtains and caches what a {@link FollowerRead} needs: first the follower's incarnation, and then
 * the leader's index. No read waits for them. The first read of a chunk after {@link #expire}
 * starts both requests, and reads go to the leader until the answers are there.
 *
 * <p>S10: an index is used only if it was requested after the last call of {@link #expire}.
 * Confined to the switch's loop, apart from that method.
 */
@NullMarked
final class ReadIndexes {
  /** How long followers are left alone after one has not answered a read. */
  private static final long PAUSE_NANOS = 5_000_000_000L;

  private static final class Entry {
    final Route route;
    final GroupMember follower;
    final long expirations;
    long requestId;
    long incarnation;
    @Nullable ReadIndexReply fromLeader;

    Entry(Route route, GroupMember follower, long expirations) {
      this.route = route;
      this.follower = follower;
      this.expirations = expirations;
    }
  }

  private final Clock clock;
  private final Function<Address, Link> links;
  private final Map<ChunkId, Entry> entries = new HashMap<>();
  private final AtomicLong expirations = new AtomicLong();
  private long lastRequestId;
  private long pausedUntilNanos;

  ReadIndexes(Clock clock, Function<Address, Link> links) {
    this.clock = clock;
    this.links = links;
    pausedUntilNanos = clock.nanoTime();
  }

  /** Thread-safe. */
  void expire() {
    expirations.incrementAndGet();
  }

  void followerSilent() {
    pausedUntilNanos = clock.nanoTime() + PAUSE_NANOS;
    expire();
  }

  /** Sends the read to a follower on that host. Returns false if the leader must serve it. */
  boolean trySend(Piece read, Route route, String host) {
    GroupMember follower = route.followerOn(host);
    if (follower == null || clock.nanoTime() - pausedUntilNanos < 0) {
      return false;
    }
    Entry entry = entries.get(read.chunk);
    if (entry == null
        || entry.expirations != expirations.get()
        || !entry.follower.equals(follower)) {
      entry = new Entry(route, follower, expirations.get());
      entries.put(read.chunk, entry);
      ask(follower, read.chunk, entry);
    }
    ReadIndexReply leader = entry.fromLeader;
    if (leader == null) {
      return false;
    }
    links
        .apply(follower.address())
        .send(
            new FollowerRead(
                read.chunk,
                read.id,
                read.offset,
                read.length(),
                entry.incarnation,
                leader.term(),
                leader.index()));
    return true;
  }

  private void ask(GroupMember member, ChunkId chunk, Entry entry) {
    entry.requestId = ++lastRequestId;
    links.apply(member.address()).send(new ReadIndexRequest(chunk, entry.requestId));
  }

  /** A follower that declines or a lost message leaves the chunk to its leader until the expiry. */
  void onReply(ReadIndexReply reply) {
    Entry entry = entries.get(reply.chunk());
    if (entry == null || entry.requestId != reply.requestId() || entry.fromLeader != null) {
      return;
    }
    if (entry.incarnation == 0) {
      entry.incarnation = reply.incarnation();
      GroupMember leader = entry.route.target(clock.nanoTime());
      if (entry.incarnation != 0 && leader != null) {
        ask(leader, reply.chunk(), entry);
      }
    } else if (reply.index() == ReadIndexReply.NO_INDEX) {
      entries.remove(reply.chunk()); // The next read will know the new leader.
    } else {
      entry.fromLeader = reply;
    }
  }
}
