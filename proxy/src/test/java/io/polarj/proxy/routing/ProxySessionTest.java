package io.polarj.proxy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.topology.MemberState;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Command;
import io.polarj.sql.protocol.link.LinkFrame.Outcome;
import io.polarj.sql.protocol.link.LinkFrame.Position;
import io.polarj.sql.protocol.link.LinkFrame.Report;
import io.polarj.sql.protocol.link.LinkFrame.Signal;
import io.polarj.sql.protocol.link.LinkFrame.Status;
import io.polarj.sql.protocol.packet.Capabilities;
import io.polarj.sql.session.StateKey.Kind;
import io.polarj.sql.session.StateWriter;
import io.polarj.sql.session.transfer.StateChange;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A session's commands, state and links while its nodes serve. */
final class ProxySessionTest extends ScriptedCluster {
  @Test
  void eachStrictReadWaitsForAPositionOfItsOwn() {
    client.fetchesPositions = true;
    client.query("SELECT 1");
    client.query("SELECT 2");
    for (int read = 1; read <= 2; read++) {
      assertThat(client.positionRequests).isEqualTo(read);
      assertThat(client.executed).hasSize(read - 1);
      client.session.commitPositionReceived(new Position(read, 7));
      assertThat(positionSentTo(client.running)).isEqualTo(new Position(read, 7));
      client.running.report(Outcome.DONE, IDLE);
    }
    assertThat(positionSentTo(client.run("DELETE", IDLE))).isEqualTo(Position.NONE);
    assertThat(client.positionRequests).isEqualTo(2);
  }

  @Test
  void aReadThatLosesItsReplicaLeavesNoPositionToTheNextOne() {
    Client.FakeLink replica = client.run("SELECT 1", IDLE);
    client.fetchesPositions = true;
    client.query("SELECT 2");
    replica.breaks();
    assertThat(client.executed).containsExactly("b:SELECT 1");
    client.session.commitPositionReceived(new Position(1, 7));
    assertThat(client.executed).endsWith("a:SELECT 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT", "SET"})
  void noPositionIsFetchedUnlessBothNodesReportAStrictSession(String sql) {
    client.run(
        sql,
        new Status(
            false,
            false,
            true,
            false,
            3600,
            1 << 20,
            false,
            true,
            true,
            false,
            Position.NONE,
            false,
            false));
    client.fetchesPositions = true;
    assertThat(positionSentTo(client.run("SELECT", IDLE))).isEqualTo(Position.NONE);
    assertThat(client.positionRequests).isZero();
  }

  @Test
  void aPromotedNodeIsFoundWithoutPolarCtrl() {
    client.query("INSERT").report(Outcome.LEAVING, IDLE);
    term++;
    topology(MemberState.PROMOTING, "b");
    elapse(Backends.STALE_VIEW_NANOS / 2);
    topology(MemberState.PROMOTING, "b");
    elapse(Backends.STALE_VIEW_NANOS / 2);
    assertThat(client.links).as("while PolarCtrl reports").isEmpty();

    client.acceptsLinks = false;
    elapse(Backends.STALE_VIEW_NANOS);
    client.links.getFirst().breaks();
    client.acceptsLinks = true;
    elapse(Backends.STALE_VIEW_NANOS);
    assertThat(client.executed).containsExactly("a:INSERT", "b:INSERT");
    assertThat(client.received).isEmpty();
  }

  @Test
  void readsGoToAReplicaOnlyOutsideReadWriteTransactions() {
    client.run("SELECT 1", IDLE);
    client.run("BEGIN", IN_TRANSACTION);
    client.run("SELECT 2", IN_TRANSACTION);
    client.run(
        "COMMIT",
        new Status(
            false,
            false,
            false,
            false,
            3600,
            1 << 20,
            true,
            true,
            true,
            false,
            Position.NONE,
            false,
            false));
    client.run("SELECT 3", IDLE);
    client.run("START TRANSACTION READ ONLY", IN_TRANSACTION);
    client.run("COMMIT", IDLE);
    client.run("DELETE", IDLE);
    assertThat(client.executed)
        .containsExactly(
            "b:SELECT 1",
            "a:BEGIN",
            "a:SELECT 2",
            "a:COMMIT",
            "a:SELECT 3",
            "b:START TRANSACTION READ ONLY",
            "b:COMMIT",
            "a:DELETE");
  }

  @Test
  void aLargeSessionReadsFromThePrimaryAndEndsAtTheLimitOfTheProxy() {
    client.run("SET", IDLE, new StateChange(X, new byte[5 << 20]));
    assertThat(client.run("SELECT", IDLE).node).isEqualTo("a");
    client.run("SET", IDLE, set(X, 1));
    assertThat(client.run("SELECT", IDLE).node).isEqualTo("b");
    client.run("SET", IDLE, new StateChange(X, new byte[15 << 20]));
    assertThat(client.received).contains("The proxy has no memory");
    assertThat(client.closed).isTrue();
  }

  @Test
  void aBulkySessionGetsTimeToMoveButOnlyAFewAttempts() {
    client.run("SET", IDLE, new StateChange(X, new byte[8_000_000]));
    client.acceptsLinks = false;
    promote("b", "a");
    Client.FakeLink first = client.links.getLast();
    elapse(ProxySession.OPEN_TIMEOUT_NANOS + TimeUnit.SECONDS.toNanos(1));
    assertThat(client.links).containsExactly(first);

    client.query("SELECT");
    for (int i = 0; i < ProxySession.MAX_BULKY_OPENS; i++) {
      assertThat(client.closed).isFalse();
      client.links.getLast().breaks();
      elapse(TimeUnit.SECONDS.toNanos(1));
    }
    assertThat(client.received).contains("The primary did not accept");
    assertThat(client.closed).isTrue();
  }

  @Test
  void theLeastLoadedReplicaGetsTheRead() {
    topology("a", "b", "c");
    String busy = new Client().query("SELECT slow").node;
    for (int i = 0; i < 2 * Router.READS_PER_TURN; i++) {
      assertThat(client.run("SELECT 1", IDLE).node).isNotIn("a", busy);
    }
  }

  @Test
  void stateChangesReachEachNodeBeforeItsNextCommand() {
    client.run("SET", IDLE, set(X, 1));
    assertThat(client.run("SELECT", IDLE).state.get(X)).containsExactly(1);
    client.run("SELECT", IDLE, set(X, 2));
    assertThat(client.run("SET", IDLE).state.get(X)).containsExactly(2);
    client.run("SET", IDLE, new StateChange(X, null));
    assertThat(client.run("SELECT", IDLE).state).isEmpty();

    client.run("PREPARE", IDLE, set(X, 3));
    client.run("DEALLOCATE", IDLE, new StateChange(X, null));
    assertThat(((Command) client.query("SELECT").frames.getLast()).changes()).isEmpty();
  }

  @Test
  void userLocksAndWithheldStateKeepReadsOnThePrimary() {
    client.run("DO", IDLE, set(Kind.USER_LOCKS.key(), 1));
    assertThat(client.run("SELECT", WITHHOLDING, new StateChange(Kind.USER_LOCKS.key(), null)).node)
        .isEqualTo("a");
    assertThat(client.run("SELECT", IDLE).node).isEqualTo("a");
    assertThat(client.run("SELECT", IDLE).node).isEqualTo("b");
  }

  @Test
  void aDeclinedStatementRunsOnThePrimaryBesideTheReadOnlyTransaction() {
    client.run("START TRANSACTION READ ONLY", IN_TRANSACTION);
    client.query("KILL").report(Outcome.NEEDS_PRIMARY, IN_TRANSACTION);
    client.running.report(Outcome.DONE, IDLE);
    client.query("CREATE").report(Outcome.NEEDS_PRIMARY, IN_TRANSACTION);
    client.running.receive(new Report(Outcome.DONE, IDLE, List.of(), true, null, 0));
    client.run("INSERT", IDLE);
    assertThat(client.executed)
        .endsWith("b:KILL", "a aside:KILL", "b:CREATE", "a aside:CREATE", "a:INSERT");
  }

  @Test
  void aLaggingReplicaIsAvoidedForAWhile() {
    client.query("SELECT 1").report(Outcome.UNAVAILABLE, IDLE);
    client.running.report(Outcome.DONE, IDLE);
    client.run("SELECT 2", IDLE);
    elapse(1_000_000_000);
    client.run("SELECT 3", IDLE);
    assertThat(client.executed)
        .containsExactly("b:SELECT 1", "a:SELECT 1", "a:SELECT 2", "b:SELECT 3");
  }

  @Test
  void killQueryIsForwardedAndCannotHitTheNextStatement() {
    Client.FakeLink home = client.links.getFirst();
    Client.FakeLink replica = client.query("SELECT 1");
    home.receive(Signal.INTERRUPTED);
    Client.FakeLink cancellation = client.links.getLast();
    assertThat(cancellation.frames).containsExactly(new LinkFrame.Cancel(connectionIds));
    replica.report(Outcome.DONE, IDLE);
    client.query("SELECT 2");
    assertThat(client.executed).hasSize(1);
    cancellation.breaks();
    assertThat(client.executed).endsWith("b:SELECT 2");
  }

  @Test
  void idleLinksAndIdleClientsAreClosed() {
    client.run("SELECT", IDLE);
    elapse(ProxySession.IDLE_REPLICA_LINK_NANOS);
    assertThat(client.links).extracting(link -> link.node).containsExactly("a");
    elapse(TimeUnit.SECONDS.toNanos(IDLE.waitTimeoutSeconds()));
    assertThat(client.received).contains("because of inactivity");
    assertThat(client.links).isEmpty();
    assertThat(client.closed).isTrue();
  }

  @Test
  void aReplicaLinkThatIsInUseStaysOpen() {
    Client.FakeLink replica = client.run("SELECT", IDLE);
    for (int i = 0; i < 3; i++) {
      elapse(ProxySession.IDLE_REPLICA_LINK_NANOS / 2);
      assertThat(client.run("SELECT", IDLE)).isSameAs(replica);
    }
  }

  /** The primary must keep the receipt of a client that may not have its reply. */
  @Test
  void aClientThatVanishesEndsOnlyItsReplicaLinksInAnOrderlyWay() {
    Client.FakeLink replica = client.run("SELECT", IDLE);
    Client.FakeLink primary = client.run("DELETE", IDLE);
    client.session.clientClosed();
    assertThat(client.links).isEmpty();
    assertThat(replica.frames).endsWith(Signal.CLOSE);
    assertThat(primary.frames).doesNotContain(Signal.CLOSE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aQueryIsRoutedByTheTextAfterItsAttributes(boolean attributes) {
    byte[] protocol =
        new StateWriter().integer(attributes ? Capabilities.QUERY_ATTRIBUTES : 0).toBytes();
    client.run("SET", IDLE, new StateChange(Kind.PROTOCOL.key(), protocol));
    String noAttributes = attributes ? "\0\1" : "";
    assertThat(client.run(noAttributes + "SELECT 1", IDLE).node).isEqualTo("b");
    assertThat(client.run(noAttributes + "DELETE", IDLE).node).isEqualTo("a");
  }
}
