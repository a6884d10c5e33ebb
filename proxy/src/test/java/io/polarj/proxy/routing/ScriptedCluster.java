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
import io.polarj.sql.protocol.link.LinkFrame.Status;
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
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;

/** Scripts the nodes of a cluster in virtual time. Node {@code a} starts as the primary. */
@NullMarked
abstract class ScriptedCluster {
  static final Status IDLE =
      new Status(
          false,
          false,
          true,
          false,
          3600,
          1 << 20,
          true,
          true,
          true,
          false,
          Position.NONE,
          false,
          false);
  static final Status IN_TRANSACTION =
      new Status(
          true,
          false,
          true,
          false,
          3600,
          1 << 20,
          true,
          true,
          true,
          false,
          Position.NONE,
          false,
          false);
  static final Status WITHHOLDING =
      new Status(
          false,
          true,
          true,
          false,
          3600,
          1 << 20,
          true,
          true,
          true,
          false,
          Position.NONE,
          false,
          false);
  static final Status RELEASE_0_4 =
      new Status(
          false,
          false,
          true,
          false,
          3600,
          1 << 20,
          false,
          false,
          false,
          false,
          Position.NONE,
          false,
          false);
  static final StateKey X = Kind.USER_VARIABLE.key("x");

  Backends backends = new Backends(Duration.ofSeconds(30), Set.of(), Locality.ONE_HOST);
  long nanos;
  long term;
  Status idleStatus = IDLE;
  final Set<String> nodesOfRelease04 = new HashSet<>();
  final MemoryPool memory = new MemoryPool(16 << 20);
  long connectionIds;

  @SuppressWarnings("NullAway.Init") // JUnit runs connect first.
  Client client;

  final class Client implements SessionIo, Clock {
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

    @SuppressWarnings("NullAway.Init") // Set by the first command.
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
    startProxy(backends, "b");
  }

  void startProxy(Backends fresh, String... replicas) {
    backends = fresh;
    topology("a", replicas);
    client = new Client();
  }

  /** An empty primary name leaves the post vacant. */
  void topology(String primary, String... replicas) {
    topology(MemberState.PRIMARY, primary, replicas);
  }

  void topology(MemberState state, String primary, String... replicas) {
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

  void promote(String primary, String... replicas) {
    term++;
    topology(primary, replicas);
  }

  void elapse(long duration) {
    nanos += duration + 1;
    client.tick();
  }

  static StateChange set(StateKey key, int value) {
    return new StateChange(key, new byte[] {(byte) value});
  }

  Position positionSentTo(Client.FakeLink link) {
    return ((Command) link.frames.getLast()).latestCommit();
  }
}
