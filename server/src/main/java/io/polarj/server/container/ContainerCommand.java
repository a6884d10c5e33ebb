package io.polarj.server.container;

import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.command.DataOption;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.ContainerSettings;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.security.SqlTls;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.HostAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** {@code polarj container}: starts the cluster once, and initializes it before its ports open. */
@NullMarked
@Command(
    name = "container",
    mixinStandardHelpOptions = true,
    description = {
      "Run a one-host cluster from the MYSQL_* variables, as the image does.",
      "Any other option gives a setting or a global variable, as for mysqld."
    },
    modelTransformer = ContainerCommand.LastOptionWins.class)
public final class ContainerCommand implements Runnable {
  private static final int STATEMENT_TIMEOUT_MILLIS = 120_000;

  @Mixin private final DataOption data = new DataOption();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The primary's port (default: ${DEFAULT-VALUE}).")
  private int port = 3306;

  @Option(
      names = "--readers",
      paramLabel = "N",
      description = "Number of read replicas, 0 to 15 (default: 0).")
  private int readers;

  @Option(
      names = "--settings",
      paramLabel = "FILE",
      description = "Settings to apply if the file exists (default: ${DEFAULT-VALUE}).")
  private Path settingsFile = Path.of("/etc/polarj/polarj.conf");

  @Option(
      names = "--scripts",
      paramLabel = "DIR",
      description = "Scripts for a new database (default: ${DEFAULT-VALUE}).")
  private Path scripts = Path.of("/docker-entrypoint-initdb.d");

  @Option(
      names = "--stop-timeout",
      paramLabel = "SECONDS",
      description = "Exit this long after SIGTERM at the latest (default: ${DEFAULT-VALUE}).")
  private int stopSeconds = 8;

  @Unmatched private List<String> serverOptions = new ArrayList<>();

  /** As in mysqld, an option may be repeated. */
  static final class LastOptionWins implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
      command.parser().overwrittenOptionsAllowed(true);
      return command;
    }
  }

  @Override
  public void run() {
    try (StopSignal stop = new StopSignal(Duration.ofSeconds(stopSeconds))) {
      try (Cluster cluster = start()) {
        cluster.endpoints().forEach(System.out::println);
        System.out.println("polarj: ready for connections on port " + port);
        stop.await();
      } catch (RuntimeException e) {
        if (!stop.received()) {
          throw e;
        }
        System.out.println("the start was cancelled: " + e.getMessage());
      }
    }
  }

  private Cluster start() {
    ClusterStart start =
        ConfigurationException.checking(() -> new ClusterStart(data.path(), readers, port, false));
    Optional<IntConsumer> beforeClients;
    try (DataDirectory _ = DataDirectory.open(data.path())) {
      beforeClients = ConfigurationException.checking(this::configure);
    }
    System.out.println("PolarJ starts in " + data.path());
    return start.run(step -> System.out.println("  starting " + step), beforeClients);
  }

  /** Returns the work that needs the running primary, if there is any. */
  private Optional<IntConsumer> configure() {
    MysqlEnvironment environment = new MysqlEnvironment(System.getenv());
    ServerOptions options = ServerOptions.parse(serverOptions, System.out::println);
    if (ClusterIdentity.hostName(data.path()).isPresent()) {
      throw new StartException(data.path() + " belongs to a multi-host cluster; run `polarj up`");
    }
    if (readers > 0 && !options.variables().effective().isEmpty()) {
      throw new StartException(
          "the options %s would not reach the replicas; use SET PERSIST instead"
              .formatted(options.variables().effective()));
    }
    try {
      Settings settings =
          new ContainerSetup(environment, options, System.out::println)
              .applyTo(new ContainerSettings(data.path(), settingsFile));
      Optional<Initialization> initialization =
          Initialization.begin(data.path(), environment, scripts, System.out::println);
      return initialization.isEmpty() && options.variables().isEmpty()
          ? Optional.empty()
          : Optional.of(privatePort -> prepare(privatePort, settings, options, initialization));
    } catch (IOException e) {
      throw new StartException("cannot configure the container: " + e, e);
    }
  }

  private static void prepare(
      int port, Settings settings, ServerOptions options, Optional<Initialization> initialization) {
    try (Connection root =
        SqlTls.connect(
            Configuration.parse("jdbc:mariadb://").toBuilder()
                .addresses(HostAddress.from("127.0.0.1", port))
                .user("root")
                .password(ContainerSetup.rootPassword(settings))
                .sslMode("disable")
                .connectTimeout(STATEMENT_TIMEOUT_MILLIS)
                .socketTimeout(STATEMENT_TIMEOUT_MILLIS)
                .build())) {
      options.variables().apply(root);
      if (initialization.isPresent()) {
        initialization.get().run(root, port, settings);
      }
    } catch (SQLException | IOException e) {
      throw new StartException("cannot initialize the database: " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("a script was interrupted", e);
    }
  }
}
