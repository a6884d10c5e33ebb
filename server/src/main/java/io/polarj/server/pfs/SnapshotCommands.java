// polarj pfs snapshot and clone: shortcuts for the `polarj ctl snapshot` commands.
package io.polarj.server.pfs;

import io.polarj.server.config.StartException;
import io.polarj.server.ctl.CtlCommand;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

final class SnapshotCommands {
  private SnapshotCommands() {}

  private static int runCtlSnapshot(CommandSpec tool, PfsTarget target, String... arguments) {
    CommandLine ctl = new CommandLine(new CtlCommand());
    ctl.setExecutionExceptionHandler(tool.commandLine().getExecutionExceptionHandler());
    String[] all = new String[arguments.length + 3];
    all[0] = "snapshot";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    all[arguments.length + 1] = "--data";
    all[arguments.length + 2] = target.dataDirectory().toString();
    return ctl.execute(all);
  }

  @Command(
      name = "snapshot",
      mixinStandardHelpOptions = true,
      description = {
        "Take a snapshot of the volume without pausing its writer.",
        "Read it with --snapshot N of the other tools; `polarj ctl snapshot` lists and restores."
      })
  static final class Take implements Callable<Integer> {
    @Spec private CommandSpec tool;
    @Mixin private PfsTarget target;

    @Option(
        names = "--name",
        defaultValue = "",
        paramLabel = "NAME",
        description = "A label for the snapshot.")
    private String name;

    @Override
    public Integer call() {
      return runCtlSnapshot(tool, target, "create", target.volume(), "--name", name);
    }
  }

  @Command(
      name = "clone",
      mixinStandardHelpOptions = true,
      description = "Create a volume from a snapshot: --volume NAME --snapshot N NEW-NAME.")
  static final class Clone implements Callable<Integer> {
    @Spec private CommandSpec tool;
    @Mixin private PfsTarget target;
    @Mixin private SnapshotOption snapshot;

    @Parameters(paramLabel = "NEW-NAME", description = "Name of the new volume.")
    private String name;

    @Override
    public Integer call() {
      if (snapshot.number() == 0) {
        throw new StartException(
            "clone: name the snapshot with --snapshot N; `polarj pfs snapshot` takes one");
      }
      return runCtlSnapshot(
          tool, target, "clone", target.volume(), String.valueOf(snapshot.number()), name);
    }
  }
}
