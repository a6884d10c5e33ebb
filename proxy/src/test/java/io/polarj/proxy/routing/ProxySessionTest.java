package io.polarj.proxy.routing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.MemberState;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.sql.memory.ConnectionMemory;
import io.polarj.sql.memory.MemoryPool;
import io.polarj.sql.protocol.link.LinkFrame;
import io.polarj.sql.protocol.link.LinkFrame.Command;
import io.polarj.sql.protocol.link.LinkFrame.Open;
import io.polarj.sql.protocol.link.LinkFrame.Outcome;
import io.polarj.sql.protocol.link.LinkFrame.Position;
import io.polarj.sql.protocol.link.LinkFrame.Report;
import io.polarj.sql.protocol.link.LinkFrame.Signal;
import io.polarj.sql.protocol.link.LinkFrame.Status;
import io.polarj.sql.protocol.link.LinkFrame.Ticket;
import io.polarj.sql.protocol.packet.Discard;
import io.polarj.sql.protocol.packet.PacketFramer.Packet;
import io.polarj.sql.session.StateKey;
import io.polarj.sql.session.StateKey.Kind;
import io.polarj.sql.session.transfer.StateChange;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts the nodes of a cluster in virtual time. Node {@code a} starts as the primary. */
final class ProxySessionTest {
  private static final Status IDLE =
      new Status(false, false, true, false, 3600, 1 << 20, true, true, true, false, Position.NONE);
  private static final Status IN_TRANSACTION =
      new Status(true, false, true, false, 3600, 1 << 20, true, true, true, false, Position.NONE);
  private static final Status WITHHOLDING =
      new Status(false, true, true, false, 3600, 1 << 20, true, true, true, false, Position.NONE);
  private static final Status RELEASE_0_4 =
      new Status(
          false, false, true, false, 3600, 1 << 20, false, false, false, false, Position.NONE);
  private static final StateKey X = Kind.USER_VARIABLE.key("x");

  private Backends backends = new Backends(Duration.ofSeconds(30), Set.of(), Locality.ONE_HOST);
  private long nanos;
  private long term;
  private Status idleStatus = IDLE;
  private final Set<String> nodesOfRelease04 = new HashSet<>();
  private final MemoryPool memory = new MemoryPool(16 << 20);
  private long connectionIds;
  private Client client;

  private final class Client implements SessionIo, Clock {
    final List<FakeLink> links = new ArrayList<>();
    final List<String> executed = new ArrayList<>();
    final StringBuilder received = new StringBuilder();
    final ProxySession session =
        new ProxySession(
            this,
            backends,
            this,
            new ProxySession.Client(
                InetAddress.getLoopbackAddress(),
                false,
                () -> ++connectionIds,
                new ConnectionMemory(memory),
                1));
    FakeLink running;
    boolean closed;
    boolean acceptsLinks = true;
    boolean fetchesPositions;
    int positionRequests;

    final class FakeLink implements Link {
      final String node;
      final Map<StateKey, byte[]> state = new HashMap<>();
      final List<LinkFrame> frames = new ArrayList<>();
      boolean opening;

      FakeLink(String node) {
        this.node = node;
      }

      @Override
      public void send(LinkFrame frame) {
        frames.add(frame);
        if (frame instanceof Open open) {
          opening = true;
          apply(open.state());
        } else if (frame instanceof Command command) {
          apply(command.changes());
          running = this;
          executed.add(
              node
                  + (command.aside() ? " aside:" : command.restricted() ? " restricted:" : ":")
                  + command.payload().toString(UTF_8).substring(1));
        }
      }

      Status idle() {
        return nodesOfRelease04.contains(node) ? RELEASE_0_4 : idleStatus;
      }

      boolean mayDecline() {
        return frames.reversed().stream()
            .flatMap(
                frame -> frame instanceof Command command ? Stream.of(command) : Stream.empty())
            .findFirst()
            .orElseThrow()
            .declineReport();
      }

      void apply(List<StateChange> changes) {
        changes.forEach(change -> state.compute(change.key(), (_, _) -> change.value()));
      }

      void report(Outcome outcome, Status status, StateChange... changes) {
        apply(List.of(changes));
        receive(new Report(outcome, status, List.of(changes)));
      }

      void receive(LinkFrame frame) {
        session.received(this, frame);
        acceptLinks();
      }

      void breaks() {
        session.linkClosed(this);
        acceptLinks();
      }

      @Override
      public void close() {
        links.remove(this);
      }
    }

    Client() {
      tick();
    }

    void tick() {
      session.tick();
      acceptLinks();
    }

    void acceptLinks() {
      for (FakeLink link : List.copyOf(links)) {
        if (link.opening && acceptsLinks) {
          link.opening = false;
          link.report(Outcome.DONE, link.idle());
        }
      }
    }

    /** Returns the link that has received the most recent command. */
    FakeLink query(String sql) {
      session.received(new Packet(Unpooled.copiedBuffer("\3" + sql, UTF_8), 0, Discard.NONE));
      acceptLinks();
      return running;
    }

    FakeLink run(String sql, Status status, StateChange... changes) {
      FakeLink link = query(sql);
      link.report(Outcome.DONE, status, changes);
      return link;
    }

    @Override
    public Link connect(Backend backend) {
      links.add(new FakeLink(backend.member().name()));
      return links.getLast();
    }

    @Override
    public boolean requestCommitPosition(Backend primary) {
      positionRequests += fetchesPositions ? 1 : 0;
      return fetchesPositions;
    }

    @Override
    public void sendToClient(ByteBuf bytes) {
      received.append(bytes.toString(UTF_8));
    }

    @Override
    public void startTls() {
      throw new AssertionError("TLS is not offered");
    }

    @Override
    public void limitPackets(int bytes) {
      assertThat(bytes).isEqualTo(IDLE.maxPacketBytes());
    }

    @Override
    public void closeClient() {
      closed = true;
    }

    @Override
    public long nanoTime() {
      return nanos;
    }

    @Override
    public long wallMillis() {
      return 0;
    }
  }

  @BeforeEach
  void connect() {
    topology("a", "b");
    client = new Client();
  }

  /** An empty primary name leaves the post vacant. */
  private void topology(String primary, String... replicas) {
    topology(MemberState.PRIMARY, primary, replicas);
  }

  private void topology(MemberState state, String primary, String... replicas) {
    Map<String, MemberState> states = new HashMap<>(Map.of(primary, state));
    Stream.of(replicas).forEach(name -> states.put(name, MemberState.REPLICA));
    Address none = new Address("", 0);
    List<Member> members =
        Stream.of("a", "b", "c", "d")
            .map(name -> new Member(name, Member.Phase.RUNNING, 1, 0, none, new Address(name, 0)))
            .toList();
    Appointment appointment = new Appointment(term, primary, primary.isEmpty() ? 0 : 1, 0);
    backends.update(
        new TopologyView(0, 0, new Topology("db", appointment, members), 0, 0, false, states),
        nanos);
    if (client != null) {
      client.tick();
    }
  }

  private void promote(String primary, String... replicas) {
    term++;
    topology(primary, replicas);
  }

  private void elapse(long duration) {
    nanos += duration + 1;
    client.tick();
  }

  private static StateChange set(StateKey key, int value) {
    return new StateChange(key, new byte[] {(byte) value});
  }

  private Position positionSentTo(Client.FakeLink link) {
    return ((Command) link.frames.getLast()).latestCommit();
  }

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
            false, false, true, false, 3600, 1 << 20, false, true, true, false, Position.NONE));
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
            false, false, false, false, 3600, 1 << 20, true, true, true, false, Position.NONE));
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

  /** Restarts the proxy with these report replicas. Node {@code a} is the primary. */
  private void reserve(Set<String> reportReplicas, String... replicas) {
    backends = new Backends(Duration.ofSeconds(30), reportReplicas, Locality.ONE_HOST);
    client = null;
    topology("a", replicas);
    client = new Client();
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
    backends = new Backends(Duration.ofSeconds(30), Set.of(), new Locality(host, 2));
    client = null;
    topology("a", "b", "c");
    client = new Client();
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
            false, false, true, false, 3600, 1 << 20, true, true, false, false, Position.NONE));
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
  void aDrainLetsTheTransactionFinishAndRefusesTheNextCommand() {
    client.run("INSERT", IN_TRANSACTION);
    client.session.drain();
    elapse(ProxySession.STOP_LINGER_NANOS);
    Client.FakeLink commit = client.query("COMMIT");
    elapse(ProxySession.STOP_LINGER_NANOS);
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
    client.session.drain();
    elapse(ProxySession.STOP_LINGER_NANOS);
    promote("b");
    client.running.report(Outcome.DONE, IDLE);
    assertThat(client.executed).endsWith("b:INSERT");
    elapse(ProxySession.STOP_LINGER_NANOS);
    assertThat(client.received).isEmpty();
    assertThat(client.closed).isTrue();
  }

  private static Status withReceipts(long lsn, boolean holdsNode, boolean restartable) {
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
        new Position(lsn, 1));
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
    assertThat(lastTicket()).isEqualTo(new Ticket(2, new Position(20, 1), true, false));
    assertThat(client.received).isEmpty();
    client.running.report(Outcome.DONE, idleStatus);
    client.query("DELETE");
    assertThat(lastTicket()).isEqualTo(new Ticket(3, Position.NONE, false, false));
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
    assertThat(client.received).contains("is unknown");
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
}
