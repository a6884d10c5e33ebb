package io.polarj.sql.memory;

import static io.polarj.sql.memory.StatementHeap.Verdict.CANCELLED;
import static io.polarj.sql.memory.StatementHeap.Verdict.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.clock.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The guard's decisions on a model of a heap. Sizes are in percent of it. */
@NullMarked
@Timeout(60)
final class HeapGuardTest implements Heap, Clock {
  private static final long PERCENT = 10 << 20;

  private final AtomicLong live = new AtomicLong(10 * PERCENT);
  private final AtomicLong garbage = new AtomicLong();
  private final AtomicLong nanos = new AtomicLong();
  private final HeapGuard guard = new HeapGuard(this, this);
  private volatile boolean collects = true;
  private volatile boolean garbageIsYoung;
  private long allocated;

  @Override
  public long capacityBytes() {
    return 100 * PERCENT;
  }

  @Override
  public long usedBytes() {
    return live.get() + garbage.get();
  }

  @Override
  public void collectYoung() {
    garbage.set(garbageIsYoung ? 0 : garbage.get());
  }

  @Override
  public boolean collect() {
    garbage.set(collects ? 0 : garbage.get());
    return collects;
  }

  @Override
  public long allocatedByThisThread() {
    return allocated;
  }

  @Override
  public long nanoTime() {
    return nanos.get();
  }

  @Override
  public long wallMillis() {
    return 0;
  }

  /** A statement that runs on the test's thread. It ends by itself when it is interrupted. */
  private class Statement implements StatementHeap.Owner {
    final ConnectionMemory counted = ConnectionMemory.unlimited();
    final StatementHeap heap = new StatementHeap(guard, counted, this);
    final AtomicLong held = new AtomicLong();
    volatile StatementHeap.@Nullable Verdict verdict;

    Statement() {
      heap.begin();
    }

    Statement keep(int percent) {
      return allocate(percent, true);
    }

    Statement discard(int percent) {
      return allocate(percent, false);
    }

    /** Excludes {@link #end}, because a statement that has ended allocates no more. */
    private synchronized Statement allocate(int percent, boolean keep) {
      try {
        for (int i = 0; i < percent; i++) {
          allocated += PERCENT;
          held.addAndGet(keep ? PERCENT : 0);
          (keep ? live : garbage).addAndGet(PERCENT);
          heap.check();
        }
      } catch (CancellationException _) {
        end();
      }
      return this;
    }

    synchronized void end() {
      live.addAndGet(-held.getAndSet(0));
      heap.end();
    }

    @Override
    public long connectionId() {
      return 1;
    }

    @Override
    public boolean mayBeCancelled() {
      return true;
    }

    @Override
    public void interrupt() {
      verdict = heap.verdict();
      var _ = CompletableFuture.runAsync(this::end);
    }

    @Override
    public void checkKilled() {
      if (verdict != null) {
        throw new CancellationException();
      }
    }
  }

  private long status(String name) {
    return guard.status().getOrDefault("Polarj_heap_" + name, -1L);
  }

  @Test
  void youngGarbageNeedsNoFullCollection() {
    garbageIsYoung = true;
    assertThat(new Statement().keep(70).discard(100).verdict).isNull();
    assertThat(status("collections")).isZero();
  }

  @Test
  void garbageIsCollectedAndCancelsNothing() {
    assertThat(new Statement().keep(70).discard(100).verdict).isNull();
    assertThat(status("collections")).isPositive();
  }

  @Test
  void theHolderIsCancelledAndNeitherAnOlderNorANewerScan() {
    Statement older = new Statement().discard(500);
    var _ = collect();
    Statement holder = new Statement().keep(70);
    Statement newer = new Statement().discard(2);
    assertThat(holder.keep(20).verdict).isEqualTo(CANCELLED);
    assertThat(older.discard(1).verdict).isNull();
    assertThat(newer.discard(1).verdict).isNull();
    assertThat(status("cancellations")).isEqualTo(1);
  }

  @Test
  void lightStatementsCannotFillTheHeapWithUnderestimatedState() {
    MemoryPool pool = new MemoryPool(66 * PERCENT, guard::isFull);
    ConnectionMemory greedy = new ConnectionMemory(pool);
    greedy.user("greedy@%");
    Statement owner = new Statement();
    StatementHeap statements = new StatementHeap(guard, greedy, owner);
    while (greedy.tryTake(PERCENT / 8)) {
      live.addAndGet(PERCENT / 2);
      statements.begin();
      guard.awaitRelief(owner);
    }
    assertThat(live.get()).isEqualTo(92 * PERCENT);
    assertThat(greedy.refusal(1).code()).isEqualTo(1041);
    assertThat(new ConnectionMemory(pool).tryTake(PERCENT)).as("another user").isTrue();

    garbage.set(live.getAndSet(0));
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    statements.begin();
    guard.awaitRelief(owner);
    assertThat(greedy.tryTake(PERCENT)).isTrue();
  }

  @Test
  void countedMemoryMakesNoSuspect() {
    Statement holder = new Statement().keep(30);
    Statement sort = new Statement().keep(1);
    assertThat(sort.counted.tryTake(45 * PERCENT)).isTrue();
    sort.keep(44);
    assertThat(holder.keep(20).verdict).isEqualTo(CANCELLED);
    assertThat(sort.discard(1).verdict).isNull();
  }

  @Test
  void onlyEnoughOfManySmallHoldersAreCancelled() {
    List<Statement> holders = Stream.generate(() -> new Statement().keep(4)).limit(20).toList();
    holders.getFirst().discard(3);
    assertThat(holders.stream().filter(each -> each.verdict == CANCELLED)).hasSize(4);
    assertThat(status("collections")).isEqualTo(2);
  }

  @Test
  void aHolderThatDoesNotEndDelaysTheOthersOnlyUntilADeadline() {
    Statement stuck =
        new Statement() {
          @Override
          public void interrupt() {
            verdict = heap.verdict();
            new Thread(() -> passTimeUntil(2)).start();
          }
        }.keep(80);
    Statement other = new Statement().keep(5);
    assertThat(stuck.verdict).isEqualTo(CANCELLED);
    assertThat(other.verdict).isEqualTo(CANCELLED);
  }

  private void passTimeUntil(int collections) {
    while (status("collections") < collections) {
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      Thread.yield();
    }
  }

  @Test
  void aHeapThatStaysFullAdmitsOnlyLightStatementsUntilItIsFreed() {
    live.addAndGet(80 * PERCENT);
    assertThat(new Statement().discard(3).verdict).isEqualTo(CANCELLED);
    guard.awaitRelief(new Statement());
    long collections = status("collections");
    assertThat(new Statement().discard(1).verdict).isEqualTo(REFUSED);

    Statement light = new Statement();
    allocated += PERCENT / 2;
    light.heap.check();
    assertThat(light.verdict).isNull();

    garbage.addAndGet(live.getAndSet(0));
    assertThat(new Statement().discard(1).verdict).isEqualTo(REFUSED);
    assertThat(status("collections")).as("refusals cause no storm").isEqualTo(collections);
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(new Statement().discard(1).verdict).isNull();
    assertThat(status("refusals")).isEqualTo(2);
  }

  @Test
  void replicationIsNeverCancelled() {
    Statement applier =
        new Statement() {
          @Override
          public boolean mayBeCancelled() {
            return false;
          }
        };
    assertThat(applier.keep(85).verdict).isNull();
  }

  @Test
  void withoutACollectionGarbageIsNoReasonToCancel() {
    collects = false;
    assertThat(new Statement().discard(89).verdict).isNull();
  }
}
