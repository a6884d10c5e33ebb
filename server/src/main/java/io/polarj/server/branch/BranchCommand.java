package io.polarj.server.branch;

import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.polarctrl.view.SnapshotView;
import io.polarj.server.admin.VolumeAdmin;
import io.polarj.server.cluster.Branch;
import io.polarj.server.cluster.BranchLauncher;
import io.polarj.server.cluster.BranchProcesses;
import io.polarj.server.command.DataOption;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.StartException;
import io.polarj.server.ctl.TextTable;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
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
        requireExists(branch);
        action.run(branch);
      });
    }
  }

  private final BranchLauncher launcher;

  public BranchCommand() {
    this(new BranchProcesses());
  }

  public BranchCommand(BranchLauncher launcher) {
    this.launcher = launcher;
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
        cloneAndLaunch(branch, port, admin);
      }
    });
  }

  /** After a failure, removes only its own clone: another host may have taken the name first. */
  private void cloneAndLaunch(Branch branch, int port, VolumeAdmin admin) throws IOException {
    List<Integer> earlier = admin.snapshots().stream().map(SnapshotView::number).toList();
    int snapshot = 0;
    try {
      snapshot = admin.takeSnapshot(branch.volume()).number();
      branch.recordSnapshot(snapshot);
      admin.cloneSnapshot(snapshot, branch.volume());
      admin.degradation().ifPresent(System.err::println);
      launch(branch, port);
    } catch (IOException | StartException e) {
      int own = snapshot;
      try (Closeable _ =
          () -> remove(branch, admin, admin.hasClone(own), number -> !earlier.contains(number))) {
        throw e;
      }
    }
  }

  @Command(name = "list", mixinStandardHelpOptions = true, description = "Show the branches.")
  void list(@Mixin DataOption data) {
    ClusterIdentity cluster = ClusterIdentity.require(data.path());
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
    if (DataDirectory.inUse(data.path())) {
      cluster
          .hosts()
          .queryOthers(() -> onOtherHosts(data.path()))
          .forEach(branch -> table.row(branch.name(), "", "on another host", branch.volume()));
    }
    System.out.print(table);
  }

  private static List<Branch> onOtherHosts(Path data) {
    try (VolumeAdmin admin = new VolumeAdmin(data)) {
      // A detached branch has only its volume's name to show what it is.
      List<String> named = ClusterIdentity.require(data).hosts().queryOthers(admin::volumeNames);
      return Stream.concat(
              admin.snapshots().stream().filter(BranchCommand::hasBranch).map(SnapshotView::name),
              named.stream())
          .distinct()
          .flatMap(volume -> Branch.ofVolume(data, volume).stream())
          .filter(branch -> Files.notExists(branch.directory()))
          .toList();
    }
  }

  /** A branch's volume has the name of its snapshot's label. */
  private static boolean hasBranch(SnapshotView snapshot) {
    return snapshot.clones().contains("'" + snapshot.name() + "'");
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
  void delete(
      @Mixin Target target,
      @Option(
              names = "--force",
              description = "Delete the data of a branch that belongs to another, lost host.")
          boolean force) {
    target.run(branch -> {
      if (!onOtherHosts(branch.data()).contains(branch)) {
        requireExists(branch);
      } else if (!force) {
        throw new StartException(
            "branch %s belongs to another host; delete it there, or add --force if that host is lost"
                .formatted(branch.name()));
      }
      try (VolumeAdmin admin = new VolumeAdmin(branch.data())) {
        requireNoClones(branch, admin);
        remove(branch, admin, true, ownSnapshot(branch, admin));
      }
      System.out.println("deleted branch " + branch.name());
    });
  }

  /** PolarCtrl would refuse too, but only after the branch has been stopped. */
  private static void requireNoClones(Branch branch, VolumeAdmin admin) {
    List<String> clones = admin.clonesOf(branch.volume());
    if (!clones.isEmpty()) {
      throw new StartException(
          "branch %s has the clones %s; detach or delete them first"
              .formatted(branch.name(), String.join(", ", clones)));
    }
  }

  /** An operator can give another snapshot the same label, so the label is the last resort. */
  private static IntPredicate ownSnapshot(Branch branch, VolumeAdmin admin) throws IOException {
    Optional<Integer> own =
        branch
            .snapshot()
            .or(() ->
                admin.snapshots().stream()
                    .filter(each -> each.name().equals(branch.volume()) && hasBranch(each))
                    .map(SnapshotView::number)
                    .findAny());
    return number -> own.isEmpty() || own.get() == number;
  }

  @Command(name = "serve", hidden = true)
  void serve(@Mixin Target target, @Option(names = "--port", required = true) int port) {
    target.runIfExists(branch -> BranchProcess.run(branch, port));
  }

  private static void requireExists(Branch branch) {
    if (!Files.isDirectory(branch.directory())) {
      throw new StartException(
          "there is no branch " + branch.name() + " on this host; see `polarj branch list`");
    }
  }

  private void launch(Branch branch, int port) throws IOException {
    System.out.printf(
        "branch %s is ready: jdbc:mysql://%s/%n", branch.name(), launcher.start(branch, port));
  }

  /** Removes the directory last, so that an interrupted deletion can be repeated. */
  private void remove(Branch branch, VolumeAdmin admin, boolean withVolume, IntPredicate own)
      throws IOException {
    launcher.kill(branch);
    if (withVolume) {
      admin.deleteVolume(branch.volume());
    }
    admin.deleteSnapshotsIf(each -> each.name().equals(branch.volume()) && own.test(each.number()));
    if (Files.exists(branch.directory())) {
      Directories.delete(branch.directory());
    }
  }
}
