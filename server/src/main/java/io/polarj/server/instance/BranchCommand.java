package io.polarj.server.instance;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.view.InstanceView;
import io.polarj.server.command.DataOption;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Instance;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.StartException;
import io.polarj.server.ctl.TextTable;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code polarj branch}: a short form of {@link InstanceCommand}, for clones of the default
 * instance.
 */
@Command(
    name = "branch",
    mixinStandardHelpOptions = true,
    description = "Create, list and delete writable copy-on-write copies of the running database.")
@NullMarked
public final class BranchCommand {
  private static final String ELSEWHERE = "on another host";

  /** The branch that a subcommand addresses. */
  static final class Target {
    @Mixin private final DataOption data = new DataOption();

    @Parameters(paramLabel = "NAME", description = "The name of the branch.")
    private String name = "";

    private String instance() {
      return InstanceDirectory.ofBranch(data.path(), name).name();
    }

    private InstanceAdmin open() {
      return new InstanceAdmin(data.path());
    }

    private StartException missing() {
      return new StartException(
          "there is no branch " + name + " on this host; see `polarj branch list`");
    }

    private void announce(InstanceAdmin admin, InstanceRecord record) {
      System.out.printf(
          "branch %s is ready: %s%n", name, admin.url(record, record.spec().primaryPort()));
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
    String name = target.instance();
    try (InstanceAdmin admin = target.open()) {
      if (admin.find(name).isPresent()) {
        throw new StartException("branch " + target.name + " already exists; choose another name");
      }
      admin.requireFreePort(port);
      InstanceSpec spec = InstanceDirectory.branchSpec(admin.cluster(), port);
      target.announce(
          admin,
          admin.hasRecords()
              ? new InstanceCreation(admin).cloneOf(Instance.DEFAULT, name, spec)
              : new LocalBranches(admin).create(name, spec));
    }
  }

  @Command(name = "list", mixinStandardHelpOptions = true, description = "Show the branches.")
  void list(@Mixin DataOption data) {
    ClusterIdentity cluster = ClusterIdentity.require(data.path());
    TextTable table = new TextTable("BRANCH", "PORT", "STATE", "VOLUME");
    for (InstanceRecord record : InstanceAdmin.list(data.path())) {
      InstanceDirectory directory = new InstanceDirectory(data.path(), record.name());
      if (directory.isBranch()) {
        table.row(
            InstanceDirectory.shortName(record.name()),
            record.state().hasDatabase() ? record.spec().primaryPort() : "",
            runsHere(record, cluster) ? state(record, directory) : ELSEWHERE,
            record.name());
      }
    }
    if (DataDirectory.inUse(data.path())) {
      try (InstanceAdmin admin = new InstanceAdmin(data.path())) {
        cluster
            .hosts()
            .queryOthers(new LocalBranches(admin)::elsewhere)
            .forEach(name -> table.row(InstanceDirectory.shortName(name), "", ELSEWHERE, name));
      }
    }
    System.out.print(table);
  }

  private static String state(InstanceRecord record, InstanceDirectory directory) {
    return record.state().isStarted() && !directory.serving()
        ? "stopped"
        : InstanceView.of(record).state();
  }

  private static boolean runsHere(InstanceRecord record, ClusterIdentity cluster) {
    return record.spec().hosts().contains(cluster.hosts().self().name());
  }

  @Command(
      name = "start",
      mixinStandardHelpOptions = true,
      description = "Start a branch that was stopped or whose port was taken.")
  void start(
      @Mixin Target target,
      @Option(names = "--port", paramLabel = "PORT", description = "A new SQL port.")
          Optional<Integer> port) {
    String name = target.instance();
    try (InstanceAdmin admin = target.open()) {
      InstanceRecord record =
          admin.find(name).filter(it -> runsHere(it, admin.cluster())).orElseThrow(target::missing);
      if (admin.directory(name).serving()) {
        throw new StartException("branch " + target.name + " is already running");
      }
      port.filter(it -> it != record.spec().ownPort()).ifPresent(admin::requireFreePort);
      target.announce(
          admin,
          admin.change(
              record,
              now ->
                  now.next(
                      InstanceState.RUNNING,
                      now.spec()
                          .withPorts(now.spec().firstPort(), port.orElse(now.spec().ownPort())))));
    }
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
    String name = target.instance();
    try (InstanceAdmin admin = target.open()) {
      LocalBranches local = new LocalBranches(admin);
      Optional<InstanceRecord> record = admin.find(name);
      if (record.isEmpty() && !local.elsewhere().contains(name)) {
        throw target.missing();
      }
      if (!force && record.filter(it -> runsHere(it, admin.cluster())).isEmpty()) {
        throw new StartException(
            "branch %s belongs to another host; delete it there, or add --force if that host is lost"
                .formatted(target.name));
      }
      record
          .filter(it -> !it.isLocal())
          .ifPresentOrElse(it -> admin.delete(it, true), () -> local.delete(name, record));
      System.out.println("deleted branch " + target.name);
    }
  }

  /** Up to release 0.5, this was the process of a branch. The supervisor now runs that process. */
  @Command(name = "serve", hidden = true)
  void serve(@Mixin Target target, @Option(names = "--port", required = true) int port) {
    start(target, Optional.of(port));
  }
}
