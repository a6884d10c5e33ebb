package io.polarj.verify.storage.paxos;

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
 * One host incarnation's access to the shared volume.
 *
 * <p>A request takes effect at one instant within its latency. If the host dies before that, it is
 * still applied fully, partially or not at all. The host's own thread may start several requests
 * and block on them. Other requests complete on its loop.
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
  private WriteOutcome writeOutcome = WriteOutcome.DRAWN;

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

  /** Marks the host as dead and sets the outcome of its writes in flight. */
  void died(WriteOutcome ofWrites) {
    dead = true;
    writeOutcome = ofWrites;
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
          () -> raised.completeExceptionally(new PfsException(Errno.EIO, "the request timed out")));
      return raised;
    }
    volume.later(
        latency(),
        () -> {
          long granted = volume.grant(from);
          loop.execute(() -> {
            if (granted == 0) {
              raised.completeExceptionally(
                  new PfsException(Errno.EBUSY, "the epoch is no longer " + from));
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
    return switch (dead ? drawOutcome() : WriteOutcome.WHOLE) {
      case WHOLE, DRAWN ->
          volume.write(under, offset, bytes)
              ? null
              : new PfsException(Errno.ESTALE, "epoch " + under + " is stale");
      case IN_PART -> {
        volume.writeInPart(under, offset, bytes);
        yield null;
      }
      case LOST -> null;
    };
  }

  private WriteOutcome drawOutcome() {
    if (writeOutcome != WriteOutcome.DRAWN) {
      return writeOutcome;
    }
    if (!random.chance(0.6)) {
      return WriteOutcome.WHOLE;
    }
    return random.chance(0.5) ? WriteOutcome.IN_PART : WriteOutcome.LOST;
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
    } else if (ownThread) { // This callback cannot park the thread, so block here instead.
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

  /** A completion on which the host's thread blocks immediately. */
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
      PfsException error = new PfsException(Errno.EIO, "the volume does not respond");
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

  /** A host that is partitioned at this point never learns the outcome. */
  private IOException happen(Effect effect) {
    IOException outcome = effect.happen();
    return partitioned ? new PfsException(Errno.EIO, "the reply was lost") : outcome;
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
