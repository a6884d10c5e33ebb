package io.polarj.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.logservice.CountingQuota;
import io.polarj.engine.logservice.FilePageStore;
import io.polarj.engine.logservice.LogDirectory;
import io.polarj.engine.logservice.LogServiceSettings;
import io.polarj.engine.logservice.LogStorage;
import io.polarj.engine.logservice.RedoPageFormat;
import io.polarj.logstore.control.Relocation;
import io.polarj.logstore.control.Spares;
import io.polarj.logstore.node.LogNode;
import io.polarj.logstore.page.PageServer;
import io.polarj.logstore.page.PageSettings;
import io.polarj.logstore.page.PageStore;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.LogMessage;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.NodeStatus;
import io.polarj.logstore.protocol.PageMessage.ServerStatus;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.InProcessNetwork;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** Six log nodes, three page servers and their directory, in memory and on one loop. */
public final class LogCluster implements TestStorage, LogDirectory {
  public static final long RING_BYTES = 32 << 20;

  private final ThreadLoop loop = ThreadLoop.start("log-cluster", IdleMode.BLOCK);
  private final InProcessHub hub = new InProcessHub();
  private final LogServiceSettings settings;
  private final List<Host> hosts = new CopyOnWriteArrayList<>();
  private final List<LogStorage> clients = new ArrayList<>();
  private final List<IOException> failures = new CopyOnWriteArrayList<>();
  private final AtomicLong appendsLeft = new AtomicLong(Long.MAX_VALUE);
  private volatile FaultyFileSystem volume = new FaultyFileSystem();
  private volatile Grant grant;
  private volatile Runnable fence;

  /** A cluster that replaces no member within a test's time. */
  public LogCluster() {
    this(Duration.ofMinutes(10));
  }

  public LogCluster(Duration loss) {
    settings = new LogServiceSettings("", loss);
    for (String zone : List.of("a", "b", "c")) {
      addLogNode(zone);
      addLogNode(zone);
      addPageServer(zone);
    }
  }

  /** A member and its storage. */
  public abstract class Host {
    volatile Member member;
    volatile Network network;

    Host(String zone) {
      member = new Member(100 + hosts.size(), zone, new Address("host", 1 + hosts.size()));
    }

    public Member member() {
      return member;
    }

    abstract void open();

    abstract void shut();

    /** Empties the storage of a stopped member. */
    abstract void erase();

    void follow(Grant next) {}

    /** Becomes its successor if the newest grant names that. Blocks. */
    void succeedIfNamed() {
      Member successor =
          new Member(Member.successorId(member.id()), member.zone(), member.address());
      if (grant != null
          && (grant.allNodes().contains(successor)
              || grant.layout().pageServers().contains(successor))) {
        stop();
        member = successor;
        erase();
        start();
      }
    }

    public void start() {
      succeedIfNamed();
      onLoop(() -> {
        if (network == null) {
          network = new InProcessNetwork(hub, loop);
          open();
        }
      });
    }

    /** Cuts the power. */
    public void stop() {
      onLoop(() -> {
        if (network != null) {
          shut();
          network.close();
          network = null;
        }
      });
    }
  }

  private final class NodeHost extends Host {
    BlockDevice device;
    LogNode node;

    NodeHost(String zone) {
      super(zone);
      erase();
    }

    @Override
    void erase() {
      device = new MemoryDevice(loop, RING_BYTES);
      CompletableFuture<IOException> formatted = new CompletableFuture<>();
      loop.execute(() -> LogNode.format(device, settings.log(), member.id(), formatted::complete));
      assertThat(formatted.join()).isNull();
    }

    @Override
    void open() {
      node = LogNode.open(loop, network, device, settings.log(), member.id(), failures::add);
      network.listen(member.address(), node);
    }

    @Override
    void shut() {
      node.close();
    }
  }

  private final class ServerHost extends Host {
    final Random tearing = new Random(member.id());
    volatile FaultyFileSystem files = new FaultyFileSystem();
    FilePageStore store;
    PageServer server;

    ServerHost(String zone) {
      super(zone);
    }

    @Override
    void erase() {
      files = new FaultyFileSystem();
    }

    @Override
    void open() {
      if (grant != null) {
        follow(grant);
      }
    }

    @Override
    void follow(Grant next) {
      if (server != null) {
        server.useGrant(next);
      } else if (network != null && next.layout().pageServers().contains(member)) {
        try {
          store =
              new FilePageStore(
                  loop, files, new CountingQuota(), PageStore.Checkpoint.ofNewMember(next));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        // Frequent checkpoints, so that short tests overwrite versions and remove tablespaces.
        PageSettings often =
            new PageSettings(
                64 << 20, 100_000_000L, 4096, 32, 128, 4, Long.MAX_VALUE, 30_000_000_000L);
        server =
            new PageServer(
                loop,
                network,
                member.id(),
                RedoPageFormat.INSTANCE,
                store,
                settings.log(),
                often,
                failures::add);
        network.listen(member.address(), server);
        server.start(next);
      }
    }

    @Override
    void shut() {
      if (server == null) {
        return;
      }
      server.close();
      server = null;
      FaultyFileSystem left = files.afterPowerLoss(tearing);
      try {
        store.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      files = left;
    }
  }

  public Host addLogNode(String zone) {
    return add(new NodeHost(zone));
  }

  public Host addPageServer(String zone) {
    return add(new ServerHost(zone));
  }

  private Host add(Host host) {
    hosts.add(host);
    host.start();
    return host;
  }

  public List<Host> logNodes() {
    return hosts.stream().filter(NodeHost.class::isInstance).toList();
  }

  public List<Host> pageServers() {
    return hosts.stream().filter(ServerHost.class::isInstance).toList();
  }

  public List<Host> zone(String zone) {
    return hosts.stream().filter(host -> host.member.zone().equals(zone)).toList();
  }

  /** The directory of a page server, until it stops. */
  public FaultyFileSystem disk(Host pageServer) {
    return ((ServerHost) pageServer).files;
  }

  public ServerStatus status(Host pageServer) {
    return CompletableFuture.supplyAsync(
            () -> ((ServerHost) pageServer).server.status(), loop::execute)
        .join();
  }

  /** The lowest LSN up to which a running page server has stored the pages. */
  public long storedLsn() {
    return CompletableFuture.supplyAsync(
            () ->
                pageServers().stream()
                    .map(host -> ((ServerHost) host).server)
                    .filter(Objects::nonNull)
                    .mapToLong(server -> server.status().storedLsn())
                    .min()
                    .orElseThrow(),
            loop::execute)
        .join();
  }

  private void onLoop(Runnable task) {
    CompletableFuture.runAsync(task, loop::execute).join();
  }

  @Override
  public Optional<Grant> grant() {
    return Optional.ofNullable(grant);
  }

  @Override
  public synchronized boolean replace(Optional<Grant> expected, Grant next) {
    if (!expected.equals(grant())) {
      return false;
    }
    grant = next;
    hosts.stream().filter(host -> host.network != null).forEach(Host::succeedIfNamed);
    loop.execute(() -> hosts.forEach(host -> host.follow(next)));
    return true;
  }

  @Override
  public Relocation relocation() {
    return new Relocation(
        Set.of(), new Spares(spares(logNodes()), spares(pageServers())), List.of());
  }

  @Override
  public List<Member> memberLogNodes() {
    return logNodes().stream().filter(host -> host.network != null).map(Host::member).toList();
  }

  /** As after the loss of the control plane's store. */
  public void forgetGrant() {
    grant = null;
  }

  private List<Member> spares(List<Host> ofKind) {
    return ofKind.stream()
        .skip(grant == null ? 0 : ofKind.getFirst() instanceof NodeHost ? 6 : 3)
        .map(Host::member)
        .toList();
  }

  @Override
  public FaultyFileSystem volume() {
    return volume;
  }

  @Override
  public DatabaseStorage writer() {
    return connect(volume, new FailingNetwork(new InProcessNetwork(hub, loop)));
  }

  @Override
  public DatabaseStorage reader() {
    return on(volume.readOnlyMount());
  }

  /** The same log and pages, with a snapshot or a clone of the volume. */
  public DatabaseStorage on(FileSystem otherVolume) {
    return connect(otherVolume, new InProcessNetwork(hub, loop));
  }

  private DatabaseStorage connect(FileSystem mount, Network network) {
    clients.add(new LogStorage(mount, loop, network, this, settings));
    return clients.getLast();
  }

  /** Ends a writer in the middle of sending a batch, which then reaches only some nodes. */
  private final class FailingNetwork implements Network {
    private final Network network;

    FailingNetwork(Network network) {
      this.network = network;
    }

    @Override
    public void listen(Address address, MessageHandler handler) {
      network.listen(address, handler);
    }

    @Override
    public Link connect(Address peer, MessageHandler answers) {
      Link link = network.connect(peer, answers);
      return new Link() {
        @Override
        public void send(Message message) {
          if (message instanceof LogMessage.Append append) {
            NodeStatus fenced =
                new NodeStatus(append.nodeId(), Long.MAX_VALUE, 0, 0, 0, 0, 0, 0, 0);
            fence = () -> answers.onMessage(this, new LogMessage.Status(fenced));
            if (appendsLeft.decrementAndGet() < 0) {
              volume.failAt(volume.changes() + 1);
              loop.execute(fence);
              return;
            }
          }
          link.send(message);
        }

        @Override
        public Address remote() {
          return link.remote();
        }

        @Override
        public void close() {
          link.close();
        }
      };
    }

    @Override
    public void close() {
      network.close();
    }
  }

  /** Answers a writer's latest batch with a newer epoch. Waits for a batch if there was none. */
  public void fenceWriter() {
    await().atMost(Duration.ofMinutes(1)).until(() -> fence != null);
    CompletableFuture.runAsync(fence, loop::execute).join();
  }

  /** A write on the volume is a batch here, and each batch is sent to six nodes. */
  @Override
  public void failAfter(int writes) {
    appendsLeft.set(2L * writes);
  }

  /** Restarts some of the members. Up to two log nodes and a page server stay down. */
  @Override
  public void restart(Random random) {
    clients.forEach(LogStorage::close);
    clients.clear();
    appendsLeft.set(Long.MAX_VALUE);
    volume = volume.afterPowerLoss(random);
    hosts.stream().filter(_ -> random.nextBoolean()).forEach(Host::stop);
    hosts.forEach(Host::start);
    if (random.nextBoolean()) {
      logNodes().get(random.nextInt(6)).stop();
      logNodes().get(random.nextInt(6)).stop();
      pageServers().get(random.nextInt(3)).stop();
    }
  }

  @Override
  public void close() {
    clients.forEach(LogStorage::close);
    hosts.forEach(Host::stop);
    loop.close();
    assertThat(failures).isEmpty();
    assertThat(loop.failedTasks()).isZero();
  }
}
