package io.polarj.tools;

import io.polarj.bench.BenchCommand;
import io.polarj.server.CommandProvider;
import io.polarj.tools.history.BinlogChainCommand;
import io.polarj.tools.history.HistoryCommand;
import io.polarj.tools.history.HostsCommand;
import io.polarj.tools.history.RoundTripsCommand;
import io.polarj.tools.scale.ScaleCommand;
import io.polarj.tools.soak.SoakCommand;
import io.polarj.tools.trial.FailoverCommand;
import io.polarj.tools.trial.FaultsCommand;
import io.polarj.tools.trial.HopCommand;
import io.polarj.tools.trial.RecoveryCommand;
import io.polarj.tools.trial.RestartCommand;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/** Provides {@code sim}, and {@code bench} with the subcommands that start their own cluster. */
@NullMarked
public final class ToolCommands implements CommandProvider {
  @Override
  public List<CommandLine> commands() {
    return List.of(
        new CommandLine(new SimulationCommand()).setUnmatchedOptionsArePositionalParams(true),
        new CommandLine(new BenchCommand())
            .addSubcommand(new BinlogChainCommand())
            .addSubcommand(new FaultsCommand())
            .addSubcommand(new FailoverCommand())
            .addSubcommand(new HistoryCommand())
            .addSubcommand(new HopCommand())
            .addSubcommand(new HostsCommand())
            .addSubcommand(new RecoveryCommand())
            .addSubcommand(new RestartCommand())
            .addSubcommand(new RoundTripsCommand())
            .addSubcommand(
                new CommandLine(new ScaleCommand()).setCaseInsensitiveEnumValuesAllowed(true))
            .addSubcommand(new SoakCommand()));
  }
}
