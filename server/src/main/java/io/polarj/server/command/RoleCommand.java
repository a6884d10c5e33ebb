package io.polarj.server.command;

import io.polarj.server.cluster.RoleContext;
import io.polarj.server.cluster.RoleSpec;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.node.NodeSpec;
import io.polarj.server.proxy.ProxyRole;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code polarj role}: one role in this process, as {@code up --processes} starts them. It prints
 * {@code ready} when it serves, and ends when its standard input does, as in a crash: roles do not
 * outlive the process that keeps them, and none can rely on the others then. SIGTERM ends it in
 * order.
 */
@Command(
    name = "role",
    mixinStandardHelpOptions = true,
    description = "Run one role of a cluster in this process.")
public final class RoleCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(RoleCommand.class);

  /** The roles that can be run alone. */
  enum Name {
    polarctrl,
    chunkserver,
    polarswitch,
    primary,
    replica,
    proxy
  }

  @Mixin private final DataOption data = new DataOption();

  @Parameters(index = "0", description = "One of ${COMPLETION-CANDIDATES}.")
  private Name name;

  @Option(names = "--node", description = "Number of the node, from 1.")
  private int node = 1;

  @Option(names = "--port", description = "The primary's MySQL port.")
  private int port = 3406;

  @Option(names = "--own-port", description = "The MySQL port of this node or proxy.")
  private int ownPort;

  @Option(names = "--read-only-port", description = "The primary's second port.")
  private int readOnlyPort;

  @Option(
      names = "--supervised",
      arity = "1",
      description = "Receive clients from `polarj up` instead of listening on the ports.")
  private boolean supervised;

  @Option(
      names = "--wal",
      description = "chunkserver: device or file for its log (default: in disk.wal.directory).")
  private Path wal;

  /**
   * The command of these words when they are what this program gives to the roles that it starts: a
   * name, then options and values in turn. Null when they are anything else, which takes the parser
   * of command lines; that costs a fifth of the time until a killed role serves again.
   */
  public static RoleCommand ofPlain(String... words) {
    if (words.length % 2 == 0) {
      return null;
    }
    RoleCommand command = new RoleCommand();
    try {
      command.name = Name.valueOf(words[0]);
      for (int i = 1; i < words.length; i += 2) {
        String value = words[i + 1];
        switch (words[i]) {
          case "--data" -> command.data.set(Path.of(value));
          case "--node" -> command.node = Integer.parseInt(value);
          case "--port" -> command.port = Integer.parseInt(value);
          case "--supervised" -> command.supervised = Boolean.parseBoolean(value);
          case "--own-port" -> command.ownPort = Integer.parseInt(value);
          case "--read-only-port" -> command.readOnlyPort = Integer.parseInt(value);
          default -> {
            return null;
          }
        }
      }
      return command;
    } catch (IllegalArgumentException e) {
      return null; // the parser says what is wrong
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    Thread input = Thread.ofPlatform().name("input").daemon().start(RoleCommand::endWithInput);
    ClusterIdentity cluster = ClusterIdentity.read(data.path());
    if (cluster == null) {
      throw new StartException(
          "there is no cluster in " + data.path() + "; `polarj up` creates one");
    }
    Settings settings = Settings.read(data.path());
    RoleSpec spec = spec(cluster, settings);
    Networks networks =
        spec instanceof RoleSpec.Node && settings.switchDaemon()
            ? Networks.throughDaemon(cluster, settings, settings.switchSocket(data.path()))
            : Networks.separate(cluster, settings);
    Role role = spec.start(RoleContext.alone(data.path(), cluster, settings, networks));
    Runtime.getRuntime().addShutdownHook(new Thread(role::close, "stop"));
    System.out.println("ready " + role.describe());
    System.out.flush();
    input.join();
    return 0;
  }

  private int proxyPort(Settings settings) {
    return ownPort != 0
        ? ownPort
        : ProxyRole.port(settings, port)
            .orElseThrow(
                () -> new StartException("the proxy is off; give it a port with --own-port"));
  }

  private RoleSpec spec(ClusterIdentity cluster, Settings settings) {
    return switch (name) {
      case polarctrl -> new RoleSpec.PolarCtrl();
      case chunkserver ->
          new RoleSpec.ChunkServer(node, wal == null ? settings.walFile(node) : wal);
      case polarswitch -> new RoleSpec.PolarSwitch();
      case proxy -> new RoleSpec.Proxy(proxyPort(settings));
      case primary ->
          new RoleSpec.Node(new NodeSpec(0, port, port, true), readOnlyPort, supervised);
      case replica ->
          new RoleSpec.Node(
              cluster.multiHost()
                  ? NodeSpec.ofHost(cluster.hosts().self(), port)
                  : new NodeSpec(node, ownPort, port, supervised),
              readOnlyPort,
              supervised);
    };
  }

  private static void endWithInput() {
    try {
      while (System.in.read() >= 0) {
        continue; // nothing is said on it; only its end counts
      }
      LOG.warn("standard input has ended, and this role with it");
    } catch (IOException e) {
      LOG.error("standard input broke, and this role ends with it", e);
    }
    Runtime.getRuntime().halt(0);
  }
}
