package io.polarj.proxy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.polarj.sql.protocol.link.LinkFrame.Outcome;
import io.polarj.sql.protocol.link.LinkFrame.Signal;
import io.polarj.sql.protocol.packet.Discard;
import io.polarj.sql.protocol.packet.PacketFramer.Packet;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sessions of a stopping proxy. */
@NullMarked
final class DrainTest extends ScriptedCluster {
  private static final long GRACE_NANOS = 3_000_000_000L;
  private static final long MILLI = 1_000_000;

  @Test
  void aDrainLetsTheTransactionFinishAndRefusesTheNextCommand() {
    client.run("INSERT", IN_TRANSACTION);
    client.session.drain(new Drain(nanos, 0));
    elapse(Drain.LINGER_NANOS);
    Client.FakeLink commit = client.query("COMMIT");
    elapse(Drain.LINGER_NANOS);
    commit.report(Outcome.DONE, IDLE);
    assertThat(client.closed).isFalse();
    client.query("DELETE");
    assertThat(client.executed).containsExactly("a:INSERT", "a:COMMIT");
    assertThat(client.received).contains("proxy is stopping, and nothing was executed");
    assertThat(commit.frames).endsWith(Signal.CLOSE);
    assertThat(client.closed).isTrue();
  }

  @Test
  void aDrainWaitsForACommandThatNeedsTheNextPrimaryAndThenClosesTheIdleClient() {
    client.query("INSERT").report(Outcome.LEAVING, IDLE);
    promote("", "b");
    client.session.drain(new Drain(nanos, 0));
    elapse(Drain.LINGER_NANOS);
    promote("b");
    client.running.report(Outcome.DONE, IDLE);
    assertThat(client.executed).endsWith("b:INSERT");
    elapse(Drain.LINGER_NANOS);
    assertThat(client.received).isEmpty();
    assertThat(client.closed).isTrue();
  }

  /** The client checks its connection as HikariCP does, and resets it as Spring does. */
  @Test
  void aPoolLosesItsConnectionOnlyInACheckOrAReset() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      int maxIdleMillis = 1 + random.nextInt(1500);
      client = new Client();
      Drain drain = new Drain(nanos, GRACE_NANOS);
      client.session.drain(drain);
      while (!client.closed) {
        int idleMillis = random.nextInt(maxIdleMillis);
        elapse(idleMillis * MILLI);
        if (idleMillis > 500) {
          ping();
          assertThat(client.closed).as("seed %d", seed).isTrue();
          break;
        }
        assertThat(nanos - drain.startNanos()).isLessThan(drain.servingNanos());
        for (String sql : List.of("SET autocommit = 0", "INSERT", "COMMIT")) {
          elapse(random.nextInt(200) * MILLI);
          client.run(sql, sql.equals("INSERT") ? IN_TRANSACTION : IDLE);
          assertThat(client.closed).as("seed %d: %s", seed, sql).isFalse();
        }
        client.run("SET autocommit = 1", IDLE);
        assertThat(client.closed).isEqualTo(nanos - drain.startNanos() >= GRACE_NANOS);
      }
    }
  }

  @Test
  void aBusyClientWithoutTransactionsIsServedUntilTheFinalStep() {
    Drain drain = new Drain(nanos, GRACE_NANOS);
    client.session.drain(drain);
    while (!client.closed) {
      elapse(100 * MILLI);
      client.run("INSERT", IDLE);
      assertThat(client.closed).isEqualTo(nanos - drain.startNanos() >= drain.servingNanos());
    }
    assertThat(client.received).contains("nothing was executed");
  }

  @Test
  void anIdleClientIsClosedAfterTheGracePeriod() {
    client.session.drain(new Drain(nanos, GRACE_NANOS));
    elapse(GRACE_NANOS - MILLI);
    assertThat(client.closed).isFalse();
    elapse(MILLI);
    assertThat(client.closed).isTrue();
  }

  @Test
  void aPingInsideATransactionIsAnswered() {
    client.run("INSERT", IN_TRANSACTION);
    client.session.drain(new Drain(nanos, GRACE_NANOS));
    ping();
    assertThat(client.executed).hasSize(2);
  }

  private void ping() {
    client.session.received(new Packet(Unpooled.wrappedBuffer(new byte[] {0x0e}), 0, Discard.NONE));
  }

  @ParameterizedTest
  @CsvSource({"0x12, true", "0x1e, true", "0x03, false"})
  void aDrainEndsADumpOfTheBinaryLogButNoOtherRunningCommand(byte command, boolean ends) {
    client.session.received(
        new Packet(Unpooled.wrappedBuffer(new byte[] {command}), 0, Discard.NONE));
    client.session.drain(new Drain(nanos, GRACE_NANOS));
    assertThat(client.closed).isEqualTo(ends);
  }
}
