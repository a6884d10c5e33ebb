package io.polarj.server;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.HostNames;
import io.polarj.server.backup.FailureReport;
import io.polarj.server.backup.command.BackupCommand;
import io.polarj.server.backup.command.ColdCommand;
import io.polarj.server.backup.command.KeyCommand;
import io.polarj.server.backup.command.RestoreCommand;
import io.polarj.server.check.CheckCommand;
import io.polarj.server.cluster.Background;
import io.polarj.server.command.DiskCommand;
import io.polarj.server.command.DownCommand;
import io.polarj.server.command.ReaderCommand;
import io.polarj.server.command.RoleCommand;
import io.polarj.server.command.SettingsCommand;
import io.polarj.server.command.StandbyCommand;
import io.polarj.server.command.StatusCommand;
import io.polarj.server.command.SwitchoverCommand;
import io.polarj.server.command.UpCommand;
import io.polarj.server.command.UpgradeCommand;
import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.StartException;
import io.polarj.server.config.SupportedPlatform;
import io.polarj.server.container.ContainerCommand;
import io.polarj.server.ctl.CtlCommand;
import io.polarj.server.ctl.HostCommand;
import io.polarj.server.instance.BranchCommand;
import io.polarj.server.instance.InstanceCommand;
import io.polarj.server.log.LogSetup;
import io.polarj.server.migrate.MigrateCommand;
import io.polarj.server.pfs.PfsCommand;
import io.polarj.server.security.CertsCommand;
import io.polarj.server.setup.InitCommand;
import io.polarj.server.sql.SqlCommand;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** The {@code polarj} program. */
@Command(
    name = "polarj",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description = "A shared-storage relational database that MySQL clients talk to.",
    modelTransformer = PolarJ.Subcommands.class)
public final class PolarJ implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(PolarJ.class);
  private static final String ROLE = "role";

  /** Commands that create copies and reports, for which the user's umask applies. */
  private static final Set<String> WRITE_USER_FILES = Set.of("pfs", "bench", "sim");

  /** Commands that log to DIR/log/COMMAND.log instead of the terminal. */
  private static final Set<String> LOG_TO_FILE =
      Set.of("up", "container", "check", "backup", "restore");

  @CommandLine.Spec private CommandSpec spec;
  private final String firstArgument;

  public PolarJ() {
    this("");
  }

  private PolarJ(String firstArgument) {
    this.firstArgument = firstArgument;
  }

  /** The program with one built-in command, which takes less time to inspect than all of them. */
  public static PolarJ forCommand(String name) {
    return new PolarJ(name);
  }

  public static void main(String[] arguments) {
    try {
      SupportedPlatform.require();
    } catch (StartException e) {
      System.exit(failed(e, new PrintWriter(System.err, true, Charset.defaultCharset())));
    }
    if (arguments.length > 0 && !WRITE_USER_FILES.contains(arguments[0])) {
      PrivateFiles.restrictProcess();
    }
    Background.enterIfRequested();
    HostNames.shortenJvmCache();
    System.exit(run(arguments));
  }

  /**
   * Runs a command line and returns the exit code: 0 done, 1 refused or failed, 2 not understood,
   * 78 wrongly configured.
   */
  static int run(String... arguments) {
    RoleCommand role = plainRole(arguments);
    if (role != null) {
      try {
        return role.call();
      } catch (RuntimeException | InterruptedException e) {
        return failed(e, new PrintWriter(System.err, false, System.err.charset()), arguments);
      }
    }
    CommandLine line = new CommandLine(new PolarJ(arguments.length == 0 ? "" : arguments[0]));
    line.setExecutionExceptionHandler(
        (e, command, result) -> failed(e, command.getErr(), arguments));
    line.setExecutionStrategy(parsed -> {
      chooseLog(parsed);
      return new CommandLine.RunLast().execute(parsed);
    });
    return line.execute(arguments);
  }

  private static void chooseLog(CommandLine.ParseResult parsed) {
    List<CommandLine> commands = parsed.asCommandLineList();
    CommandLine.Model.OptionSpec data = commands.getLast().getCommandSpec().findOption("--data");
    if (data != null && LOG_TO_FILE.contains(commands.get(1).getCommandName())) {
      LogSetup.logToFile(data.getValue(), commands.get(1).getCommandName());
    }
  }

  private static int failed(Exception e, PrintWriter err, String... arguments) {
    String message;
    if (e instanceof StartException) {
      LOG.debug("refused", e);
      message = String.valueOf(e.getMessage());
    } else {
      // The value of a container's --NAME=VALUE may be a password.
      LOG.error("polarj {} failed", String.join(" ", arguments).replaceFirst("(?s)=.*", "=..."), e);
      message = "internal error: " + e + " (the log has more)";
    }
    err.println("polarj: " + message);
    err.flush();
    FailureReport.sendIfRequested(message);
    return e instanceof ConfigurationException ? ConfigurationException.EXIT_CODE : 1;
  }

  private static RoleCommand plainRole(String... arguments) {
    return arguments.length > 1 && arguments[0].equals(ROLE)
        ? RoleCommand.ofPlain(Arrays.copyOfRange(arguments, 1, arguments.length))
        : null;
  }

  @Override
  public void run() {
    spec.commandLine().usage(System.out);
  }

  /**
   * Adds the built-in commands and those of each {@link CommandProvider} on the class path. Picocli
   * takes a second to inspect them all, so a built-in command that is about to run is added alone.
   */
  static final class Subcommands implements CommandLine.IModelTransformer {
    private static final List<Class<?>> BUILT_IN =
        List.of(
            InitCommand.class,
            UpCommand.class,
            DownCommand.class,
            ContainerCommand.class,
            StatusCommand.class,
            StandbyCommand.class,
            SwitchoverCommand.class,
            ReaderCommand.class,
            HostCommand.class,
            DiskCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            ColdCommand.class,
            KeyCommand.class,
            InstanceCommand.class,
            BranchCommand.class,
            MigrateCommand.class,
            UpgradeCommand.class,
            CertsCommand.class,
            SqlCommand.class,
            CtlCommand.class,
            CheckCommand.class,
            PfsCommand.class,
            SettingsCommand.class,
            RoleCommand.class);

    @Override
    public CommandSpec transform(CommandSpec program) {
      String requested = ((PolarJ) program.userObject()).firstArgument;
      for (Class<?> type : BUILT_IN) {
        if (type.getAnnotation(Command.class).name().equals(requested)) {
          return program.addSubcommand(requested, withVersion(new CommandLine(type)));
        }
      }
      Stream.concat(
              BUILT_IN.stream().map(CommandLine::new),
              ServiceLoader.load(CommandProvider.class).stream()
                  .flatMap(provider -> provider.get().commands().stream()))
          .forEach(
              command -> program.addSubcommand(command.getCommandName(), withVersion(command)));
      return program;
    }

    private static CommandLine withVersion(CommandLine command) {
      command.getCommandSpec().versionProvider(new Version());
      command.getSubcommands().values().forEach(Subcommands::withVersion);
      return command;
    }
  }
}
