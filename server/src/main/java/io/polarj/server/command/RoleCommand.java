package io.polarj.server.command;

import io.polarj.server.cluster.Background;
import io.polarj.server.cluster.RoleContext;
import io.polarj.server.cluster.RoleSpec;
import io.polarj.server.cluster.SpareProcess;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Instance;
import io.polarj.server.config.LogMemberSpec;
import io.polarj.server.config.NodeSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.proxy.ProxyRole;
import io.polarj.server.role.FileShare;
import io.polarj.server.role.Networks;
import io.polarj.server.role.Role;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code polarj role}: runs one role in this process, as {@code up --processes} does. Prints {@code
 * ready} once it serves. SIGTERM shuts it down cleanly.
 *
 * <p>When standard input closes, the process halts as in a crash. Roles must not outlive their
 * supervisor, and without it no role can rely on the others for a clean shutdown.
 */
@Command(
    name = "role",
    mixinStandardHelpOptions = true,
    description = "Run one role of a cluster in this process.")
public final class RoleCommand implements Callable<Integer> {
  /** The roles that can be run alone. */
  enum Name {
    polarctrl,
    chunkserver,
    polarswitch,
    primary,
    replica,
    proxy,
    lognode,
    pageserver,
    spare
  }

  @Mixin private final DataOption data = new DataOption();

  @Parameters(index = "0", paramLabel = "ROLE", description = "One of ${COMPLETION-CANDIDATES}.")
  private Name name;

  @Option(
      names = "--node",
      paramLabel = "N",
      description = "Number of the node, from 1 (default: ${DEFAULT-VALUE}).")
  private int node = 1;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The primary's MySQL port (default: ${DEFAULT-VALUE}).")
  private int port = 3406;

  @Option(
      names = "--own-port",
      paramLabel = "PORT",
      description = "The MySQL port of this node or proxy.")
  private int ownPort;

  @Option(
      names = "--read-only-port",
      paramLabel = "PORT",
      description = "The primary's second port.")
  private int readOnlyPort;

  @Option(
      names = "--supervised",
      arity = "1",
      paramLabel = "true|false",
      description = "Receive clients from `polarj up` instead of listening on the ports.")
  private boolean supervised;

  @Option(
      names = "--wal",
      paramLabel = "FILE",
      description = "chunkserver: device or file for its log (default: in disk.wal.directory).")
  private Path wal;

  /**
   * Parses the arguments that the supervisor passes: a role name, then option and value pairs.
   * Returns null for anything else, which needs the full parser. Skipping that parser saves a fifth
   * of a role's restart time.
   */
  public static RoleCommand ofPlain(String... arguments) {
    if (arguments.length % 2 == 0) {
      return null;
    }
    RoleCommand command = new RoleCommand();
    try {
      command.name = Name.valueOf(arguments[0]);
      for (int i = 1; i < arguments.length; i += 2) {
        String value = arguments[i + 1];
        switch (arguments[i]) {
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
      return null; // the full parser reports the error
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    if (name == Name.spare) {
      return ofPlain(SpareProcess.awaitAssignment(data.path())).call();
    }
    Thread input = Background.haltAtEndOfInput(0);
    ClusterIdentity cluster = ClusterIdentity.require(data.ofAnyInstance());
    Settings settings = Settings.read(data.ofAnyInstance());
    RoleSpec spec = inInstance(cluster.instance(), spec(cluster, settings));
    Networks networks =
        spec instanceof RoleSpec.Node && settings.switchDaemon() && cluster.instance().isDefault()
            ? Networks.throughDaemon(cluster, settings, settings.switchSocket(data.ofAnyInstance()))
            : Networks.separate(cluster, settings);
    if (!(spec instanceof RoleSpec.Node)) {
      var _ = FileShare.imposeCommonSpace(data.ofAnyInstance(), cluster); // until the process ends
    }
    Role role = spec.start(RoleContext.alone(data.ofAnyInstance(), cluster, settings, networks));
    Runtime.getRuntime().addShutdownHook(new Thread(role::close, "stop"));
    System.out.println("ready " + role.describe());
    System.out.flush();
    input.join();
    return 0;
  }

  /** A further instance has only nodes, whose ports follow from its record, and proxies. */
  private static RoleSpec inInstance(Instance instance, RoleSpec spec) {
    if (instance.isDefault() || spec instanceof RoleSpec.Proxy) {
      return spec;
    }
    if (spec instanceof RoleSpec.Node wanted && wanted.supervised()) {
      return RoleSpec.Node.of(instance.record().orElseThrow(), wanted.name());
    }
    throw new StartException(
        "the roles of instance " + instance.name() + " start with `polarj instance start`");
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
      case lognode -> logMember(cluster, LogMemberSpec.Kind.LOGNODE);
      case pageserver -> logMember(cluster, LogMemberSpec.Kind.PAGESERVER);
      case spare -> throw new IllegalStateException("a spare process has no role yet");
      case polarswitch -> new RoleSpec.PolarSwitch();
      case proxy -> new RoleSpec.Proxy(proxyPort(settings));
      case primary ->
          new RoleSpec.Node(new NodeSpec(0, port, port, true), readOnlyPort, supervised);
      case replica ->
          new RoleSpec.Node(
              cluster.hosts().replica(new NodeSpec(node, ownPort, port, supervised)),
              readOnlyPort,
              supervised);
    };
  }

  private RoleSpec logMember(ClusterIdentity cluster, LogMemberSpec.Kind kind) {
    LogMemberSpec member = new LogMemberSpec(kind, node);
    if (!LogMemberSpec.local(cluster).contains(member)) {
      throw new StartException("this host has no " + member.name() + "; see `polarj status`");
    }
    return new RoleSpec.LogMember(member);
  }
}
