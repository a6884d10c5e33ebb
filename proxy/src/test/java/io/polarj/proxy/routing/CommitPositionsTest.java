package io.polarj.proxy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.Member;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Position;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The model primary answers at the earliest moment, when a request is sent. */
@NullMarked
final class CommitPositionsTest implements Clock {
  private final Queue<Runnable> loop = new ArrayDeque<>();
  private final List<FakeLink> links = new ArrayList<>();
  private final List<Position> answers = new ArrayList<>();
  private long nanos;
  private long committed = 1;
  private int requests;
  private Backend primary = newPrimary(false);
  private final CommitPositions positions = new CommitPositions(this::connect, loop::add, this);

  private final class FakeLink implements SessionIo.Link {
    final Backend node;
    final Queue<Position> replies = new ArrayDeque<>();

    FakeLink(Backend node) {
      this.node = node;
    }

    @Override
    public void send(LinkFrame frame) {
      requests++;
      replies.add(node == primary ? new Position(committed, 1) : Position.NONE);
    }

    /** Replies that are in transit still arrive. */
    @Override
    public void close() {}

    void deliver() {
      if (!replies.isEmpty()) {
        positions.received(this, replies.remove());
      }
    }
  }

  private static Backend newPrimary(boolean remote) {
    Address none = new Address("", 0);
    return new Backend(
        new Member("a", Member.Phase.RUNNING, 1, 0, none, none), Backend.Role.PRIMARY, remote);
  }

  private SessionIo.Link connect(Backend node) {
    links.add(new FakeLink(node));
    return links.getLast();
  }

  @Override
  public long nanoTime() {
    return nanos;
  }

  @Override
  public long wallMillis() {
    return 0;
  }

  private boolean read() {
    long acknowledged = committed;
    return positions.request(
        primary,
        position -> {
          answers.add(position);
          if (!position.equals(Position.NONE)) {
            assertThat(position.lsn()).isGreaterThanOrEqualTo(acknowledged);
          }
        });
  }

  private void runLoop() {
    while (!loop.isEmpty()) {
      loop.remove().run();
    }
  }

  private void elapse(long duration) {
    nanos += duration + 1;
    positions.tick();
  }

  @Test
  void readsThatArriveDuringARequestShareTheNextOne() {
    read();
    read();
    runLoop();
    committed++;
    for (int i = 0; i < 3; i++) {
      read();
      runLoop();
    }
    for (int i = 0; i < 2; i++) {
      links.getFirst().deliver();
      runLoop();
    }
    assertThat(answers).extracting(Position::lsn).containsExactly(1L, 1L, 2L, 2L, 2L);
    assertThat(requests).isEqualTo(2);
  }

  @Test
  void aReadNeitherWaitsForNorJoinsARequestToAnotherHost() {
    primary = newPrimary(true);
    for (int i = 0; i < 3; i++) {
      read();
      runLoop();
      committed++;
    }
    assertThat(requests).isEqualTo(3);
    for (int i = 0; i < 3; i++) {
      links.getFirst().deliver();
    }
    assertThat(answers).extracting(Position::lsn).containsExactly(1L, 2L, 3L);
  }

  @Test
  void aSilentPrimaryDelaysReadsOnlyBriefly() {
    read();
    runLoop();
    read();
    elapse(CommitPositions.TIMEOUT_NANOS);
    assertThat(answers).containsExactly(Position.NONE, Position.NONE);
    assertThat(read()).isFalse();
    elapse(CommitPositions.BACKOFF_NANOS);
    assertThat(read()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void everyReadGetsOneAnswerThatCoversTheCommitsBeforeIt(long seed) {
    Random random = new Random(seed);
    int reads = 0;
    for (int step = 0; step < 20_000; step++) {
      int event = random.nextInt(100);
      if (event < 25) {
        reads += read() ? 1 : 0;
      } else if (event < 45) {
        committed++;
      } else if (event < 65) {
        runLoop();
      } else if (event < 71) {
        elapse(random.nextLong(2 * CommitPositions.TIMEOUT_NANOS));
      } else if (event < 72) {
        primary = newPrimary(random.nextBoolean());
      } else if (!links.isEmpty()) {
        FakeLink link = links.get(Math.max(0, links.size() - 1 - random.nextInt(2)));
        if (event < 99) {
          link.deliver();
        } else {
          positions.linkClosed(link);
        }
      }
    }
    runLoop();
    elapse(CommitPositions.TIMEOUT_NANOS);
    assertThat(answers).hasSize(reads);
    assertThat(answers.stream().filter(position -> position.lsn() > 0)).hasSizeGreaterThan(100);
  }
}
