package io.polarj.server.branch;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.cluster.Branch;
import io.polarj.server.command.DataOption;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Directories;
import io.polarj.server.config.StartException;
import io.polarj.server.ctl.TextTable;
import io.polarj.server.ctl.VolumeAdmin;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code polarj branch}. */
@Command(
    name = "branch",
    mixinStandardHelpOptions = true,
    description = "Create, list and delete writable copy-on-write copies of the running database.")
public final class BranchCommand {
  private interface Action {
    void run(Branch branch) throws IOException;
  }

  /** The branch that a subcommand addresses. */
  static final class Target {
    @Mixin private DataOption data;

    @Parameters(paramLabel = "NAME", description = "The name of the branch.")
    private String name;

    private void run(Action action) {
      Branch branch = new Branch(data.path(), name);
      RemoteCtrl.running(data.path());
      try {
        action.run(branch);
      } catch (IOException e) {
        throw new StartException("branch " + name + ": " + e, e);
      }
    }

    private void runIfExists(Action action) {
      run(branch -> {
        if (!Files.isDirectory(branch.directory())) {
          throw new StartException("there is no branch " + name + "; see `polarj branch list`");
        }
        action.run(branch);
      });
    }
  }

  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description = "Clone the database and serve the copy on its own port.")
  void create(
      @Mixin Target target,
      @Option(
              names = "--port",
              paramLabel = "PORT",
              required = true,
              description = "The branch's SQL port.")
          int port) {
    target.run(branch -> {
      try (VolumeAdmin admin = new VolumeAdmin(branch.data())) {
        if (Files.exists(branch.directory()) || admin.hasVolume(branch.volume())) {
          throw new StartException(
              "branch %s or its volume %s already exists; choose another name"
                  .formatted(branch.name(), branch.volume()));
        }
        branch.requireFreePort(port);
        PrivateFiles.createDirectories(branch.directory().getParent());
        Files.createDirectory(branch.directory(), PrivateFiles.DIRECTORY_MODE);
        PrivateFiles.sync(branch.directory().getParent());
        try {
          admin.cloneSnapshot(admin.takeSnapshot(branch.volume()).number(), branch.volume());
          launch(branch, port);
        } catch (IOException | StartException e) {
          try (Closeable _ = () -> remove(branch, admin)) {
            throw e;
          }
        }
      }
    });
  }

  @Command(name = "list", mixinStandardHelpOptions = true, description = "Show the branches.")
  void list(@Mixin DataOption data) {
    if (ClusterIdentity.read(data.path()) == null) {
      throw new StartException("there is no cluster in " + data.path() + "; name it with --data");
    }
    TextTable table = new TextTable("BRANCH", "PORT", "STATE", "VOLUME");
    try {
      for (Branch branch : Branch.list(data.path())) {
        Optional<String> port = branch.port().map(String::valueOf);
        String state = branch.running() ? "running" : "stopped";
        table.row(
            branch.name(),
            port.orElse(""),
            port.isPresent() ? state : "incomplete",
            branch.volume());
      }
    } catch (IOException e) {
      throw new StartException("cannot list the branches: " + e.getMessage(), e);
    }
    System.out.print(table);
  }

  @Command(
      name = "start",
      mixinStandardHelpOptions = true,
      description = "Start a branch whose process has ended or whose port was taken.")
  void start(
      @Mixin Target target,
      @Option(names = "--port", paramLabel = "PORT", description = "A new SQL port.")
          Optional<Integer> port) {
    target.runIfExists(branch -> {
      if (branch.running()) {
        throw new StartException("branch " + branch.name() + " is already running");
      }
      launch(branch, port.orElse(branch.requirePort()));
    });
  }

  @Command(
      name = "delete",
      mixinStandardHelpOptions = true,
      description = "Stop a branch and permanently delete its data.")
  void delete(@Mixin Target target) {
    target.runIfExists(branch -> {
      try (VolumeAdmin admin = new VolumeAdmin(branch.data())) {
        remove(branch, admin);
      }
      System.out.println("deleted branch " + branch.name());
    });
  }

  @Command(name = "serve", hidden = true)
  void serve(@Mixin Target target, @Option(names = "--port", required = true) int port) {
    target.runIfExists(branch -> BranchProcess.run(branch, port));
  }

  private static void launch(Branch branch, int port) throws IOException {
    System.out.printf("branch %s is ready: jdbc:mysql://%s/%n", branch.name(), branch.start(port));
  }

  /** Removes the directory last, so that an interrupted deletion can be repeated. */
  private static void remove(Branch branch, VolumeAdmin admin) throws IOException {
    branch.kill();
    admin.deleteVolume(branch.volume());
    admin.deleteSnapshots(branch.volume()::equals);
    Directories.delete(branch.directory());
  }
}
