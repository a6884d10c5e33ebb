package io.polarj.proxy.routing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Command;
import io.polarj.sql.protocol.link.LinkFrame.Open;
import io.polarj.sql.protocol.link.LinkFrame.Outcome;
import io.polarj.sql.protocol.link.LinkFrame.Position;
import io.polarj.sql.protocol.link.LinkFrame.Report;
import io.polarj.sql.protocol.link.LinkFrame.Status;
import io.polarj.sql.protocol.link.LinkFrame.Ticket;
import io.polarj.sql.protocol.packet.Discard;
import io.polarj.sql.protocol.packet.PacketFramer.Packet;
import io.polarj.sql.session.FileExport;
import io.polarj.sql.session.StateKey.Kind;
import io.polarj.sql.session.transfer.StateChange;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands and transactions of a node that fails or leaves. */
@NullMarked
final class LostNodeTest extends ScriptedCluster {
  @Test
  void aReadIsRepeatedOnlyUntilTheClientHasRows() {
    topology("a", "b", "c");
    client.query("SELECT").breaks();
    assertThat(client.executed).containsExactlyInAnyOrder("b:SELECT", "c:SELECT");
    client.running.receive(new LinkFrame.Data(Unpooled.copiedBuffer("row", UTF_8), false));
    client.running.breaks();
    assertThat(client.executed).hasSize(2);
    assertThat(client.received).hasToString("row");
    assertThat(client.closed).isTrue();
  }

  @Test
  void aReadLeavesAFrozenReplica() {
    client.query("SELECT");
    topology("a");
    assertThat(client.executed).containsExactly("b:SELECT", "a:SELECT");
  }

  @ParameterizedTest
  @CsvSource({
    "COMMIT, true",
    "COMMIT, false",
    "INSERT, true",
    "/*FORCE_PRIMARY*/ SELECT f(), false"
  })
  void aCommandWithAnUnknownOutcomeIsNeverRepeated(String sql, boolean frozen) {
    if (sql.equals("COMMIT")) {
      client.run("BEGIN", IN_TRANSACTION);
    }
    Client.FakeLink link = client.query(sql);
    if (!frozen) {
      link.breaks();
    }
    promote("b");
    assertThat(client.executed).last().isEqualTo("a:" + sql);
    assertThat(client.received).contains("outcome of the statement is unknown");
    assertThat(client.closed).isTrue();
  }

  @Test
  void anIdleSessionAndAnUnansweredBeginSurviveAFailover() {
    Client.FakeLink home = client.run("SET", IDLE, set(X, 1));
    client.query("BEGIN");
    home.breaks();
    promote("", "b");
    promote("b");
    assertThat(client.executed).endsWith("a:BEGIN", "b:BEGIN");
    assertThat(client.running.state.get(X)).containsExactly(1);
    assertThat(client.received).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSessionDoesNotOutliveItsTransactionOrItsWithheldState(boolean transaction) {
    client.run("INSERT", transaction ? IN_TRANSACTION : WITHHOLDING).breaks();
    assertThat(client.closed).isTrue();
  }

  @Test
  void aCommandThatCrossesAHandoverRunsOnTheNextPrimary() {
    StateChange tables = set(Kind.TEMPORARY_TABLES.key(), 9);
    client.run("CREATE", WITHHOLDING);
    client.query("INSERT").report(Outcome.LEAVING, IDLE, tables);
    promote("b", "a");
    assertThat(client.executed).endsWith("a:INSERT", "b:INSERT");
    assertThat(client.running.state).containsKey(tables.key());
    assertThat(client.closed).isFalse();
  }

  @Test
  void readsContinueWithoutAPrimaryAndWritesTimeOut() {
    promote("", "b");
    assertThat(client.run("SELECT", IDLE).node).isEqualTo("b");
    client.query("INSERT");
    elapse(backends.primaryWaitNanos());
    assertThat(client.executed).hasSize(1);
    assertThat(client.received).contains("nothing was executed");
    assertThat(client.closed).isTrue();
  }

  private static Status withReceipts(long lsn, boolean holdsNode, boolean restartable) {
    return withTickets(new Position(lsn, 1), holdsNode, restartable);
  }

  private static Status withTickets(Position position, boolean holdsNode, boolean restartable) {
    return new Status(
        holdsNode,
        false,
        true,
        false,
        3600,
        1 << 20,
        true,
        true,
        true,
        restartable,
        position,
        false,
        !position.equals(Position.NO_COMMITS));
  }

  private void connectWithReceipts() {
    idleStatus = withReceipts(10, false, false);
    client = new Client();
  }

  private Ticket lastTicket() {
    return ((Command) client.running.frames.getLast()).ticket();
  }

  @Test
  void aRetryKeepsItsFirstPositionThroughASecondFailover() {
    connectWithReceipts();
    client.run("BEGIN", withReceipts(20, true, true));
    client.query("COMMIT").receive(new LinkFrame.Data(Unpooled.copiedBuffer("ok", UTF_8), true));
    idleStatus = withReceipts(30, false, false);
    promote("b", "c");
    promote("c", "a");
    assertThat(client.executed).containsExactly("a:BEGIN", "a:COMMIT", "b:COMMIT", "c:COMMIT");
    assertThat(lastTicket())
        .isEqualTo(new Ticket(2, new Position(20, 1), true, false, false, List.of()));
    assertThat(client.received).isEmpty();
    client.running.report(Outcome.DONE, idleStatus);
    client.query("DELETE");
    assertThat(lastTicket())
        .isEqualTo(new Ticket(3, Position.NONE, false, false, false, List.of()));
  }

  @Test
  void aReceiptIsReleasedOnceAndOnlyWhileNoCommandIsInDoubt() {
    connectWithReceipts();
    Client.FakeLink first = client.query("INSERT");
    elapse(TimeUnit.SECONDS.toNanos(2));
    assertThat(first.frames).doesNotContain(LinkFrame.Signal.HAS_REPLY);
    promote("b", "c");
    Client.FakeLink second = client.running;
    elapse(TimeUnit.SECONDS.toNanos(2));
    assertThat(second.frames).doesNotContain(LinkFrame.Signal.HAS_REPLY);

    second.report(Outcome.DONE, idleStatus);
    elapse(TimeUnit.SECONDS.toNanos(2));
    elapse(TimeUnit.SECONDS.toNanos(2));
    assertThat(second.frames).filteredOn(LinkFrame.Signal.HAS_REPLY::equals).hasSize(1);
  }

  @Test
  void aNodeOfAnEarlierReleaseGetsNoSignalThatItDoesNotKnow() {
    Client.FakeLink link = client.run("INSERT", IDLE);
    elapse(TimeUnit.SECONDS.toNanos(2));
    assertThat(link.frames).doesNotContain(LinkFrame.Signal.HAS_REPLY);
  }

  @Test
  void aCommandIsInDoubtOnlyOnceItsStandbyIsPromoted() {
    idleStatus = withTickets(Position.NO_COMMITS, false, false);
    client = new Client();
    client.query("DELETE");
    idleStatus = withReceipts(30, false, false);
    promote("b", "c");
    assertThat(lastTicket())
        .isEqualTo(new Ticket(1, Position.NONE, false, false, false, List.of()));
    promote("c", "a");
    assertThat(lastTicket())
        .isEqualTo(new Ticket(1, new Position(30, 1), false, false, false, List.of()));
  }

  @Test
  void aNodeWithoutReceiptsGetsNoTicket() {
    client.query("DELETE");
    assertThat(lastTicket()).isEqualTo(Ticket.NONE);
  }

  @Test
  void aCommandInDoubtIsNeverSaidNotToHaveRun() {
    connectWithReceipts();
    client.query("DELETE");
    promote("", "b");
    elapse(backends.primaryWaitNanos());
    assertThat(client.received).contains("is unknown");
  }

  @Test
  void aCommandThatOutlivesSeveralPrimariesIsGivenUp() {
    connectWithReceipts();
    client.query("DELETE");
    for (int i = 0; i < Attempts.MAX_LOST_PRIMARIES; i++) {
      promote("a", "b");
    }
    assertThat(client.executed).hasSize(Attempts.MAX_LOST_PRIMARIES);
    inquiry().receive(LinkFrame.Signal.NOT_COMMITTED);
    assertThat(client.received).contains("no effect");
  }

  private Client.FakeLink inquiry() {
    assertThat(client.links).hasSize(1);
    Client.FakeLink link = client.links.getFirst();
    assertThat(link.frames).singleElement().isInstanceOf(LinkFrame.Inquiry.class);
    return link;
  }

  private void loseALockHoldersWrite() {
    connectWithReceipts();
    client.run("LOCK TABLES", withReceipts(20, true, false));
    client.query("DELETE");
    promote("b", "c");
  }

  @ParameterizedTest
  @CsvSource({
    "REPLY_LOST, has committed",
    "NOT_COMMITTED, no effect",
    "OUTCOME_UNKNOWN, is unknown"
  })
  void aLostSessionLearnsItsOutcomeThroughFurtherFailures(LinkFrame.Signal answer, String message) {
    for (int seed = 0; seed < 50; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      loseALockHoldersWrite();
      for (int faults = random.nextInt(5); faults > 0; faults--) {
        Client.FakeLink failed = inquiry();
        switch (random.nextInt(3)) {
          case 0 -> failed.breaks();
          case 1 -> promote("c", "a");
          default -> elapse(SessionEnd.ANSWER_TIMEOUT_NANOS);
        }
        client.tick();
        failed.receive(LinkFrame.Signal.NOT_COMMITTED);
      }
      assertThat(client.closed).as("seed %d", seed).isFalse();
      Ticket ticket = new Ticket(2, new Position(20, 1), false, false, false, List.of());
      assertThat(inquiry().frames).containsExactly(new LinkFrame.Inquiry(1, ticket));
      inquiry().receive(answer);
      assertThat(client.received).contains(message);
      assertThat(client.closed).isTrue();
      assertThat(client.links).isEmpty();
    }
  }

  @Test
  void anInquiryEndsWithItsDeadlineOrItsClient() {
    loseALockHoldersWrite();
    elapse(backends.primaryWaitNanos());
    assertThat(client.received).contains("is unknown");
    assertThat(client.links).isEmpty();

    loseALockHoldersWrite();
    client.session.clientClosed();
    client.tick();
    assertThat(client.links).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"SELECT f()", "/*FORCE_PRIMARY*/ SELECT 1", "/*! SELECT 1 */", "EXECUTE s"})
  void aQueryIsInDoubtOnlyOnceItHasAnnouncedAnEffect(String sql) {
    List<LinkFrame> effects =
        List.of(
            LinkFrame.Signal.COMMIT,
            LinkFrame.Signal.SIDE_EFFECT,
            LinkFrame.Signal.NESTED_EFFECT,
            new LinkFrame.Export(new FileExport("f", 1, "complete")));
    for (int seed = 0; seed < 100; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      promote("a");
      connectWithReceipts();
      Client.FakeLink node = client.query(sql);
      assertThat(lastTicket().announcesCommit()).isTrue();
      node.receive(new LinkFrame.Export(new FileExport("f", 1, "")));
      if (random.nextBoolean()) {
        node.receive(new LinkFrame.Data(Unpooled.copiedBuffer("row", UTF_8), false, 7));
      }
      boolean announced = random.nextBoolean();
      if (announced) {
        node.receive(effects.get(random.nextInt(effects.size())));
      }
      for (int lost = random.nextInt(Attempts.MAX_LOST_PRIMARIES + 1); lost > 0; lost--) {
        promote("a");
        assertThat(announced || client.closed || !lastTicket().retry()).isTrue();
      }
      promote("");
      elapse(backends.primaryWaitNanos());
      assertThat(client.received)
          .as("seed %d", seed)
          .containsPattern(announced ? "is unknown" : "no effect|nothing was executed");
      assertThat(client.closed).isTrue();
    }
  }

  @Test
  void thePrimaryLearnsOfTheFileOfALostAttempt() {
    topology("a");
    connectWithReceipts();
    FileExport file = new FileExport("f", 1, "complete");
    client.query("SELECT").receive(new LinkFrame.Export(new FileExport("f", 1, "")));
    client.running.receive(new LinkFrame.Export(file));
    promote("b", "c");
    assertThat(lastTicket().exports()).containsExactly(file);
  }

  @Test
  void aCommandWithTooManyFilesIsNotRepeated() {
    connectWithReceipts();
    Client.FakeLink node = client.query("CALL p()");
    for (int id = 0; id <= Attempts.MAX_EXPORTS; id++) {
      node.receive(new LinkFrame.Export(new FileExport("f" + id, id, "complete")));
    }
    promote("b", "c");
    inquiry().receive(LinkFrame.Signal.NOT_COMMITTED);
    assertThat(client.received).contains("was rolled back");
  }

  @Test
  void thePrimaryReportsATransactionThatAReplicaHasLost() {
    connectWithReceipts();
    client.run("START TRANSACTION READ ONLY", withReceipts(10, true, true)).breaks();
    assertThat(client.query("SELECT 1").node).isEqualTo("a");
    assertThat(lastTicket().transactionLost()).isTrue();
  }

  @Test
  void anIdleProxyKeepsItsPositionRecent() {
    connectWithReceipts();
    Client.FakeLink home = client.links.getFirst();
    elapse(Backend.POSITION_REFRESH_NANOS);
    assertThat(home.frames.getLast()).isEqualTo(LinkFrame.Signal.WANT_POSITION);
    home.receive(new Position(99, 1));
    client.query("DELETE");
    promote("b", "c");
    assertThat(lastTicket().lostAfter().lsn()).isEqualTo(99);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void thePrimaryEndsTheRowsOfALostReplicaUnlessOneIsIncomplete(boolean complete) {
    connectWithReceipts();
    Client.FakeLink replica = client.query("SELECT");
    replica.receive(new LinkFrame.Data(Unpooled.copiedBuffer("row", UTF_8), false, 7));
    if (!complete) {
      replica.receive(new LinkFrame.Data(Unpooled.copiedBuffer("r", UTF_8), false));
    }
    replica.breaks();
    assertThat(client.closed).isEqualTo(!complete);
    if (complete) {
      assertThat(client.running.node).isEqualTo("a");
      assertThat(lastTicket().rowsSent()).isTrue();
      assertThat(((Command) client.running.frames.getLast()).sequence()).isEqualTo(7);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSuspendedTransactionIsLostUnlessAPrimaryConfirmsIt(boolean resumed) {
    connectWithReceipts();
    Client.FakeLink old = client.run("BEGIN", withReceipts(10, true, true));
    old.receive(new LinkFrame.Suspended(42));
    old.report(Outcome.LEAVING, idleStatus);
    client.acceptsLinks = false;
    promote("b", "c");
    promote("c", "a");
    client.query("SELECT");
    assertThat(claimedToken()).isEqualTo(42);
    client.links.getLast().report(Outcome.DONE, withReceipts(20, resumed, resumed));
    assertThat(client.executed).containsExactly("a:BEGIN", "c:SELECT");
    assertThat(lastTicket().transactionLost()).isEqualTo(!resumed);
    promote("a", "b");
    assertThat(claimedToken()).isZero();
  }

  private long claimedToken() {
    return ((Open) client.links.getLast().frames.getFirst()).suspension();
  }

  @Test
  void theRestOfACommandHasItsOwnTicket() {
    connectWithReceipts();
    Report first =
        new Report(Outcome.DONE, withReceipts(20, false, true), List.of(set(X, 1)), false, null, 3);
    client.query("INSERT;DELETE").receive(new LinkFrame.Progress(first, 1, "DELETE".length()));
    promote("b", "c");
    assertThat(client.executed).containsExactly("a:INSERT;DELETE", "b:DELETE");
    assertThat(lastTicket())
        .isEqualTo(new Ticket(2, Position.NONE, false, false, false, List.of()));
    assertThat(client.running.state).containsKey(X);
  }

  @Test
  void aClientGetsExactlyTheCompleteRowsOfALostNode() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      connectWithReceipts();
      Client.FakeLink node = client.query("SELECT");
      StringBuilder sent = new StringBuilder();
      for (int piece = random.nextInt(20); piece > 0; piece--) {
        boolean endsRow = random.nextInt(4) == 0;
        String text = Integer.toString(piece).repeat(1 + random.nextInt(9)) + (endsRow ? "." : "");
        sent.append(text);
        node.receive(
            new LinkFrame.Data(
                Unpooled.copiedBuffer(text, UTF_8), false, endsRow ? 7 : LinkFrame.Data.MID_ROW));
      }
      node.breaks();
      elapse(TimeUnit.SECONDS.toNanos(1));
      assertThat(client.received)
          .as("seed %d", seed)
          .hasToString(sent.substring(0, sent.lastIndexOf(".") + 1));
      assertThat(lastTicket().rowsSent()).isEqualTo(!client.received.isEmpty());
      assertThat(client.closed).isFalse();
    }
  }

  @Test
  void aRowWithoutMemoryOrDiskSpaceIsPassedOnInPieces() {
    connectWithReceipts();
    Client.FakeLink node = client.query("SELECT");
    for (int i = 0; i < 8; i++) {
      node.receive(
          new LinkFrame.Data(
              Unpooled.wrappedBuffer(new byte[1 << 20]), false, LinkFrame.Data.MID_ROW));
    }
    assertThat(client.received.length()).isEqualTo(8 << 20);
    assertThat(memory.usedBytes()).isZero();
    node.breaks();
    assertThat(client.closed).isTrue();
  }

  private void finishFirstStatement(Client.FakeLink link, Status status, String rest) {
    LinkFrame.Report report = new LinkFrame.Report(Outcome.DONE, status, List.of(), false, null, 5);
    link.receive(new LinkFrame.Progress(report, 1, rest.length()));
  }

  @Test
  void theRestOfACommandContinuesThePacketNumbersOfItsReply() {
    Client.FakeLink first = client.query("DELETE;UPDATE");
    finishFirstStatement(first, IDLE, "UPDATE");
    first.report(Outcome.LEAVING, IDLE);
    promote("b");
    assertThat(client.executed).endsWith("b:UPDATE");
    assertThat(((LinkFrame.Command) client.running.frames.getLast()).sequence()).isEqualTo(5);
  }

  @Test
  void aTransactionThatBeginsInsideACommandIsNotForgottenWhenItsNodeIsLost() {
    Client.FakeLink replica = client.query("SELECT 1;SELECT 2");
    finishFirstStatement(replica, IN_TRANSACTION, "SELECT 2");
    replica.breaks();
    assertThat(client.executed).hasSize(1);
    assertThat(client.closed).isTrue();
  }

  /** A driver that replays its log forgets it after an OK, which only some replies may have. */
  @ParameterizedTest
  @CsvSource({"0x03, true", "0x17, true", "0x0e, true", "0x16, false", "0x02, false"})
  void anOkMayPrecedeTheFinalErrorOfAStatementOrAPing(byte command, boolean acceptsOk) {
    Request request =
        new Request(new Packet(Unpooled.wrappedBuffer(new byte[] {command}), 0, Discard.NONE), 1);
    assertThat(request.acceptsOk()).isEqualTo(acceptsOk);
    request.answered = true;
    assertThat(request.acceptsOk()).isFalse();
  }
}
