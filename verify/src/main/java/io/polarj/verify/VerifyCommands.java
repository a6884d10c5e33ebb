package io.polarj.verify;

import io.polarj.bench.BenchCommand;
import io.polarj.server.CommandProvider;
import io.polarj.verify.differential.DifferentialCommand;
import io.polarj.verify.faults.FaultsCommand;
import io.polarj.verify.files.FilesCommand;
import io.polarj.verify.growth.GrowthCommand;
import io.polarj.verify.soak.SoakCommand;
import io.polarj.verify.workload.BinlogChainCommand;
import io.polarj.verify.workload.HistoryCommand;
import io.polarj.verify.workload.HostsCommand;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/** Provides {@code sim}, and {@code bench} with both its benchmarks and the fault campaigns. */
@NullMarked
public final class VerifyCommands implements CommandProvider {
  @Override
  public List<CommandLine> commands() {
    return List.of(
        new CommandLine(new SimulationCommand()).setUnmatchedOptionsArePositionalParams(true),
        new CommandLine(new BenchCommand())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .addSubcommand(new BinlogChainCommand())
            .addSubcommand(new DifferentialCommand())
            .addSubcommand(new FaultsCommand())
            .addSubcommand(new FilesCommand())
            .addSubcommand(new GrowthCommand())
            .addSubcommand(new HistoryCommand())
            .addSubcommand(new HostsCommand())
            .addSubcommand(new SoakCommand()));
  }
}
