package io.polarj.proxy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.link.LinkFrame.Outcome;
import io.polarj.sql.protocol.link.LinkFrame.Position;
import io.polarj.sql.protocol.link.LinkFrame.Status;
import io.polarj.sql.session.StateKey.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The choice of a node for reports, and for reads on several hosts. */
@NullMarked
final class RouterTest extends ScriptedCluster {
  /** Restarts the proxy with these report replicas. Node {@code a} is the primary. */
  private void reserve(Set<String> reportReplicas, String... replicas) {
    startProxy(new Backends(Duration.ofSeconds(30), reportReplicas, Locality.ONE_HOST), replicas);
  }

  /**
   * Runs a query on nodes that decline it whenever they may, if it is expensive. Returns the nodes
   * that received it. {@code fault} may end the attempt of a node, and then returns true.
   */
  private String route(boolean expensive, Predicate<Client.FakeLink> fault) {
    StringBuilder nodes = new StringBuilder();
    client.query("SELECT");
    while (true) {
      Client.FakeLink link = client.running;
      assertThat(nodes.append(link.node)).as("a loop").hasSizeLessThan(8);
      assertThat(link.mayDecline() && nodesOfRelease04.contains(link.node)).isFalse();
      if (fault.test(link)) {
        continue;
      }
      boolean declines = expensive && link.mayDecline();
      link.report(declines ? Outcome.REPORT : Outcome.DONE, link.idle());
      if (!declines) {
        return nodes.toString();
      }
    }
  }

  private String route(boolean expensive) {
    return route(expensive, _ -> false);
  }

  /** The nodes take longer to give up than the proxy avoids them. */
  private Predicate<Client.FakeLink> failing(String nodes, boolean crash) {
    return link -> {
      if (!nodes.contains(link.node)) {
        return false;
      }
      nanos += TimeUnit.SECONDS.toNanos(2);
      if (crash) {
        link.breaks();
      } else {
        link.report(Outcome.UNAVAILABLE, link.idle());
      }
      return true;
    };
  }

  @ParameterizedTest
  @CsvSource({
    // report replicas, replicas, nodes of release 0.4, route of a read, route of a report
    "'', b, '', b, b",
    "c, bc, '', b, bc",
    "c, c, '', a, ac",
    "c, b, '', b, bb",
    "c, '', '', a, aa",
    "ac, bc, '', b, bc",
    "c, bc, b, b, b",
    "c, bc, c, b, bc",
    "c, c, a, c, c"
  })
  void reportsAndOtherReadsGetSeparateNodes(
      String reserved, String replicas, String old, String read, String report) {
    nodesOfRelease04.addAll(names(old));
    reserve(names(reserved), names(replicas).toArray(String[]::new));
    for (int i = 0; i < 2 * Router.READS_PER_TURN; i++) {
      assertThat(route(false)).isEqualTo(read);
      assertThat(route(true)).isEqualTo(report);
    }
    long declined = report.length() == 1 ? 0 : 2 * Router.READS_PER_TURN;
    assertThat(backends.reports()).isEqualTo(report.endsWith("c") ? declined : 0);
    assertThat(backends.reportsElsewhere()).isEqualTo(report.endsWith("c") ? 0 : declined);
  }

  private static Set<String> names(String letters) {
    return letters.chars().mapToObj(Character::toString).collect(Collectors.toSet());
  }

  @ParameterizedTest
  @CsvSource({"c, bc?d", "d, bd?c", "cd, b(cd|dc)b"})
  void aReportTriesEachReportReplicaOnce(String failing, String route) {
    for (boolean crash : List.of(false, true)) {
      reserve(Set.of("c", "d"), "b", "c", "d");
      for (int i = 0; i < Router.READS_PER_TURN; i++) {
        assertThat(route(true, failing(failing, crash))).matches(route);
      }
    }
  }

  @Test
  void aReportEndsOnThePrimaryIfAllReplicasLag() {
    reserve(Set.of("c"), "b", "c");
    assertThat(route(true, failing("b", false))).isEqualTo("bac");
    elapse(TimeUnit.SECONDS.toNanos(1));
    assertThat(route(true, failing("bc", false))).isEqualTo("baca");
  }

  @Test
  void aReportThatNeedsThePrimaryStaysThere() {
    reserve(Set.of("c"), "c");
    client.query("SELECT").report(Outcome.REPORT, IDLE);
    client.running.report(Outcome.NEEDS_PRIMARY, IDLE);
    assertThat(client.executed).containsExactly("a:SELECT", "c:SELECT", "a:SELECT");
    assertThat(client.running.mayDecline()).isFalse();
  }

  @Test
  void hintsTransactionsAndLocksKeepAReportInPlace() {
    reserve(Set.of("c"), "c");
    assertThat(
            List.of(
                client.run("/* FORCE_PRIMARY */ SELECT", IDLE).mayDecline(),
                client.run("START TRANSACTION READ ONLY", IN_TRANSACTION).mayDecline(),
                client.run("COMMIT", IDLE).mayDecline(),
                client.run("BEGIN", IN_TRANSACTION).mayDecline(),
                client.run("SELECT", IN_TRANSACTION).mayDecline(),
                client.run("COMMIT", IDLE, set(Kind.USER_LOCKS.key(), 1)).mayDecline(),
                client.run("SELECT", IDLE).mayDecline()))
        .containsOnly(false);
    assertThat(client.executed)
        .map(line -> line.charAt(0))
        .containsExactly('a', 'c', 'c', 'a', 'a', 'a', 'a');
  }

  @Test
  void theReservationFollowsTheNodeThroughChangesOfThePrimary() {
    reserve(Set.of("c"), "c");
    promote("", "c");
    assertThat(route(false)).isEqualTo("c");
    promote("c", "a");
    assertThat(route(true)).isEqualTo("aa");
    promote("a", "c");
    assertThat(List.of(route(false), route(true))).containsExactly("a", "ac");
  }

  @Test
  void aReportKeepsTheCommitPositionOfItsStrictRead() {
    reserve(Set.of("c"), "b", "c");
    client.fetchesPositions = true;
    client.query("SELECT");
    client.session.commitPositionReceived(new Position(5, 7));
    client.running.report(Outcome.REPORT, IDLE);
    assertThat(client.executed).containsExactly("b:SELECT", "c:SELECT");
    assertThat(positionSentTo(client.running)).isEqualTo(new Position(5, 7));
  }

  /** Restarts the proxy on the host of that node, which is busy with two reads. */
  private void runOn(String host) {
    startProxy(new Backends(Duration.ofSeconds(30), Set.of(), new Locality(host, 2)), "b", "c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c"})
  void readsStayOnTheProxysHostUntilItsNodeIsBusy(String host) {
    runOn(host);
    for (int i = 0; i < 2 * Router.READS_PER_TURN; i++) {
      assertThat(route(false)).isEqualTo(host);
    }
    Client.FakeLink first = client.query("SELECT");
    assertThat(new Client().query("SELECT").node).isEqualTo(host);
    assertThat(new Client().query("SELECT").node).isNotEqualTo(host);
    first.report(Outcome.DONE, IDLE);
    assertThat(new Client().query("SELECT").node).isEqualTo(host);
  }

  @Test
  void reportsAndTransactionsLeaveANearbyPrimary() {
    runOn("a");
    assertThat(route(true)).matches("a[bc]");
    assertThat(client.run("START TRANSACTION READ ONLY", IN_TRANSACTION).node).isNotEqualTo("a");
  }

  @Test
  void aPrimaryThatCannotRestrictReadsGetsNone() {
    nodesOfRelease04.add("a");
    runOn("a");
    client.run(
        "SET",
        new Status(
            false,
            false,
            true,
            false,
            3600,
            1 << 20,
            true,
            true,
            false,
            false,
            Position.NONE,
            false,
            false));
    assertThat(route(false)).matches("[bc]");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aReadThatFailsOnANearbyPrimaryIsRepeatedOnAReplica(boolean crash) {
    runOn("a");
    assertThat(route(false, failing("a", crash))).matches("a[bc]");
    assertThat(client.closed).isFalse();
  }

  @Test
  void aSelectThatMayWriteIsNotRepeatedAfterTheLossOfANearbyPrimary() {
    runOn("a");
    client.query("SELECT f()").report(Outcome.NEEDS_PRIMARY, IDLE);
    client.running.breaks();
    assertThat(client.executed).containsExactly("a restricted:SELECT f()", "a:SELECT f()");
    assertThat(client.received).contains("outcome of the statement is unknown");
  }
}
