package io.polarj.sql.session.cpu;

import static io.polarj.sql.session.cpu.ProcessorQueue.MAX_OVERRUN_NANOS;
import static io.polarj.sql.session.cpu.ProcessorQueue.SLICE_NANOS;
import static io.polarj.sql.session.cpu.ProcessorShare.FREE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.clock.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A queue for one processor, on a clock that only the test advances. */
@NullMarked
class ProcessorShareTest {
  private final AtomicLong nowNanos = new AtomicLong();
  private final Clock clock =
      new Clock() {
        @Override
        public long nanoTime() {
          return nowNanos.get();
        }

        @Override
        public long wallMillis() {
          return 0;
        }
      };
  private final ProcessorQueue queue = new ProcessorQueue(1, clock);
  private final List<String> granted = new CopyOnWriteArrayList<>();
  private final List<Statement> statements = new ArrayList<>();

  /** Takes one slice, and computes until it is told to block or to finish. */
  private final class Statement {
    private final AtomicInteger polls = new AtomicInteger();
    private volatile boolean blocked;
    private volatile boolean finished;

    /** Returns once the statement runs or is in line. */
    Statement(String name, boolean isShort) {
      statements.add(this);
      Thread.ofPlatform().daemon().start(() -> run(name, isShort));
      await().until(() -> polls.get() > 0 || granted.contains(name));
    }

    private void run(String name, boolean isShort) {
      ProcessorQueue.Slice slice = queue.acquire(isShort, polls::incrementAndGet);
      granted.add(name);
      while (!finished) {
        if (blocked) {
          LockSupport.parkNanos(SLICE_NANOS);
        }
        Thread.yield();
      }
      queue.release(slice);
    }

    void assertKeepsWaiting() {
      int before = polls.get();
      await().until(() -> polls.get() > before + 3);
    }
  }

  private static ConditionFactory await() {
    return Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(1));
  }

  @AfterEach
  void finishAll() {
    statements.forEach(statement -> statement.finished = true);
  }

  @Test
  void aStatementWaitsUntilTheHolderReleasesItsSlice() {
    Statement first = new Statement("first", false);
    new Statement("second", false).assertKeepsWaiting();
    assertThat(granted).containsExactly("first");
    first.finished = true;
    await().until(() -> granted.contains("second"));
  }

  @Test
  void aBlockedHolderLeavesItsProcessorToTheNextStatement() {
    Statement first = new Statement("first", false);
    new Statement("second", false).assertKeepsWaiting();
    first.blocked = true;
    await().until(() -> granted.contains("second"));
  }

  @Test
  void aHolderThatNeverChecksCountsOnlyForItsOverrun() {
    new Statement("first", false);
    Statement second = new Statement("second", false);
    nowNanos.addAndGet(SLICE_NANOS + MAX_OVERRUN_NANOS - 1);
    second.assertKeepsWaiting();
    nowNanos.incrementAndGet();
    await().until(() -> granted.contains("second"));
  }

  @Test
  void shortAndLongStatementsAlternate() {
    Statement holder = new Statement("holder", false);
    for (String name : List.of("long 1", "long 2", "long 3", "short 1", "short 2")) {
      new Statement(name, name.startsWith("short")).finished = true;
    }
    holder.finished = true;
    await().until(() -> granted.size() == 6);
    assertThat(granted)
        .containsExactly("holder", "short 1", "long 1", "short 2", "long 2", "long 3");
  }

  @Test
  void aKilledStatementLeavesTheLine() {
    Statement holder = new Statement("holder", false);
    Runnable killed =
        () -> {
          throw new CancellationException();
        };
    assertThatThrownBy(() -> queue.acquire(false, killed))
        .isInstanceOf(CancellationException.class);
    new Statement("next", false);
    holder.finished = true;
    await().until(() -> granted.contains("next"));
  }

  @Test
  void onlyCpuTimeMakesAStatementQueue() {
    AtomicLong cpuNanos = new AtomicLong();
    ProcessorShare share = new ProcessorShare(queue, clock, cpuNanos::get);
    share.statementStarted();
    for (int second = 0; second < 10; second++) {
      nowNanos.addAndGet(Duration.ofSeconds(1).toNanos());
      assertThat(share.needsSlice()).isFalse();
    }
    nowNanos.addAndGet(FREE_NANOS);
    cpuNanos.addAndGet(FREE_NANOS);
    assertThat(share.needsSlice()).isTrue();

    share.awaitSlice(() -> {});
    nowNanos.addAndGet(SLICE_NANOS - 1);
    cpuNanos.addAndGet(SLICE_NANOS - 1);
    assertThat(share.needsSlice()).isFalse();
    nowNanos.incrementAndGet();
    assertThat(share.needsSlice()).isTrue();

    share.release();
    share.statementStarted();
    nowNanos.addAndGet(FREE_NANOS);
    assertThat(share.needsSlice()).as("the previous statement's time does not count").isFalse();
    share.forfeitFreeTime();
    assertThat(share.needsSlice()).as("before a long step").isTrue();
  }
}
