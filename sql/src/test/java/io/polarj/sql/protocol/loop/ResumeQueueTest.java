package io.polarj.sql.protocol.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelException;
import io.netty.channel.embedded.EmbeddedChannel;
import io.polarj.platform.net.ConnectionFailures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the queue in virtual time. */
@NullMarked
final class ResumeQueueTest {
  private final EmbeddedChannel thread = new EmbeddedChannel();
  private final ResumeQueue queue = new ResumeQueue(thread.eventLoop());
  private final List<Connection> resumed = new ArrayList<>();
  private final List<Runnable> running = new ArrayList<>();
  private int pollers = Integer.MAX_VALUE;
  private int refusals;

  private final class Connection implements ResumeQueue.Waiter {
    @Override
    public void resume(Runnable done) {
      if (running.size() >= pollers) {
        refusals++;
        throw new ChannelException("Too many open files");
      }
      resumed.add(this);
      running.add(done);
    }
  }

  @BeforeEach
  void freezeTime() {
    thread.freezeTime();
  }

  private List<Connection> connections(int count) {
    return Stream.generate(Connection::new).limit(count).toList();
  }

  private void addLast(Connection connection) {
    queue.addBackground(connection, /* first= */ false);
  }

  private void finish(int index) {
    running.remove(index).run();
    thread.runPendingTasks();
  }

  private void elapse(Duration time) {
    thread.advanceTimeBy(time.toNanos(), TimeUnit.NANOSECONDS);
    thread.runScheduledPendingTasks();
    thread.runPendingTasks();
  }

  @Test
  void theWorkOfASwitchoverTakesTurnsInOrder() {
    List<Connection> all = connections(1000);
    all.forEach(this::addLast);
    all.reversed().stream().limit(900).forEach(this::addLast);

    while (resumed.size() < all.size()) {
      assertThat(running).hasSize(ResumeQueue.MAX_TURNS);
      finish(0);
    }
    assertThat(resumed).isEqualTo(all);
  }

  @Test
  void aCommandOvertakesTheQueueAndNeedsNoTurn() {
    List<Connection> all = connections(100);
    all.forEach(this::addLast);

    queue.addUrgent(all.getLast());

    assertThat(resumed).hasSize(ResumeQueue.MAX_TURNS + 1).endsWith(all.getLast());
  }

  @Test
  void aTransactionTakesTheNextTurn() {
    connections(100).forEach(this::addLast);
    Connection holder = new Connection();

    queue.addBackground(holder, /* first= */ true);
    finish(0);

    assertThat(resumed).hasSize(ResumeQueue.MAX_TURNS + 1).endsWith(holder);
  }

  @Test
  void blockedWorkLosesItsTurnOnlyOnce() {
    connections(1000).forEach(this::addLast);

    elapse(ResumeQueue.TURN_LIMIT);
    finish(0);

    assertThat(resumed).hasSize(2 * ResumeQueue.MAX_TURNS);
  }

  @Test
  void waitingForDescriptorsCostsOneAttemptPerPause() {
    pollers = 0;
    List<Connection> all = connections(1000);
    all.forEach(queue::addUrgent);
    refusals = 0;

    elapse(ConnectionFailures.PAUSE);
    assertThat(refusals).isOne();

    pollers = all.size();
    elapse(ConnectionFailures.PAUSE);
    assertThat(resumed).isEqualTo(all);
  }

  @Test
  void everyConnectionResumesExactlyOnce() {
    long seed = Long.getLong("polarj.seed", System.nanoTime());
    Random random = new Random(seed);
    List<Connection> all = connections(500);
    List<Connection> idle = new ArrayList<>(all);
    while (!idle.isEmpty()) {
      Connection some = idle.get(random.nextInt(idle.size()));
      switch (random.nextInt(20)) {
        case 0 -> pollers = random.nextInt(100);
        case 1 -> elapse(Duration.ofMillis(random.nextInt(150)));
        case 2, 3, 4 -> {
          queue.addUrgent(some);
          idle.remove(some);
        }
        case 5, 6, 7, 8, 9 -> {
          if (!running.isEmpty()) {
            finish(random.nextInt(running.size()));
          }
        }
        default -> queue.addBackground(some, random.nextBoolean());
      }
      idle.removeAll(resumed);
    }
    pollers = Integer.MAX_VALUE;
    elapse(ConnectionFailures.PAUSE);

    assertThat(resumed).as("-Dpolarj.seed=%d", seed).containsExactlyInAnyOrderElementsOf(all);
  }
}
