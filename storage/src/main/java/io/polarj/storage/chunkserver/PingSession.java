package io.polarj.storage.chunkserver;

import io.polarj.storage.chunkserver.PeerPing.Notice;
import io.polarj.storage.protocol.ChunkId;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The exchange of {@link PeerPing}s with one peer, over a network that may lose, repeat and reorder
 * them. The receiver either gets the newest notice of every chunk, or is reset.
 *
 * <p>Silence is counted in this node's own heartbeats, so its own stalls do not count. Confined to
 * one event loop.
 */
final class PingSession {
  private static final int MAX_MISSED_BEATS = 3;

  /** No further group quiesces while this many notices are unacknowledged. */
  private static final int MAX_NOTICES = 4096;

  private record Numbered(long number, Notice notice) {}

  private final int self;
  private final long session;
  private final Consumer<Notice> onNotice;
  private final Runnable onReset;
  private final TreeMap<ChunkId, Numbered> unacknowledged = new TreeMap<>();
  private long dropped;
  private long newest;
  private long peerSession;
  private long received;
  private long heardNanos;
  private int missedBeats;
  private boolean up;

  /** {@code onReset} runs when the peer fails, returns or restarts, or its notices were missed. */
  PingSession(int self, long session, Consumer<Notice> onNotice, Runnable onReset) {
    this.self = self;
    this.session = session;
    this.onNotice = onNotice;
    this.onReset = onReset;
  }

  boolean up() {
    return up;
  }

  boolean acceptsNotices() {
    return up && unacknowledged.size() < MAX_NOTICES;
  }

  long heardNanos() {
    return heardNanos;
  }

  /** A peer that is down needs no notice, because its next ping resets it. */
  void post(Notice notice) {
    if (up) {
      unacknowledged.put(notice.chunk(), new Numbered(++newest, notice));
    }
  }

  /** Must be called once per heartbeat. */
  void beat() {
    if (up && ++missedBeats > MAX_MISSED_BEATS) {
      up = false;
      unacknowledged.clear();
      dropped = ++newest;
      onReset.run();
    }
  }

  PeerPing ping() {
    List<Notice> notices = unacknowledged.values().stream().map(Numbered::notice).toList();
    return new PeerPing(self, session, dropped, newest, notices, peerSession, received);
  }

  void onPing(PeerPing ping, long nowNanos) {
    boolean restarted = ping.session() != peerSession;
    if (restarted) {
      peerSession = ping.session();
      received = 0;
    }
    if (restarted || !up || ping.dropped() > received) {
      onReset.run();
    }
    up = true;
    missedBeats = 0;
    heardNanos = nowNanos;
    if (ping.newest() > received) {
      received = ping.newest();
      ping.notices().forEach(onNotice);
    }
    if (ping.receivedSession() == session && ping.received() > dropped) {
      dropped = ping.received();
      unacknowledged.values().removeIf(sent -> sent.number() <= dropped);
    }
  }
}
