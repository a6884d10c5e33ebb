package io.polarj.pfs.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.polarswitch.VirtualLoop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when a writer publishes changes and when a reader polls, in virtual time. */
final class FileNewsTest {
  private static final long PAUSE_MILLIS = FileNews.PAUSE_NANOS / 1_000_000;
  private static final long POLL_MILLIS = JournalWatch.POLL_INTERVAL_NANOS / 1_000_000;

  private final VirtualLoop time = new VirtualLoop();
  private int published;
  private int polls;
  private final List<Runnable> threads = new ArrayList<>();

  @Test
  void firstChangeIsPublishedAtOnceAndLaterOnesAreCoalesced() {
    FileNews news = new FileNews(time, () -> published++);
    news.changed();
    time.run(1);
    assertThat(published).isOne();
    for (int i = 0; i < 100; i++) {
      news.changed();
    }
    time.run(PAUSE_MILLIS);
    assertThat(published).as("the last change is published too").isEqualTo(2);
    time.run(10 * PAUSE_MILLIS);
    assertThat(published).isEqualTo(2);
    news.changed();
    time.run(1);
    assertThat(published).isEqualTo(3);
  }

  @Test
  void readerPollsOnNotificationAndEverySecond() {
    JournalWatch watch = new JournalWatch(time, Runnable::run, () -> polls++);
    watch.start();
    time.run(POLL_MILLIS - 1);
    assertThat(polls).isZero();
    watch.heard();
    assertThat(polls).isOne();
    time.run(POLL_MILLIS - 1);
    assertThat(polls).isOne();
    time.run(5 * POLL_MILLIS);
    assertThat(polls).isEqualTo(6);
  }

  @Test
  void notificationDuringAPollTriggersAnotherPoll() {
    JournalWatch watch = new JournalWatch(time, threads::add, () -> polls++);
    watch.start();
    watch.heard();
    watch.heard();
    watch.heard();
    assertThat(threads).as("one poll at a time").hasSize(1);
    threads.removeFirst().run();
    time.run(1);
    assertThat(threads).hasSize(1);
    threads.removeFirst().run();
    time.run(1);
    assertThat(threads).isEmpty();
    assertThat(polls).isEqualTo(2);
  }

  @Test
  void pollingContinuesAfterAFailure() {
    JournalWatch watch =
        new JournalWatch(
            time,
            threads::add,
            () -> {
              polls++;
              throw new IllegalStateException("a failed poll");
            });
    watch.start();
    watch.heard();
    assertThatThrownBy(threads.removeFirst()::run).hasMessage("a failed poll");
    time.run(POLL_MILLIS + 1);
    assertThat(threads).as("the next poll").hasSize(1);
    assertThat(polls).isOne();
  }
}
