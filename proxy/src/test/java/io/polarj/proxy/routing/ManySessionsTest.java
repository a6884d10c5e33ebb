package io.polarj.proxy.routing;

import static io.polarj.proxy.routing.ProxySession.MAX_OPENING;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Outcome;
import io.polarj.sql.session.StateKey.Kind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The order in which sessions move to a new primary. */
@NullMarked
final class ManySessionsTest extends ScriptedCluster {
  /** Returns idle sessions whose next primary accepts nothing until the test lets it. */
  private List<Client> crowd(int size) {
    List<Client> crowd = Stream.generate(Client::new).limit(size).toList();
    crowd.forEach(each -> each.acceptsLinks = false);
    return crowd;
  }

  /** Only the crowd learns of the promotion. */
  private void promoteBeside(List<Client> crowd) {
    Client other = client;
    client = crowd.getFirst();
    promote("b", "c");
    crowd.forEach(Client::tick);
    client = other;
  }

  private static List<Client> linked(List<Client> crowd) {
    return crowd.stream().filter(each -> !each.links.isEmpty()).toList();
  }

  private static void accept(Client session) {
    session.acceptsLinks = true;
    session.acceptLinks();
  }

  @Test
  void idleSessionsTakeTurnsUntilAllHaveMoved() {
    List<Client> crowd = crowd(3 * MAX_OPENING);
    promoteBeside(crowd);

    for (int round = 1; round <= 3; round++) {
      assertThat(linked(crowd)).hasSize(round * MAX_OPENING);
      assertThat(crowd).allMatch(each -> each.session.awaitsCommand());
      linked(crowd).forEach(ManySessionsTest::accept);
      crowd.forEach(each -> each.acceptsLinks = false);
      crowd.forEach(Client::tick);
    }
    assertThat(crowd).allMatch(each -> each.session.idle());
  }

  @Test
  void aSessionThatEndsOrIsRefusedReleasesItsTurn() {
    List<Client> crowd = crowd(MAX_OPENING + 2);
    promoteBeside(crowd);

    crowd.get(0).session.clientClosed();
    crowd.get(1).links.getFirst().breaks();
    nanos += 200_000_000;
    crowd.reversed().forEach(Client::tick);

    assertThat(linked(crowd)).isEqualTo(crowd.subList(2, crowd.size()));
    assertThat(crowd.get(0).session.awaitsCommand()).isFalse();
  }

  @Test
  void aCommandNeedsNoTurn() {
    promoteBeside(crowd(MAX_OPENING));
    client.tick();
    assertThat(client.links).isEmpty();

    assertThat(client.query("INSERT").node).isEqualTo("b");
    assertThat(client.session.awaitsCommand()).isFalse();
  }

  @Test
  void aReadOnAReplicaNeedsNoTurnSoThatKillFindsIt() {
    topology("a", "c");
    List<Client> crowd = crowd(MAX_OPENING);
    assertThat(client.query("SELECT").node).isEqualTo("c");
    promoteBeside(crowd);

    client.tick();

    assertThat(client.links).extracting(link -> link.node).containsExactly("c", "b");
  }

  @Test
  void stateThatOnlyThePrimaryKnowsMustLeaveFirst() {
    assertThat(client.session.holdsState()).isFalse();
    client.run("CREATE TEMPORARY TABLE", WITHHOLDING);
    assertThat(client.session.holdsState()).isTrue();
  }

  @Test
  void aUserLockNeedsNoTurn() {
    client.run("DO", IDLE, set(Kind.USER_LOCKS.key(), 1));
    promoteBeside(crowd(MAX_OPENING));

    client.tick();

    assertThat(client.links).extracting(link -> link.node).containsExactly("b");
  }

  @Test
  void aCarriedTransactionNeedsNoTurn() {
    List<Client> crowd = crowd(MAX_OPENING);
    Client.FakeLink home = client.run("BEGIN", IN_TRANSACTION);
    home.receive(new LinkFrame.Suspended(7));
    home.report(Outcome.LEAVING, IN_TRANSACTION);
    promoteBeside(crowd);

    client.tick();

    assertThat(client.links).extracting(link -> link.node).containsExactly("b");
  }
}
