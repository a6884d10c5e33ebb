package io.polarj.platform.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class CoalescedTaskTest {
  private final Deque<Runnable> queue = new ArrayDeque<>();
  private final CoalescedTask task = new CoalescedTask(queue::add, this::requestAgainOnce);
  private int runs;

  private void requestAgainOnce() {
    if (++runs == 1) {
      task.request();
    }
  }

  @Test
  void requestsShareARunUnlessItHasBegun() {
    task.request();
    task.request();
    assertThat(queue).hasSize(1);
    queue.remove().run();
    queue.remove().run();
    assertThat(runs).isEqualTo(2);
    assertThat(queue).isEmpty();
  }
}
