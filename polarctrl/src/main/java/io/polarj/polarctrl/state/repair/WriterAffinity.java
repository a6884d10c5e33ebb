package io.polarj.polarctrl.state.repair;

import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.node.IoTable;
import io.polarj.polarctrl.state.placement.FailureDomain;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.state.volume.Volume;
import io.polarj.storage.protocol.ChunkId;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Decides how much a chunk wants to be led near its volume's writer. A write takes one round trip
 * between hosts if the leader is on the writer's host, and two otherwise. Only chunks in use have a
 * preference, because the loss of that host needs an election in every chunk that it leads.
 *
 * <p>A ChunkServer gives leadership away when it lags, stalls or stops. The chunk then waits before
 * it returns, twice as long after each attempt, so that transfers come to rest. A new writer ends
 * the wait. Nothing is stored, because writers report their hosts again.
 */
@NullMarked
public final class WriterAffinity {
  private static final long FIRST_WAIT_NANOS = 5_000_000_000L;
  private static final int MAX_DOUBLINGS = 7;

  /** After this long near its writer, a chunk's earlier attempts no longer count. */
  private static final long SETTLED_NANOS = FIRST_WAIT_NANOS << MAX_DOUBLINGS;

  /** Whether a chunk wants a closer leader. */
  enum Wish {
    NONE,
    LATER,
    NOW
  }

  private static final class Writer {
    final ServiceInfo service;
    final FailureDomain domain;
    final Map<ChunkId, Attempts> attempts = new HashMap<>();

    Writer(ServiceInfo service, FailureDomain domain) {
      this.service = service;
      this.domain = domain;
    }
  }

  private static final class Attempts {
    int count;
    boolean arrived;

    /** The time of the last attempt, arrival or departure. */
    long sinceNanos;
  }

  private final ControlParts parts;
  private final IoTable io;
  private final Map<Long, Writer> writers = new HashMap<>();

  public WriterAffinity(ControlParts parts, IoTable io) {
    this.parts = parts;
    this.io = io;
  }

  /** Returns whether the service is a volume's new writer. */
  public boolean onHeartbeat(ServiceInfo service) {
    String reported = service.details().get(ServiceInfo.WRITER_DOMAIN);
    if (reported == null || !holdsVolume(service)) {
      return false;
    }
    FailureDomain domain = FailureDomain.of(reported);
    Writer known = writers.get(service.volume());
    if (known != null && known.service.epoch() == service.epoch() && known.domain.equals(domain)) {
      return false;
    }
    writers.put(service.volume(), new Writer(service, domain));
    return true;
  }

  private boolean holdsVolume(ServiceInfo service) {
    Volume volume = parts.volumes().find(service.volume());
    return volume != null && volume.info().epoch() == service.epoch();
  }

  /** Must be called before each round of queries. */
  void forgetDeposedWriters() {
    writers.values().removeIf(writer -> !holdsVolume(writer.service));
  }

  /**
   * 0 on the writer's host, 1 in its zone and 2 elsewhere. Always 0 for a chunk without a
   * preference.
   */
  int distance(ChunkId chunk, int node, long nowNanos) {
    Writer writer = writers.get(chunk.volume());
    if (writer == null || !io.inUse(chunk, nowNanos)) {
      return 0;
    }
    FailureDomain domain = parts.nodes().domain(node);
    if (domain.equals(writer.domain)) {
      return 0;
    }
    return domain.zone().equals(writer.domain.zone()) ? 1 : 2;
  }

  double writesPerSecond(ChunkId chunk, long nowNanos) {
    return io.of(chunk, nowNanos).writes();
  }

  /** Records where the leader of a chunk is, which must have one. */
  Wish update(ChunkHealth.Assessment chunk, long nowNanos) {
    Writer writer = writers.get(chunk.chunk().volume());
    if (writer == null || !io.inUse(chunk.chunk(), nowNanos)) {
      return Wish.NONE;
    }
    int distance = distance(chunk.chunk(), chunk.leader().node(), nowNanos);
    boolean closest =
        chunk.voters().stream()
            .allMatch(node -> distance(chunk.chunk(), node, nowNanos) >= distance);
    Attempts attempts =
        closest ? attempts(writer, chunk.chunk()) : writer.attempts.get(chunk.chunk());
    if (attempts == null) {
      return Wish.NOW;
    }
    if (attempts.arrived != closest) {
      if (attempts.arrived && nowNanos - attempts.sinceNanos >= SETTLED_NANOS) {
        attempts.count = 0;
      }
      attempts.arrived = closest;
      attempts.sinceNanos = nowNanos;
    }
    if (closest) {
      return Wish.NONE;
    }
    int doublings = Math.clamp(attempts.count - 1L, 0, MAX_DOUBLINGS);
    return nowNanos - attempts.sinceNanos >= (FIRST_WAIT_NANOS << doublings)
        ? Wish.NOW
        : Wish.LATER;
  }

  /** Records a transfer for a chunk whose wish is {@link Wish#NOW}. */
  void attempted(ChunkId chunk, long nowNanos) {
    Attempts attempts = attempts(Objects.requireNonNull(writers.get(chunk.volume())), chunk);
    attempts.count++;
    attempts.sinceNanos = nowNanos;
  }

  private static Attempts attempts(Writer writer, ChunkId chunk) {
    return writer.attempts.computeIfAbsent(chunk, _ -> new Attempts());
  }
}
