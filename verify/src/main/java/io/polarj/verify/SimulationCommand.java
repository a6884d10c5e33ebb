package io.polarj.verify;

import io.polarj.verify.sim.DatabaseCommand;
import io.polarj.verify.storage.SimCommand;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code polarj sim}: seeded fault scenarios of the production classes on the simulated platform.
 */
@Command(
    name = "sim",
    mixinStandardHelpOptions = true,
    description = "Run or replay seeded fault scenarios on simulated disks, networks and clocks.",
    subcommands = DatabaseCommand.class,
    footer = SimCommand.USAGE)
final class SimulationCommand implements Callable<Integer> {
  @Parameters(
      arity = "0..*",
      paramLabel = "ARGUMENT",
      description = "One of the commands below, with its options.")
  private List<String> arguments = List.of();

  @Override
  public Integer call() {
    return SimCommand.run(arguments, System.out);
  }
}
