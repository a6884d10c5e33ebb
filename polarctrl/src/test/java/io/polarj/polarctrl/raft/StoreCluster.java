package io.polarj.polarctrl.raft;

import static org.awaitility.Awaitility.await;

import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.CodecRegistry;
import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.InProcessNetwork;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.platform.net.Network;
import io.polarj.platform.sim.InterceptedNetwork;
import io.polarj.polarctrl.view.StoreView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/** Instances of the built-in store on an in-process network that encodes and can be cut. */
public final class StoreCluster implements AutoCloseable {
  static final int SNAPSHOT_INTERVAL = 16;
  private static final CodecRegistry CODECS = new CodecRegistry(new PeerMessageCodec());

  private record Running(ReplicatedStore store, Network network) {}

  private final Path root;
  private final ThreadLoop loop = ThreadLoop.start("stores");
  private final InProcessHub hub = new InProcessHub();
  private final Map<String, Running> running = new ConcurrentSkipListMap<>();
  private final Set<String> partitioned = ConcurrentHashMap.newKeySet();
  private Map<String, Address> topology;

  public StoreCluster(Path root, String... hosts) {
    this.root = root;
    topology(hosts);
  }

  public static ConditionFactory eventually() {
    return await()
        .dontCatchUncaughtExceptions()
        .atMost(Duration.ofMinutes(2))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20));
  }

  /** Applies to the instances that are started from now on. */
  void topology(String... hosts) {
    topology =
        Arrays.stream(hosts).collect(Collectors.toMap(host -> host, host -> new Address(host, 2)));
  }

  public ReplicatedStore start(String host, boolean externalDatabase) {
    Network network = new CuttableNetwork(host, new InProcessNetwork(hub, loop));
    StoreSettings settings =
        new StoreSettings(host, topology, directory(host), externalDatabase, SNAPSHOT_INTERVAL);
    running.put(host, new Running(ReplicatedStore.start(loop, network, settings).join(), network));
    return store(host);
  }

  public ReplicatedStore store(String host) {
    return running.get(host).store();
  }

  public Path directory(String host) {
    return root.resolve(host);
  }

  public void stop(String host) {
    Running stopped = running.remove(host);
    stopped.store().close();
    stopped.network().close();
  }

  /** Removes the directory atomically, because its instance may be running. */
  public void wipe(String host) {
    try {
      Files.move(directory(host), Files.createTempDirectory(root, "lost").resolve(host));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void partition(String host) {
    partitioned.add(host);
  }

  public void heal(String host) {
    partitioned.remove(host);
  }

  /** The instance on {@code host}, as {@code observer} sees it. */
  StoreView.Instance instance(String observer, String host) {
    return store(observer).instances().stream()
        .filter(instance -> instance.host().equals(host))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void close() {
    List.copyOf(running.keySet()).forEach(this::stop);
    loop.close();
  }

  private final class CuttableNetwork extends InterceptedNetwork {
    private final String host;

    CuttableNetwork(String host, Network network) {
      super(network);
      this.host = host;
    }

    @Override
    public void listen(Address address, MessageHandler handler) {
      super.listen(address, (from, message) -> handler.onMessage(from, recode(message)));
    }

    @Override
    public Link connect(Address peer, MessageHandler answers) {
      return super.connect(peer, (from, message) -> answers.onMessage(from, recode(message)));
    }

    @Override
    protected boolean onSend(Address peer, Message message) {
      return reaches(peer);
    }

    @Override
    protected boolean onAnswer(Address peer, Message message) {
      return reaches(peer);
    }

    private boolean reaches(Address peer) {
      return !partitioned.contains(host) && !partitioned.contains(peer.host());
    }

    private static Message recode(Message message) {
      MessageWriter out = new MessageWriter();
      int type = CODECS.encode(message, out);
      return CODECS.decode(type, new MessageReader(out.toByteArray()));
    }
  }
}
