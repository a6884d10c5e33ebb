package io.polarj.sim.paxos;

import io.polarj.pfs.device.IoWait;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.lock.EpochFence;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimLoop;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.concurrent.CompletableFuture;

/**
 * One life of a host's way to the shared volume. A request takes effect at one moment of its
 * latency; one of a host that dies meanwhile takes effect all the same, at its time, in part, or
 * not. The host's own thread may begin several and waits for their ends; others answer on its loop.
 */
final class HostDisk implements VolumeDevice, EpochFence {
  private static final long TIMEOUT_NANOS = 400_000_000L;

  private final SharedVolume volume;
  private final SimLoop loop;
  private final RandomStream random;
  private final RequestAlarm alarm;
  private HostThread thread;
  private long epoch;
  private boolean partitioned;
  private boolean dead;
  private Fate fate = Fate.DRAWN;

  HostDisk(SharedVolume volume, SimLoop loop, RandomStream random, RequestAlarm alarm) {
    this.volume = volume;
    this.loop = loop;
    this.random = random;
    this.alarm = alarm;
    this.epoch = volume.newestEpoch();
  }

  void blockingFor(HostThread owner) {
    thread = owner;
  }

  void partitioned(boolean cut) {
    partitioned = cut;
  }

  /** Its host is dead, with this for what is under way. */
  void died(Fate ofWrites) {
    dead = true;
    fate = ofWrites;
  }

  @Override
  public long size() {
    return volume.size();
  }

  @Override
  public boolean readOnly() {
    return false;
  }

  @Override
  public boolean enforced() {
    return true;
  }

  @Override
  public long epoch() {
    return epoch;
  }

  @Override
  public CompletableFuture<Long> raise(long from) {
    CompletableFuture<Long> raised = new CompletableFuture<>();
    if (partitioned) {
      loop.schedule(
          TIMEOUT_NANOS,
          () -> raised.completeExceptionally(new PfsException(Errno.EIO, "nobody answers")));
      return raised;
    }
    volume.later(
        latency(),
        () -> {
          long granted = volume.grant(from);
          loop.execute(() -> {
            if (granted == 0) {
              raised.completeExceptionally(
                  new PfsException(Errno.EBUSY, "the epoch is not " + from + " any more"));
            } else {
              epoch = granted;
              raised.complete(granted);
            }
          });
        });
    return raised;
  }

  @Override
  public void read(long offset, MemorySegment target, IoCallback done) {
    start(() -> readNow(offset, target), done);
  }

  private IOException readNow(long offset, MemorySegment target) {
    if (!dead) {
      volume.read(offset, target);
    }
    return null;
  }

  @Override
  public void write(long offset, MemorySegment source, IoCallback done) {
    byte[] bytes = source.toArray(ValueLayout.JAVA_BYTE);
    long under = epoch;
    start(() -> writeNow(under, offset, bytes), done);
  }

  private IOException writeNow(long under, long offset, byte[] bytes) {
    return switch (dead ? fateOfOne() : Fate.WHOLE) {
      case WHOLE, DRAWN ->
          volume.write(under, offset, bytes)
              ? null
              : new PfsException(Errno.ESTALE, "epoch " + under + " is an old one");
      case IN_PART -> {
        volume.writeInPart(under, offset, bytes);
        yield null;
      }
      case LOST -> null;
    };
  }

  private Fate fateOfOne() {
    if (fate != Fate.DRAWN) {
      return fate;
    }
    if (!random.chance(0.6)) {
      return Fate.WHOLE;
    }
    return random.chance(0.5) ? Fate.IN_PART : Fate.LOST;
  }

  private interface Effect {
    IOException happen();
  }

  private void start(Effect effect, IoCallback done) {
    boolean dying = alarm.counted();
    boolean ownThread = thread != null && thread.isCurrent();
    Answer answer = null;
    if (ownThread && done instanceof IoWait wait) {
      wait.parkIn(thread);
      begin(effect, wait);
    } else if (ownThread) { // a part of something that can't be told where its thread waits
      answer = new Answer();
      begin(effect, answer);
    } else {
      begin(effect, done);
    }
    if (dying) {
      loop.execute(alarm.death());
    }
    if (answer != null) {
      done.completed(answer.await());
    }
  }

  /** What the host's thread waits for at once. */
  private final class Answer implements IoCallback {
    private boolean here;
    private IOException error;

    @Override
    public void completed(IOException outcome) {
      error = outcome;
      here = true;
      thread.wake();
    }

    IOException await() {
      thread.sleepUntil(() -> here);
      return error;
    }
  }

  private void begin(Effect effect, IoCallback done) {
    if (partitioned) {
      PfsException error = new PfsException(Errno.EIO, "the volume does not answer");
      loop.schedule(TIMEOUT_NANOS, () -> done.completed(error));
      return;
    }
    volume.later(
        latency(),
        () -> {
          IOException outcome = happen(effect);
          answer(() -> done.completed(outcome));
        });
  }

  /** A host that is cut off now never hears what became of its request. */
  private IOException happen(Effect effect) {
    IOException outcome = effect.happen();
    return partitioned ? new PfsException(Errno.EIO, "the answer was lost") : outcome;
  }

  private void answer(Runnable task) {
    if (partitioned) {
      loop.schedule(TIMEOUT_NANOS, task);
    } else {
      loop.execute(task);
    }
  }

  private long latency() {
    long usual = 20_000 + random.nextLong(400_000);
    return random.chance(0.02) ? usual + random.nextLong(300_000_000L) : usual;
  }

  @Override
  public void close() {}
}
