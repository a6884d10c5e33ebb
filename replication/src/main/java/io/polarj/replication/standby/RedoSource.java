package io.polarj.replication.standby;

import io.polarj.engine.instance.EngineBounds;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.redo.RemoteDurability;
import io.polarj.engine.redo.Timelines;
import io.polarj.engine.replay.StandbyRedo;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.engine.storage.RedoFeed;
import io.polarj.engine.trx.PurgeHold;
import io.polarj.platform.loop.CoalescedTask;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.replication.shipping.AttachedStandby;
import io.polarj.replication.shipping.RedoShipper;
import io.polarj.replication.shipping.ShippingCodec;
import io.polarj.replication.shipping.ShippingMessage;
import io.polarj.replication.shipping.ShippingSettings;
import io.polarj.replication.shipping.SourceLog;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves standbys from a primary or from another standby, on a thread of its own. Thread-safe. */
public final class RedoSource implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RedoSource.class);
  private static final Address CALLER = new Address("standby", 1);

  private final ThreadLoop loop;
  private final SourceVolume volume;
  private final RedoShipper shipper;
  private final CoalescedTask waking;
  private final Map<Thread, CompletableFuture<?>> calls = new ConcurrentHashMap<>();
  private volatile boolean closed;

  private record PrimarySource(RedoFeed redo, EngineBounds engineBounds) implements SourceLog {
    @Override
    public boolean writable() {
      return true;
    }

    @Override
    public long durableLsn() {
      return redo.locallyDurableLsn();
    }

    @Override
    public long commitLsn() {
      return engineBounds.durableCommitLsn();
    }

    @Override
    public Timelines timelines() {
      return redo.timelines();
    }

    @Override
    public Checkpoint checkpoint() {
      return redo.checkpoint();
    }

    @Override
    public RemoteDurability remote() {
      return redo.remote();
    }
  }

  /** A standby commits nothing, so no caller waits at its gate. */
  private record StandbySource(StandbyRedo redo, RemoteDurability remote) implements SourceLog {
    @Override
    public boolean writable() {
      return false;
    }

    @Override
    public long durableLsn() {
      return redo.received().endLsn();
    }

    @Override
    public long commitLsn() {
      return durableLsn();
    }

    @Override
    public Timelines timelines() {
      return redo.received().timelines();
    }

    @Override
    public Checkpoint checkpoint() {
      return redo.checkpoint();
    }
  }

  private record ReplyLink(Address remote, CompletableFuture<ShippingMessage> reply)
      implements Link {
    @Override
    public void send(Message message) {
      reply.complete((ShippingMessage) message);
    }
  }

  /** Call this while the engine is still held ({@code openHeld}) and before it accepts commits. */
  public static RedoSource start(
      RedoFeed redo, EngineBounds engineBounds, ShippingSettings settings) throws IOException {
    RedoSource source =
        new RedoSource(new PrimarySource(redo, engineBounds), redo.storage(), settings);
    redo.hold(source::retainedLsn);
    engineBounds.purgeHorizon().addRemoteHold(source::purgeHold);
    redo.onLocallyDurable(_ -> source.wake());
    return source;
  }

  static RedoSource start(StandbyRedo redo, DatabaseStorage storage, ShippingSettings settings)
      throws IOException {
    RedoSource source =
        new RedoSource(new StandbySource(redo, new RemoteDurability(() -> 0)), storage, settings);
    redo.onDurable(source::wake);
    return source;
  }

  private RedoSource(SourceLog log, DatabaseStorage storage, ShippingSettings settings)
      throws IOException {
    volume = new SourceVolume(storage, log);
    loop = ThreadLoop.start("redo-shipper", IdleMode.BLOCK);
    try {
      shipper = new RedoShipper(loop, log, volume, settings);
    } catch (IOException | RuntimeException e) {
      loop.close();
      throw e;
    }
    waking = new CoalescedTask(loop::execute, shipper::durableLsnAdvanced);
  }

  /** Runs on the commit path, where it costs one volatile read unless there is a standby. */
  private void wake() {
    if (!volume.standbys().isEmpty() && !closed) {
      waking.request();
    }
  }

  /** Answers an encoded request. Throws {@code MalformedMessageException}. */
  public byte[] exchange(byte[] request) throws IOException {
    ShippingMessage message = ShippingCodec.fromBytes(request);
    return ShippingCodec.toBytes(
        call(reply -> shipper.onMessage(new ReplyLink(CALLER, reply), message)));
  }

  /** See {@link RedoShipper#remove}. */
  public boolean remove(String nameOrAddress) throws IOException {
    return this.<Boolean>call(result -> {
      try {
        result.complete(shipper.remove(nameOrAddress));
      } catch (IOException e) {
        result.completeExceptionally(e);
      }
    });
  }

  private <T> T call(Consumer<CompletableFuture<T>> action) throws IOException {
    CompletableFuture<T> result = new CompletableFuture<>();
    calls.put(Thread.currentThread(), result);
    try {
      if (closed) {
        throw stopped();
      }
      loop.execute(() -> action.accept(result));
      return result.join();
    } catch (CompletionException e) {
      throw new IOException(e.getCause().getMessage(), e);
    } finally {
      calls.remove(Thread.currentThread());
    }
  }

  private static IOException stopped() {
    return new IOException("the source has stopped");
  }

  public List<AttachedStandby> standbys() {
    return volume.standbys();
  }

  /**
   * Waits, at most for the timeout, until every streaming standby has received the redo up to the
   * LSN.
   */
  public void awaitShipped(long lsn, Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (standbys().stream()
            .anyMatch(standby -> standby.streaming() && standby.receivedLsn() < lsn)
        && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(5_000_000L);
    }
  }

  long retainedLsn() {
    return volume.retainedLsn();
  }

  PurgeHold purgeHold() {
    return standbys().stream()
        .min(Comparator.comparingLong(AttachedStandby::purgeLsn))
        .map(oldest -> new PurgeHold(oldest.name(), 0, oldest.purgeLsn()))
        .orElse(PurgeHold.NONE);
  }

  /** The holds stay in force. */
  @Override
  public void close() {
    closed = true;
    calls.values().forEach(call -> call.completeExceptionally(stopped()));
    loop.close();
    try {
      volume.close();
    } catch (IOException e) {
      LOG.warn("closing the shipped redo files failed: {}", e.toString());
    }
  }
}
