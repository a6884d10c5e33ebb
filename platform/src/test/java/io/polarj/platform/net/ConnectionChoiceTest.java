package io.polarj.platform.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ConnectionChoiceTest {
  private static final int SMALL = 100;
  private static final int LARGE = 16_000;
  private static final int HUGE = 1 << 20;
  private static final long STALL_NANOS = 1000;

  private long now = 1;

  /** Per connection. Sent bytes stay outstanding until the test clears them. */
  private final long[] outstanding = new long[4];

  private ConnectionChoice choice = choice(4);

  private ConnectionChoice choice(int connections) {
    List<LongSupplier> each =
        IntStream.range(0, connections).<LongSupplier>mapToObj(i -> () -> outstanding[i]).toList();
    return new ConnectionChoice(each, STALL_NANOS);
  }

  private record Note(boolean mayOvertake) implements Message {}

  private int send(int bytes) {
    return send(new Note(true), bytes);
  }

  private int send(Message message, int bytes) {
    int chosen = choice.next(message, bytes, now);
    outstanding[chosen] += bytes;
    return chosen;
  }

  private void allArrives() {
    Arrays.fill(outstanding, 0);
  }

  @Test
  void smallMessagesUseTheFirstConnectionAndLargeOnesRotate() {
    for (int i = 0; i < 6; i++) {
      assertThat(send(SMALL)).isZero();
      assertThat(send(LARGE)).isEqualTo(1 + i % 3);
      allArrives();
      now += 2 * STALL_NANOS;
    }
  }

  @Test
  void largeMessagesGoWhereTheLeastIsOutstanding() {
    assertThat(send(HUGE)).isEqualTo(1);
    for (int i = 0; i < 20; i++) {
      assertThat(send(LARGE)).isNotEqualTo(1);
    }
  }

  @Test
  void reorderableSmallMessagesBypassAStalledFirstConnection() {
    assertThat(send(SMALL)).isZero();
    now += STALL_NANOS;
    assertThat(send(SMALL)).as("not stalled yet").isZero();
    now++;
    assertThat(send(SMALL)).isNotZero();
    assertThat(send(new Note(false), SMALL)).as("it must stay in order").isZero();
    allArrives();
    assertThat(send(SMALL)).as("the connection has recovered").isZero();
  }

  @Test
  void busyConnectionIsNotStalled() {
    for (int i = 0; i < 100; i++) {
      now += STALL_NANOS / 2;
      assertThat(send(SMALL)).isZero();
      outstanding[0] = SMALL; // all but the newest has arrived
    }
  }

  @Test
  void largeMessageBorrowsAnIdleFirstConnectionOnlyIfAllOthersAreStalled() {
    choice = choice(2);
    assertThat(send(LARGE)).isEqualTo(1);
    assertThat(send(LARGE)).isEqualTo(1);
    now += 2 * STALL_NANOS;
    assertThat(send(HUGE)).as("heartbeats would wait for it").isEqualTo(1);
    assertThat(send(LARGE)).isZero();
    assertThat(send(LARGE)).as("one at a time").isEqualTo(1);
    allArrives();
    assertThat(send(LARGE)).isEqualTo(1);
  }

  @Test
  void longestStalledConnectionIsChosenIfAllAreStalled() {
    assertThat(send(SMALL)).isZero();
    for (int i = 1; i <= 3; i++) {
      assertThat(send(LARGE)).isEqualTo(i);
      now += 10;
    }
    now += 2 * STALL_NANOS;
    for (int i = 0; i < 5; i++) {
      assertThat(send(LARGE)).isEqualTo(1);
      assertThat(send(SMALL)).isZero();
    }
  }

  @Test
  void singleConnectionTakesAll() {
    choice = choice(1);
    for (int i = 0; i < 5; i++) {
      assertThat(send(HUGE)).isZero();
      assertThat(send(SMALL)).isZero();
      now += 2 * STALL_NANOS;
    }
  }
}
