package io.polarj.server.instance;

import io.polarj.platform.FormatLevel;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.view.InstanceView;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.backup.ColdFamily;
import io.polarj.server.backup.command.RestoreOptions;
import io.polarj.server.command.DataOption;
import io.polarj.server.config.BackupKeys;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.Instance;
import io.polarj.server.config.InstanceSettings;
import io.polarj.server.config.Setting;
import io.polarj.server.config.StartException;
import io.polarj.server.config.VolumeKeys;
import io.polarj.server.ctl.TextTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code polarj instance}. */
@Command(
    name = "instance",
    mixinStandardHelpOptions = true,
    description = "Create and manage further databases on the cluster's storage.")
@NullMarked
public final class InstanceCommand {
  private static final InstanceSpec BLANK = new InstanceSpec(List.of(), 0, 0, 0, false, Map.of());

  /** The instance that a subcommand addresses. */
  static final class Target {
    @Mixin private final DataOption data = new DataOption();

    @Parameters(paramLabel = "NAME", description = "The name of the instance.")
    private String name = "";

    private InstanceAdmin open() {
      return new InstanceAdmin(data.path());
    }
  }

  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description =
          "Create an instance and start it: empty, from a snapshot of another, or from a backup.")
  void create(
      @Mixin Target target,
      @Option(
              names = "--from",
              paramLabel = "INSTANCE",
              description = "Clone this instance without copying data. The default instance is db.")
          Optional<String> from,
      @Option(
              names = "--restore",
              paramLabel = "TARGET",
              description = "Restore from this directory or s3://BUCKET/PREFIX.")
          Optional<String> backups,
      @Option(
              names = "--trusted",
              description =
                  "Give it the configured users and the files of db, and none of a team's limits.")
          boolean trusted,
      @Mixin RestoreOptions restore,
      @Mixin SpecOptions options) {
    if (from.isPresent() && backups.isPresent()) {
      throw new StartException("give either --from or --restore");
    }
    if (backups.isEmpty() && restore.anyGiven()) {
      throw new StartException(
          "--until, --backup, --timeline and --allow-missing-cold need --restore");
    }
    String name = target.name;
    try (InstanceAdmin admin = target.open()) {
      if (admin.directory(name).isBranch()) {
        throw new StartException("names that begin with branch- belong to `polarj branch create`");
      }
      admin.requireRecords();
      if (trusted && !admin.records().initialLevel().atLeast(FormatLevel.V0_7)) {
        throw new StartException("--trusted needs format level 0.7; run `polarj upgrade finalize`");
      }
      if (admin.find(name).isPresent()) {
        throw new StartException(
            "instance " + name + " already exists; choose another name, or purge it");
      }
      Path directory = admin.directory(name).path();
      if (Files.exists(directory)) {
        throw new StartException(
            directory
                + " exists, and a purge would delete it; move it away, or choose another name");
      }
      InstanceSpec blank = BLANK.withTrust(trusted);
      if (from.isPresent()) {
        announce(admin, cloneOf(admin, from.get(), name, blank, options));
      } else {
        InstanceSpec spec = options.applyTo(blank, admin);
        announce(
            admin,
            backups.isPresent()
                ? new InstanceRestore(admin, backups.get(), restore).run(name, spec)
                : new InstanceCreation(admin).empty(name, spec));
      }
      if (admin.settings().users().containsValue("")) {
        System.out.println(
            "warning: root or another configured user has no password, so the instances are not protected from each other; set it in polarj.conf");
      }
    }
  }

  private static InstanceRecord cloneOf(
      InstanceAdmin admin, String from, String name, InstanceSpec blank, SpecOptions options) {
    Instance parent =
        from.equals(ClusterIdentity.VOLUME)
            ? Instance.DEFAULT
            : Instance.of(admin.requireRegistered(from));
    InstanceSpec inherited =
        blank.withSettings(
            parent
                .record()
                .map(it -> InstanceSettings.passedOn(it.spec().settings()))
                .orElse(Map.of()));
    InstanceCreation creation = new InstanceCreation(admin);
    InstanceRecord record = creation.onSnapshotOf(parent, name, options.applyTo(inherited, admin));
    requireSameFixedSettings(admin, inherited, record);
    return creation.create(record, InstanceCreation.CLONE);
  }

  private static void requireSameFixedSettings(
      InstanceAdmin admin, InstanceSpec old, InstanceRecord next) {
    Predicate<Setting<?>> changes =
        key ->
            !Objects.equals(old.settings().get(key.name()), next.spec().settings().get(key.name()));
    if (changes.test(VolumeKeys.VOLUME_SIZE) || changes.test(DatabaseKeys.REDO_FILE_SIZE)) {
      throw new StartException(
          "volume.size and redo.file.size apply only to a new, empty volume; for more space, set volume.size.max");
    }
    if (next.origin().isClone() && changes.test(BackupKeys.COLD_TARGET)) {
      ColdFamily.of(admin.data(), next.origin().family())
          .requireCommonStore(next.name(), admin.settings().forInstance(next));
    }
  }

  private static void announce(InstanceAdmin admin, InstanceRecord record) {
    InstanceSpec spec = record.spec();
    System.out.printf(
        "instance %s is ready: %s%n", record.name(), admin.url(record, spec.primaryPort()));
    if (spec.replicas() > 0) {
      System.out.println("  read-only: " + admin.url(record, spec.readPort()));
    }
    if (admin.settings().forInstance(record).get(ClientKeys.PROXY)) {
      System.out.println("  proxy: " + admin.url(record, spec.proxyPort()));
    }
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Show the instances other than db, with their settings and problems.")
  void list(
      @Mixin DataOption data,
      @Option(names = "--json", description = "Print a JSON array.") boolean json) {
    List<InstanceRecord> records = InstanceAdmin.list(data.path());
    boolean running = DataDirectory.inUse(data.path());
    if (!running) {
      System.err.println("warning: this host is stopped, and shows the states that it last knew");
    }
    if (json) {
      System.out.println(
          CtlClient.JSON
              .valueToTree(records.stream().map(InstanceView::of).toList())
              .toPrettyString());
      return;
    }
    TextTable table =
        new TextTable("INSTANCE", "STATE", "PORT", "REPLICAS", "HOSTS", "FROM", "NOTES");
    for (InstanceRecord record : records) {
      InstanceView it = InstanceView.of(record);
      table.row(
          it.name(),
          it.state(),
          it.port(),
          it.replicas(),
          String.join(",", it.hosts()),
          it.parent(),
          notes(it, running ? record.awaitedHosts() : List.of()));
    }
    System.out.print(table);
  }

  private static String notes(InstanceView view, List<String> awaitedHosts) {
    List<String> notes = new ArrayList<>(view.problems());
    awaitedHosts.forEach(host -> notes.add("not yet ready on " + host));
    if (view.keptMinutes() > 0) {
      notes.add("purged in " + Math.ceilDiv(view.keptMinutes(), 60) + " h");
    }
    if (view.deletionProtected()) {
      notes.add("protected");
    }
    if (view.trusted()) {
      notes.add("trusted");
    }
    view.settings().forEach((key, value) -> notes.add(key + "=" + value));
    return String.join("; ", notes);
  }

  @Command(
      name = "set",
      mixinStandardHelpOptions = true,
      description =
          "Change an instance. A change of its settings or its port restarts all its nodes.")
  void set(
      @Mixin Target target,
      @Mixin SpecOptions options,
      @Option(
              names = "--unset",
              paramLabel = "KEY",
              description = "Remove a setting of this instance. Repeatable.")
          @Nullable List<String> unset) {
    if (unset == null && !options.anyGiven()) {
      throw new StartException("name a change; `polarj instance set --help` lists the options");
    }
    try (InstanceAdmin admin = target.open()) {
      admin.change(
          admin.requireRegistered(target.name),
          now -> {
            Map<String, String> kept = new TreeMap<>(now.spec().settings());
            if (unset != null) {
              unset.forEach(key -> kept.remove(InstanceSettings.requireOwn(key)));
            }
            InstanceRecord next =
                now.next(
                    now.state().isStarted() ? InstanceState.RUNNING : now.state(),
                    options.applyTo(now.spec().withSettings(kept), admin));
            requireSameFixedSettings(admin, now.spec(), next);
            admin
                .checkedSettings(next)
                .warnings()
                .forEach(line -> System.err.println("warning: " + line));
            return admin.records().withBlock(next);
          });
      System.out.println("changed instance " + target.name);
    }
  }

  @Command(
      name = "stop",
      mixinStandardHelpOptions = true,
      description =
          "Stop an instance until `instance start`. A deleted one is then no longer purged.")
  void stop(@Mixin Target target) {
    try (InstanceAdmin admin = target.open()) {
      admin.change(admin.require(target.name), now -> now.next(InstanceState.STOPPED));
      System.out.println("stopped instance " + target.name);
    }
  }

  @Command(
      name = "start",
      mixinStandardHelpOptions = true,
      description = "Start a stopped instance, or bring back a deleted one.")
  void start(@Mixin Target target) {
    try (InstanceAdmin admin = target.open()) {
      announce(
          admin, admin.change(admin.require(target.name), now -> now.next(InstanceState.RUNNING)));
    }
  }

  @Command(
      name = "delete",
      mixinStandardHelpOptions = true,
      description = "Stop an instance, and purge its data a day later.")
  void delete(
      @Mixin Target target,
      @Option(names = "--purge", description = "Permanently delete its data now.") boolean purge) {
    try (InstanceAdmin admin = target.open()) {
      System.out.println(
          admin.delete(admin.requireRegistered(target.name), purge)
              ? "deleted instance %1$s; for a day, `polarj instance start %1$s` brings it back"
                  .formatted(target.name)
              : "purged instance " + target.name);
    }
  }
}
